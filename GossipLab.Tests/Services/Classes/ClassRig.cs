using System.Text;
using System.Text.Json.Nodes;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Classes;
using GossipLab.Services.Scheduling;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.Classes;

/// <summary>A server without a web: its classes, one teacher, and students who are known by a number from 1.</summary>
internal sealed class ClassRig : IAsyncDisposable
{
    public static readonly LessonCatalog Lessons = new();

    private readonly RunScheduler _scheduler =
        new(new RunLimits { MaxParallel = 1 }, TimeProvider.System, NullLogger<RunScheduler>.Instance);

    private readonly ClassLimits _limits;

    public ClassRig(ClassLimits? limits = null)
    {
        _limits = limits ?? new();
        Labs = new LabDirectory(new LabLimits(), Time, NullLogger<LabDirectory>.Instance);
        Classes = Open(Folder);
    }

    public string Folder { get; private set; } = Directory.CreateTempSubdirectory("gossiplab-classes-").FullName;

    public JumpingTime Time { get; } = new();

    public LabDirectory Labs { get; }

    public ClassDirectory Classes { get; private set; }

    public Visitor Teacher { get; } = TestVisitors.Teacher();

    public LiveClass Live => Classes.Find(Teacher)!; // Tests start a class first.

    public static ClassContent Lesson(int step = 0, string slug = "two-truths") =>
        ClassContent.Of(Lessons.Find(slug)!, step); // The slugs are those of built-in lessons.

    public static string TokenOf(int student) => $"{student:x32}";

    public async Task StartAsync(ClassContent content, int students)
    {
        Assert.Null(await Classes.StartAsync(Teacher, content));
        Assert.All(await Task.WhenAll(Enumerable.Range(1, students).Select(
            number => Live.JoinAsync(TokenOf(number), $"nick{number}"))), Assert.Null);
    }

    /// <summary>Continues with the files as they are at this moment, as after a kill.</summary>
    public async Task RestartAsync()
    {
        var (old, oldFolder) = (Classes, Folder);
        Folder = Directory.CreateTempSubdirectory("gossiplab-classes-").FullName;
        foreach (var path in Directory.GetFiles(oldFolder, "*.json"))
        {
            File.Copy(path, Path.Combine(Folder, Path.GetFileName(path)));
        }

        await old.DisposeAsync();
        Directory.Delete(oldFolder, recursive: true);
        Classes = Open(Folder);
    }

    public Task<Refusal?> ActAsync(int student, StudentAction action, long number = 0, int node = 0) =>
        Live.ActAsync(TokenOf(student), new StudentRequest(action) { Number = number, Node = node });

    public Task<Refusal?> AnswerAsync(int student, string question, params double[] values) =>
        Live.ActAsync(TokenOf(student), new(StudentAction.Answer) { Question = question, Values = values });

    public async Task<ClassView> ViewAsync()
    {
        await Live.RefreshAsync();
        return Live.View!; // It was refreshed.
    }

    public async Task AdvanceAsync() => Assert.Null(await Live.AdvanceAsync((await ViewAsync()).Action?.Id ?? ""));

    /// <summary>Plays the run of a question whose answers are shown to its end.</summary>
    public async Task RevealAsync()
    {
        await AdvanceAsync();
        await AdvanceAsync();
        await SeeAsync(1, phone => $"{phone["class"]?["phase"]}" == "result");
    }

    /// <summary>Connects a student, and returns the first page with a property: its parts "class" and "own".</summary>
    public async Task<JsonNode> SeeAsync(int student, Func<JsonNode, bool>? isWanted = null)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        await using var messages = Live.FollowAsync(TokenOf(student), patience.Token)!.GetAsyncEnumerator(default);
        while (await messages.MoveNextAsync())
        {
            if (messages.Current is [3, .. var page] && Encoding.UTF8.GetString(page).Split('\n') is [var all, var own]
                && JsonNode.Parse($$"""{"class":{{all}},"own":{{own}}}""") is { } phone
                    && isWanted?.Invoke(phone) != false)
            {
                return phone;
            }
        }

        throw new TimeoutException("the phone never showed that");
    }

    public async ValueTask DisposeAsync()
    {
        await Classes.DisposeAsync();
        await Labs.DisposeAsync();
        _scheduler.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private ClassDirectory Open(string folder) =>
        new(new ClassHost(_limits, new ClassStore(folder), Labs, Lessons, _scheduler, Time));

    /// <summary>The clock of the system, which a test can move ahead.</summary>
    internal sealed class JumpingTime : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Ahead.TotalSeconds * TimestampFrequency);
    }
}
