using System.Xml.Linq;
using GossipLab.Benchmarks.Classes;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Stage;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>A live class, and the run that is taken home.</summary>
[RealTime]
public sealed class ClassJourneys(BrowserFixture browser)
{
    /// <summary>
    /// The command <c>class journey</c> of the benchmarks plays all steps, and stays offline for 60 s.
    /// </summary>
    [Fact]
    public async Task A_class_loses_nothing_by_a_branch_a_lost_network_and_a_killed_server()
    {
        await using var profile = await browser.NewProfileAsync();
        await ClassJourney.RunAsync(profile.Browser!, isShort: true, TextWriter.Null); // The profile is in a browser.
    }

    [Fact]
    public async Task A_phone_sends_its_answer_until_it_is_stored_and_the_teacher_removes_those_who_came_later()
    {
        await using var profile = await browser.NewProfileAsync();
        await using var room = new Classroom(profile.Browser!); // The profile is in a browser.
        await room.StartAsync("/learn/two-truths");
        var phone = await ClassJourney.JoinAsync(room, "Ada", 390, 844);
        File.Delete(room.Journal);
        Directory.CreateDirectory(room.Journal);

        await phone.GetByLabel("Your answer").FillAsync("2");
        await phone.GetByText("Send answer").ClickAsync();
        await Expect(phone.GetByText("is not stored yet")).ToBeVisibleAsync();
        await Expect(phone.GetByTestId("sent")).ToHaveAttributeAsync("data-state", "unsent");
        await Expect(room.Teacher.GetByText("cannot store this class")).ToBeVisibleAsync();
        Directory.Delete(room.Journal);
        await Expect(phone.GetByTestId("sent")).ToHaveAttributeAsync("data-state", "saved");

        await room.ChooseAsync("class-activity", "Nodes");
        await Expect(room.Teacher.Locator(".quick")).ToBeVisibleAsync();
        var stranger = await ClassJourney.JoinAsync(room, "Bob", 390, 844);
        await room.Teacher.GetByTestId("class-show-students").ClickAsync();
        await Expect(room.Teacher.GetByTestId("class-student")).ToHaveCountAsync(2);
        await Expect(room.Teacher.Locator(".quick")).ToHaveCountAsync(0); // "Restart" would reveal a secret crash.
        await room.Teacher.GetByLabel("Remove Ada").ClickAsync();
        await room.Teacher.GetByText("Remove with the 1 who joined later").ClickAsync();
        await Expect(stranger.GetByText("you are no longer in it")).ToBeVisibleAsync();
        Faults.AssertNone(room.Errors);
    }

    [Fact]
    public async Task In_an_exercise_a_student_sees_a_typing_error_before_the_answer_is_final()
    {
        await using var profile = await browser.NewProfileAsync();
        await using var room = new Classroom(profile.Browser!); // The profile is in a browser.
        await room.StartAsync("/learn/two-truths");
        var phone = await ClassJourney.JoinAsync(room, "Ada", 390, 844);
        await room.ChooseAsync("class-activity", "Exercise two-truths");
        var form = phone.Locator("form[data-question='two-truths/1/exercise']");

        foreach (var typed in new[] { "22", "2" })
        {
            await form.GetByLabel("Your answer").FillAsync(typed);
            await form.GetByText("Send answer").ClickAsync();
            await Expect(form.GetByRole(AriaRole.Alert)).ToContainTextAsync($"({typed} values) cannot be changed");
        }

        await form.GetByText("Send answer").ClickAsync();
        await Expect(phone.GetByText("Question 2 of 6")).ToBeVisibleAsync();
        await room.AdvanceAsync("result");
        await Expect(phone.GetByTestId("exercise-result")).ToContainTextAsync(": right");
    }

