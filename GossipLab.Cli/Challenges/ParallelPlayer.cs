using GossipLab.Analysis.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.UserNodes.Commands;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// Plays the runs of a batch side by side, each on a thread of its own: in virtual time one per processor, and in real
/// time as many as the <see cref="RealTimeGate"/> admits. It delivers them in their order.
/// </summary>
/// <param name="code">The code of the nodes.</param>
internal sealed class ParallelPlayer(UserCodeSource code) : IRunPlayer
{
    // A judged run keeps its memory until those before it have ended.
    private const int MaxAheadPerThread = 4;
    private const int MaxInRealTime = 100;
    private const long BytesPerThread = 1L << 30;
    private const int WaitMilliseconds = 50;

    private static readonly int Threads = (int)Math.Clamp(
        GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / BytesPerThread, 1, Environment.ProcessorCount);

    private readonly Queue<PlayingRun> _runs = [];
    private readonly RealTimeGate _gate = new(code.Command, TimeProvider.System);
    private IEnumerator<Scenario>? _scenarios;
    private Scenario? _next;

    /// <summary>Number of runs that are being played.</summary>
    public int Playing => _runs.Count(run => !run.Judged.IsCompleted);

    public Instant? Reached => _runs.FirstOrDefault(run => !run.Judged.IsCompleted)?.Reached;

    public bool PlayOn(RunBatch batch, Func<bool> goesOn)
    {
        if (_scenarios is null)
        {
            _scenarios = batch.Scenarios.GetEnumerator();
            _next = TakeScenario();
        }

        while (_next is not null || _runs.Count > 0)
        {
            if (!goesOn())
            {
                return false;
            }

            StartRuns(batch);
            Task[] playing = [.. _runs.Select(run => run.Judged).Where(judged => !judged.IsCompleted)];
            if (!_runs.Peek().Judged.IsCompleted)
            {
                Task.WaitAny(playing, WaitMilliseconds);
            }
            else if (!batch.Take(_runs.Dequeue().Judged.GetAwaiter().GetResult()))
            {
                break;
            }
        }

        Dispose();
        return true;
    }

    public void Dispose()
    {
        foreach (var run in _runs)
        {
            run.Abandon();
        }

        // A run that does not end at once waits for a node that hangs.
        var all = Task.WhenAll(_runs.Select(run => run.Judged));
        while (Task.WaitAny([all], 10 * WaitMilliseconds) < 0)
        {
            code.Command?.KillAll();
        }

        _runs.Clear();
        _scenarios?.Dispose();
        _scenarios = null;
    }

    private Scenario? TakeScenario() => _scenarios?.MoveNext() is true ? _scenarios.Current : null;

    private void StartRuns(RunBatch batch)
    {
        while (HasRoom(batch) && _next is { } scenario)
        {
            _runs.Enqueue(new PlayingRun(batch, scenario, code));
            _next = TakeScenario();
        }
    }

    private bool HasRoom(RunBatch batch) => batch.IsRealTime
        ? _gate.Watch([.. _runs.Where(run => !run.Judged.IsCompleted)]) && _runs.Count < MaxInRealTime
        : Playing < Threads && _runs.Count < MaxAheadPerThread * Threads;
}

/// <summary>One run on its thread.</summary>
internal sealed class PlayingRun
{
    private volatile bool _isAbandoned;
    private volatile bool _wasCrowded;
    private long _reached;

    public PlayingRun(RunBatch batch, Scenario scenario, UserCodeSource code)
    {
        Clock = batch.IsRealTime ? new RunClock(TimeProvider.System) : null;
        Judged = Task.Factory.StartNew(
            () => Play(batch.Challenge, scenario, code),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>The clock of a run in real time; null in virtual time.</summary>
    public RunClock? Clock { get; }

    /// <summary>The simulated time of the last event.</summary>
    public Instant Reached => new(Volatile.Read(ref _reached));

    /// <summary>Completes when the run has ended, and its nodes with it.</summary>
    public Task<ChallengeRun> Judged { get; }

    /// <summary>Ends the run after its present event. It is not judged.</summary>
    public void Abandon() => _isAbandoned = true;

    /// <summary>Notes that the processors are fully used while other runs are played.</summary>
    public void NoteCrowd() => _wasCrowded = true;

    private ChallengeRun Play(Challenge challenge, Scenario scenario, UserCodeSource source)
    {
        using var code = source.Open(Clock);
        var run = new ChallengeRun(challenge, scenario, code);
        run.Continue(() =>
        {
            Volatile.Write(ref _reached, run.Now.Microseconds);
            return !_isAbandoned;
        });
        run.RealTime = Clock is null ? null : new RealTimeConditions(Clock.Slip, _wasCrowded);
        return run;
    }
}
