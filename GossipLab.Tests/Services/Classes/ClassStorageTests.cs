using GossipLab.Teaching.Classes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Classes;

/// <summary>What a class confirms is on disk, also if the disk is full or a file is cut.</summary>
[RealTime]
public sealed class ClassStorageTests
{
    private const string First = "two-truths/1/1";

    [Fact]
    public async Task With_a_full_disk_the_class_goes_on_but_no_answer_is_confirmed_until_it_is_stored()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 2);
        rig.Store.IsFull = true;

        Assert.Equal(ClassRefusals.NotStored, await rig.AnswerAsync(1, First, 2));
        Assert.Equal(ClassRefusals.NotStored, await rig.AnswerAsync(1, First, 2));
        Assert.Equal(ClassRefusals.NotStored, await rig.AnswerAsync(2, First, 1));
        await rig.AdvanceAsync();
        Assert.True(await rig.ViewAsync() is { Answered: 2, Problem: ClassText.NotStored });

        rig.Store.IsFull = false;
        await rig.Classes.TickAsync();
        Assert.Null(await rig.AnswerAsync(1, First, 2));
        await rig.RestartAsync();
        Assert.True(await rig.ViewAsync() is { Answered: 2, Problem: null, Notices: [] });
    }

    [Fact]
    public async Task A_student_is_told_of_a_deletion_only_when_no_file_has_their_nickname()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 2);
        await rig.RestartAsync(content => content[..^1]);
        rig.Store.IsFull = true;
        Assert.Equal(ClassRefusals.NotDeleted, await rig.ActAsync(1, StudentAction.Leave));

        rig.Store.IsFull = false;
        Assert.Null(await rig.ActAsync(2, StudentAction.Leave));

        Assert.All(Directory.GetFiles(rig.Folder), path => Assert.DoesNotContain("nick", File.ReadAllText(path)));
    }

    [Fact]
    public async Task A_file_that_outlasts_the_end_of_its_class_is_reported_and_deleted_later()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        rig.Store.IsFull = true;

        Assert.Equal(ClassRefusals.FileLeft, await rig.Classes.CloseAsync(rig.Live));

        rig.Store.IsFull = false;
        await rig.Classes.TickAsync();
        Assert.Empty(Directory.GetFiles(rig.Folder));
    }

    [Fact]
    public async Task A_folder_that_takes_no_file_confirms_no_answer()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        var journal = rig.Journal;
        File.Delete(journal);
        Directory.CreateDirectory(journal);

        Assert.Equal(ClassRefusals.NotStored, await rig.AnswerAsync(1, First, 2));

        Directory.Delete(journal);
        await rig.Classes.TickAsync();
        await rig.RestartAsync();
        Assert.Equal(1, (await rig.ViewAsync()).Answered);
    }

    [Fact]
    public async Task An_answer_that_meets_the_end_of_the_server_is_confirmed_only_if_it_was_stored()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 50);
        var answers = Enumerable.Range(1, 50).Select(student => rig.AnswerAsync(student, First, 1)).ToList();

        await rig.Live.DisposeAsync();
        var confirmed = (await Task.WhenAll(answers)).Count(refusal => refusal is null);
        await rig.RestartAsync();

        Assert.InRange((await rig.ViewAsync()).Answered, confirmed, 50);
    }

    [Theory]
    [InlineData(1, 3, "recovered 3 students and 3 answers")]
    [InlineData(20, 2, "1 line could not be read. The server recovered 3 students and 2 answers")]
    public async Task A_cut_file_is_kept_and_read_as_far_as_it_goes(int missing, int answers, string notice)
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 3);
        foreach (var student in Enumerable.Range(1, 3))
        {
            await rig.AnswerAsync(student, First, 1);
        }

        await rig.RestartAsync(content => content[..^missing]);

        var view = await rig.ViewAsync();
        Assert.Equal(answers, view.Answered);
        Assert.Contains(notice, Assert.Single(view.Notices).Text);
        Assert.Single(Directory.GetFiles(rig.Folder, "*.damaged"));
        Assert.Null(await rig.AnswerAsync(3, First, 2));
        await rig.RestartAsync();
        Assert.True(await rig.ViewAsync() is { Answered: 3, Notices: [] });
    }

    [Fact]
    public async Task A_file_that_is_cut_or_changed_at_any_place_can_be_read()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 2);
        await rig.AnswerAsync(1, First, 1);
        var stored = Assert.Single(rig.Store.ReadAll());
        var whole = stored.Content.ToArray();
        var firstLine = Array.IndexOf(whole, (byte)'\n');

        for (var place = 0; place < whole.Length; place++)
        {
            var cut = ClassJournal.Read(stored with { Content = whole.AsMemory(0, place) });
            Assert.Equal(place < firstLine, cut is null);
            _ = ClassJournal.Read(stored with { Content = (byte[])[.. whole[..place], 0, .. whole[(place + 1)..]] });
        }
    }

    [Fact]
    public async Task A_file_without_a_readable_line_stays_until_its_class_would_have_ended()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);

        await rig.RestartAsync(content => content[..10]);
        await rig.Classes.TickAsync();
        Assert.Equal((10, true), (new FileInfo(rig.Journal).Length, rig.Classes.HasUnreadable));

        rig.Time.Ahead = TimeSpan.FromHours(13);
        await rig.Classes.TickAsync();
        Assert.Empty(Directory.GetFiles(rig.Folder));
    }

    [Fact]
    public async Task An_answer_costs_less_than_a_kilobyte_with_its_mark_however_large_the_class_is()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 500);
        var before = rig.Store.Written;

        foreach (var student in Enumerable.Range(1, 20))
        {
            await rig.AnswerAsync(student, First, 1);
        }

        await rig.AdvanceAsync();
        await rig.RevealAsync();
        await rig.Classes.TickAsync();
        Assert.InRange(rig.Store.Written - before, 1, 20 * 1_000);
    }
}