    [Fact]
    public async Task Three_clicks_ask_the_class_about_a_paused_lab_and_the_question_is_saved_as_a_lesson()
    {
        await using var profile = await browser.NewProfileAsync();
        await using var room = new Classroom(profile.Browser!); // The profile is in a browser.
        await room.StartAsync("/learn/rumour");
        var phone = await ClassJourney.JoinAsync(room, "Ada", 390, 844);
        var teacher = room.Teacher;
        await teacher.GotoAsync(new Uri(room.Server.Address, "/lab?s=hello&t=4806").ToString());
        await Expect(teacher.GetByTestId("lab")).ToHaveAttributeAsync("data-t", "4806");

        await teacher.GetByTestId("more").ClickAsync();
        await teacher.GetByTestId("class-ask").ClickAsync();
        await teacher.GetByTestId("class-moment-question").GetByText("one round").ClickAsync();

        var form = phone.Locator("form[data-question^='own-']");
        await form.GetByLabel("Your answer").FillAsync("2");
        await form.GetByText("Send answer").ClickAsync();
        await Expect(teacher.GetByTestId("class-answered")).ToContainTextAsync("1 of 1");
        await room.AdvanceAsync("answers");
        await room.AdvanceAsync("running");
        await Expect(room.Screen).ToHaveAttributeAsync("data-phase", "result"); // One round ends by itself.
        await Expect(phone.GetByText("Not this time")).ToBeVisibleAsync();
        await Expect(phone.GetByText("other random runs")).ToHaveCountAsync(0);

        await teacher.GetByTestId("class-more").GetByRole(AriaRole.Button).ClickAsync();
        var file = await teacher.RunAndWaitForDownloadAsync(
            () => teacher.GetByTestId("class-save-questions").ClickAsync());
        var text = await File.ReadAllTextAsync(await file.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Empty(LessonCatalog.Check(text, out _));

        await teacher.GetByTestId("class-continue").ClickAsync();
        await Expect(teacher.GetByTestId("lab")).ToHaveAttributeAsync("data-informed", "13");
        Assert.Empty(room.Errors);
    }

    [Fact]
    public async Task The_link_on_a_printed_sheet_shows_the_run_of_the_answer_key_but_does_not_state_the_answer()
    {
        await using var profile = await browser.NewProfileAsync();
        await using var room = new Classroom(profile.Browser!); // The profile is in a browser.
        await room.StartAsync("/learn/rumour");
        await room.ChooseAsync("class-activity", "Exercise rumour");
        await room.Teacher.GetByText("Print sheets and answer key").ClickAsync();
        var second = room.Teacher.GetByTestId("class-sheet").Nth(1);
        await Expect(second.Locator(".paper-picture[src^='data:image/png']")).ToHaveCountAsync(7);
        await Expect(second.Locator(".qr-code")).ToHaveCountAsync(7);
        var key = await room.Teacher.GetByTestId("class-key").Locator("tr:has-text('1002') td").Nth(1).InnerTextAsync();

        var phone = await room.OpenAsync(390, 844);
        await phone.GotoAsync(await second.Locator("figcaption a").Nth(1).InnerTextAsync());
        await phone.GetByTestId("embed-play").TapAsync();

        var run = phone.GetByTestId("embed");
        var clock = run.GetByRole(AriaRole.Timer);
        await Expect(clock).ToHaveTextAsync("6.000 s", new() { Timeout = Classroom.PatienceMs });
        await Expect(run).ToHaveAttributeAsync("data-seed", "1002");
        await Expect(run).ToHaveAttributeAsync("data-informed", key.Split(' ')[0]);
        await Expect(phone.GetByTestId("caption").Locator("p").First).ToHaveTextAsync(ClassText.FindAnswer);
        Assert.Empty(room.Errors);
    }

    [Fact]
    public async Task A_remote_leads_a_class_and_a_phone_keeps_the_button_in_view_when_it_objects()
    {
        await using var profile = await browser.NewProfileAsync();
        await using var room = new Classroom(profile.Browser!); // The profile is in a browser.
        await room.StartAsync("/learn/rumour");
        var phone = await ClassJourney.JoinAsync(room, "Ada", 390, 844);
        await Expect(room.Screen).ToHaveAttributeAsync("data-ready", "");

        await room.Teacher.Keyboard.PressAsync("PageDown");
        await Expect(room.Teacher.GetByTestId("class-code")).ToHaveCountAsync(0);
        await Expect(room.Screen).ToHaveAttributeAsync("data-phase", "asking");
        await room.Teacher.Keyboard.PressAsync("PageDown");
        await Expect(room.Screen).ToHaveAttributeAsync("data-phase", "answers");
        await room.Teacher.Keyboard.PressAsync("PageDown");
        await Expect(room.Screen).ToHaveAttributeAsync("data-phase", "result");
        await room.Teacher.Keyboard.PressAsync("PageDown");
        await Expect(room.Screen).ToHaveAttributeAsync("data-step", "2");
        await room.Teacher.Keyboard.PressAsync("PageUp");
        await Expect(room.Screen).ToHaveAttributeAsync("data-step", "1");

        await room.ChooseAsync("class-activity", "Exercise rumour");
        var form = phone.Locator("form[data-question='rumour/1/exercise']");
        await phone.GetByText("Watch my run").ClickAsync();
        await Expect(phone.GetByTestId("stage")).ToBeVisibleAsync();
        var send = form.GetByText("Send answer");
        foreach (var (typed, objection) in new[] { ("300", "from 0 to 16"), ("3", "cannot be changed") })
        {
            await form.GetByLabel("Your answer").FillAsync(typed);
            await send.EvaluateAsync("button => { button.scrollIntoView({ block: 'end' }); button.click(); }");
            await Expect(form.GetByRole(AriaRole.Alert)).ToContainTextAsync(objection);
            await Expect(form.GetByRole(AriaRole.Alert)).ToBeInViewportAsync(new() { Ratio = 0.95f });
            await Expect(send).ToBeInViewportAsync(new() { Ratio = 0.95f });
        }
    }

    [Fact]
    public async Task A_run_of_16_nodes_and_30_seconds_is_a_small_accessible_file_that_plays_without_a_network()
    {
        var path = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid()}.html");
        await using var visit = await browser.VisitFirstTimeAsync();
        var page = visit.Page;
        await visit.GoAsync("/lab?s=hello&t=30000&lens=2");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", "30000");
        await visit.Find("more").ClickAsync();
        await (await page.RunAndWaitForDownloadAsync(() => visit.Find("save-recording").ClickAsync()))
            .SaveAsAsync(path);
        var bytes = new FileInfo(path).Length;
        await page.Context.SetOfflineAsync(true);
        await page.GotoAsync(new Uri(path).AbsoluteUri);
        File.Delete(path);

        await page.GetByRole(AriaRole.Button, new() { Name = "Play" }).ClickAsync();
        await page.WaitForFunctionAsync("() => document.querySelector('[data-testid=stage]').report().playheadMs > 0");
        await page.GetByRole(AriaRole.Slider).PressAsync("End");
        await Expect(visit.Find("time")).ToHaveTextAsync("30.00 s");
        await Expect(visit.Find("caption")).ToContainTextAsync("All 16");
        await Expect(page.GetByText(StageText.LensNote("n2"))).ToBeVisibleAsync();
        var picture = await page.RunAndWaitForDownloadAsync(() => page.GetByText("Save as SVG").ClickAsync());

        Assert.InRange(bytes, 1, 1_000_000);
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        var texts = XDocument.Load(await picture.PathAsync()).Descendants().Where(one => one.Name.LocalName == "text");
        Assert.Superset(new HashSet<string> { "n0", "n15" }, texts.Select(text => text.Value).ToHashSet());
        Assert.Empty(visit.Errors);
    }
}
