using Microsoft.Playwright;
using static System.FormattableString;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Benchmarks.Classes;

/// <summary>
/// A teacher and three students play the first story and lesson 4. Ada, on a phone, branches and returns. Ben loses the
/// network and answers meanwhile. The server is killed while Cy answers. At the end the results have every answer.
/// </summary>
public sealed class ClassJourney(Classroom room, IPage ada, IPage ben, IPage cy)
{
    private const int StorySteps = 14, LessonSteps = 6;

    // What the students answer in lesson 4; a choice is the number of its option.
    private static readonly string[] Answers = ["2", "0", "1", "1", "3", "7"];

    private IPage[] Students => [ada, ben, cy];

    private IPage Teacher => room.Teacher;

    /// <summary>Plays the class, and throws an exception if anything is lost.</summary>
    /// <param name="browser">The browser.</param>
    /// <param name="isShort">Whether to play one step of the story and two of the lesson, without waiting.</param>
    /// <param name="to">Receives the progress.</param>
    public static async Task RunAsync(IBrowser browser, bool isShort, TextWriter to)
    {
        await using var room = new Classroom(browser);
        var first = isShort ? StorySteps : 1;
        await room.StartAsync(Invariant($"/story/one-value/{first}"));
        var journey = new ClassJourney(room, await JoinAsync(room, "Ada", 390, 844),
            await JoinAsync(room, "<b>Ben</b>", 820, 600), await JoinAsync(room, "Cy", 820, 600));
        for (var step = first; step <= StorySteps; step++)
        {
            await journey.PlayStoryAsync(step, branches: step == (isShort ? first : 9));
            await to.WriteLineAsync(Invariant($"story, step {step}: all three have the result"));
        }

        await room.ChooseAsync("class-activity", "Lesson two-truths");
        var steps = isShort ? 2 : LessonSteps;
        for (var step = 1; step <= steps; step++)
        {
            await journey.PlayLessonAsync(step, TimeSpan.FromSeconds(isShort ? 0 : 60));
            await to.WriteLineAsync(Invariant($"lesson, step {step}: all three have a verdict"));
        }

        var lines = await journey.SaveResultsAsync();
        await to.WriteLineAsync(string.Join('\n', lines));

        // Until the teacher's page has loaded again, its stage asks the new server for a lab of the old one.
        var errors = room.Errors.Concat(room.Server.TakeErrors())
            .Where(error => !error.Contains("This cluster was closed", StringComparison.Ordinal)).ToList();
        if (lines.Length != 1 + 3 * steps || errors.Count > 0)
        {
            throw new InvalidOperationException(
                Invariant($"{lines.Length - 1} of {3 * steps} answers. {string.Join('\n', errors)}"));
        }
    }

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    /// <summary>Lets a student join on a screen of a size, in pixels.</summary>
    public static async Task<IPage> JoinAsync(Classroom room, string nickname, int width, int height)
    {
        var page = await room.OpenAsync(width, height);
        await page.GotoAsync(new Uri(room.Server.Address, $"/join/{room.Code}").ToString());
        await page.GetByLabel("Nickname").FillAsync(nickname);
        await Button(page, "Join").ClickAsync();
        await Expect(page.GetByTestId("name")).ToHaveTextAsync(nickname);
        return page;
    }

    private static async Task AnswerAsync(IPage page, int step, string state)
    {
        var form = page.Locator(Invariant($"form[data-question='two-truths/{step}/1']"));
        await form.WaitForAsync();
        var options = form.GetByRole(AriaRole.Radio);
        var answer = Answers[step - 1];
        if (await options.CountAsync() > 0)
        {
            await options.Nth(answer[0] - '0').CheckAsync();
        }
        else
        {
            await form.GetByLabel("Your answer").FillAsync(answer);
        }

        await Button(page, "Send answer").ClickAsync();
        await Expect(page.GetByTestId("sent")).ToHaveAttributeAsync("data-state", state);
    }

