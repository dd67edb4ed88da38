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

    /// <summary>The file of the only class.</summary>
    public string Journal => Assert.Single(Directory.GetFiles(Folder, "*.jsonl"));

    public WatchedStore Store { get; private set; } = null!; // Set when the classes are opened.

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
    /// <param name="damage">Changes the content of a file on the way.</param>
    public async Task RestartAsync(Func<byte[], byte[]>? damage = null)
    {
        var (old, oldFolder) = (Classes, Folder);
        Folder = Directory.CreateTempSubdirectory("gossiplab-classes-").FullName;
        foreach (var path in Directory.GetFiles(oldFolder, "*.jsonl"))
        {
            var content = await File.ReadAllBytesAsync(path);
            await File.WriteAllBytesAsync(
                Path.Combine(Folder, Path.GetFileName(path)), damage?.Invoke(content) ?? content);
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

    private ClassDirectory Open(string folder)
    {
        Store = new WatchedStore(new ClassStore(folder, NullLogger<ClassStore>.Instance));
        return new(new ClassHost(_limits, Store, Labs, Lessons, _scheduler, Time));
    }

    /// <summary>A store that counts bytes, and whose disk can be full: half of an addition is then written.</summary>
    internal sealed class WatchedStore(IClassStore store) : IClassStore
    {
        private static readonly Refusal Full = new(RefusalKind.Failed, "No space left on device");

        public bool IsFull { get; set; }

        public long Written { get; private set; }

        public IReadOnlyList<StoredClass> ReadAll() => store.ReadAll();

        public async Task<Refusal?> WriteAsync(string code, byte[] content)
        {
            Written += content.Length;
            return IsFull ? Full : await store.WriteAsync(code, content);
        }

        public async Task<Refusal?> AppendAsync(string code, long length, byte[] content)
        {
            Written += content.Length;
            var isFull = IsFull;
            var error = await store.AppendAsync(code, length, isFull ? content[..(content.Length / 2)] : content);
            return isFull ? Full : error;
        }

        public void KeepDamaged(string code) => store.KeepDamaged(code);

        public void DeleteDamaged(string code) => store.DeleteDamaged(code);

        public Refusal? Delete(string code) => IsFull ? Full : store.Delete(code);
    }

    /// <summary>The clock of the system, which a test can move ahead.</summary>
    internal sealed class JumpingTime : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Ahead.TotalSeconds * TimestampFrequency);
    }
}