    private async Task PlayStoryAsync(int step, bool branches)
    {
        await Expect(room.Screen).ToHaveAttributeAsync("data-step", Invariant($"{step}"));
        if (await room.Screen.GetAttributeAsync("data-phase") == "waiting")
        {
            await Teacher.GetByTestId("class-action").ClickAsync();
        }

        await FinishAsync();
        var result = await Teacher.Locator("article .callout").InnerTextAsync();
        await Task.WhenAll(Students.Select(page => Expect(page.GetByTestId("result")).ToHaveTextAsync(result)));
        if (branches)
        {
            await BranchAsync(result);
        }

        if (step < StorySteps)
        {
            await Teacher.GetByTestId("class-next").ClickAsync();
        }
        else
        {
            await Task.WhenAll(Students.Select(page => page.GetByTestId("key-point").WaitForAsync()));
        }
    }

    private async Task BranchAsync(string result)
    {
        await Button(ada, "Try it myself").ClickAsync();
        await ada.GetByLabel("Node", new() { Exact = true }).SelectOptionAsync("1");
        await Button(ada, "Crash").ClickAsync();
        await Button(ada, "Restart").WaitForAsync();
        await Teacher.GetByTestId("class-show-students").ClickAsync();
        await Button(Teacher, "Project branch of Ada").ClickAsync();
        await cy.GetByText("Branch of Ada").WaitForAsync();
        await Button(Teacher, "Back to your run").ClickAsync();
        await Button(ada, "Back to the class").ClickAsync();
        await Expect(ada.GetByTestId("result")).ToHaveTextAsync(result);
    }

    private async Task PlayLessonAsync(int step, TimeSpan offline)
    {
        await AnswerAsync(ada, step, "saved");
        if (step == 1)
        {
            await AnswerAsync(cy, step, "saved");
            await ben.Locator("form[data-question]").WaitForAsync();
            await ben.Context.SetOfflineAsync(true);
            await AnswerAsync(ben, step, "unsent");
            await room.AdvanceAsync("answers");
            await Task.Delay(offline);
            await Expect(Teacher.GetByTestId("class-chart")).ToContainTextAsync("Vote 1: 2 answers");
            await ben.Context.SetOfflineAsync(false);
        }
        else
        {
            await AnswerAsync(ben, step, "saved");
            if (step == 2)
            {
                await room.RestartAsync(() => AnswerAsync(cy, step, "unsent"));
            }
            else
            {
                await AnswerAsync(cy, step, "saved");
            }

            await Expect(Teacher.GetByTestId("class-answered")).ToContainTextAsync("3 of 3");
            await room.AdvanceAsync("answers");
        }

        await Expect(Teacher.GetByTestId("class-chart")).ToContainTextAsync("Vote 1: 3 answers");
        await Teacher.GetByTestId("class-action").ClickAsync();
        await FinishAsync();
        foreach (var page in Students)
        {
            await page.GetByTestId("verdict").WaitForAsync();
            await page.GetByTestId("you").WaitForAsync();
            await page.WaitForFunctionAsync(
                "() => document.querySelector('[data-testid=stage]').report().informed > 0");
        }

        if (step < LessonSteps)
        {
            await Teacher.GetByTestId("class-next").ClickAsync();
        }
        else
        {
            await Task.WhenAll(Students.Select(page => page.GetByTestId("key-point").WaitForAsync()));
        }
    }

    // The run may reach its end by itself at any moment, which removes the button.
    private Task<IJSHandle> FinishAsync() => Teacher.WaitForFunctionAsync(
        """
        () => {
          const { phase } = document.querySelector("[data-testid=class]").dataset;
          if (phase === "running") document.querySelector("[data-testid=class-action]")?.click();
          return phase === "result";
        }
        """, options: new() { PollingInterval = 200 });

    private async Task<string[]> SaveResultsAsync()
    {
        await Teacher.GetByTestId("class-show-students").ClickAsync();
        var file = await Teacher.RunAndWaitForDownloadAsync(() => Teacher.GetByTestId("class-results").ClickAsync());
        return await File.ReadAllLinesAsync(await file.PathAsync());
    }
}
