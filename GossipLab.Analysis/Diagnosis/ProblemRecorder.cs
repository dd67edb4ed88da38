using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Records the problems of a replay that the logs which were read would show.</summary>
/// <remarks>
/// A replay of a sample is weighted as a stratified sample is. Its two strata are the members that the cause names,
/// and the others: among 100 nodes a member is probed 20 times as often by each author as among 2,000.
/// </remarks>
internal sealed class ProblemRecorder : IClusterObserver
{
    private readonly ClusterLog _log;
    private readonly int[] _members; // By node.
    private readonly HashSet<int> _named;
    private readonly Stratum _ofNamed;
    private readonly Stratum _ofOthers;
    private readonly Dictionary<(LogEventKind, Stratum Author, Stratum Subject), double> _remainders = [];

    public ProblemRecorder(LogReplay replay, ClusterLog log, LikelyCause cause, SortedSet<int> all)
    {
        _log = log;
        _members = [.. replay.Nodes.Index().Where(one => one.Item is not null).Select(one => one.Index)];
        _named = [.. cause.Members];
        _ofNamed = Weigh([.. all.Where(_named.Contains)], replay, all.Count);
        _ofOthers = Weigh([.. all.Except(_named)], replay, all.Count);
    }

    public bool UsesEventNumbers => false;

    /// <summary>The problems; their times count from the start of the fault.</summary>
    public List<LogEvent> Events { get; } = [];

    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }

    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind != NodeEventKind.Probe
            || _log.Members[_members[stamp.Node.Index]] is not { HasLog: true } author)
        {
            return;
        }

        LogEventKind? kind = what.Rule switch
        {
            Rule.ProbeFailed => LogEventKind.Suspicion,
            Rule.ProbeStreamAcked => LogEventKind.OnlyTcpAnswered,
            Rule.ProbeIndirect when author.IsVerbose => LogEventKind.FailedPing,
            _ => null,
        };
        if (kind is { } known)
        {
            Add(new LogEvent(
                stamp.At - LogReplay.FaultAt, known, _members[stamp.Node.Index], _members[what.Subject.Index], -1));
        }
    }

    // A problem with the weight 1/20 is kept once in 20 times, and one with the weight 3 is kept three times.
    private void Add(LogEvent problem)
    {
        var author = StratumOf(problem.Author);
        var subject = StratumOf(problem.Subject);
        var key = (problem.Kind, author, subject);
        var sum = _remainders.GetValueOrDefault(key, 0.5) + author.AsAuthor * subject.AsSubject;
        var copies = (int)sum;
        _remainders[key] = sum - copies;
        Events.AddRange(Enumerable.Repeat(problem, copies));
    }

    private Stratum StratumOf(int member) => _named.Contains(member) ? _ofNamed : _ofOthers;

    private Stratum Weigh(int[] members, LogReplay replay, int clusterSize)
    {
        int[] sampled = [.. members.Where(member => replay.Nodes[member] is not null)];
        var authors = members.Count(member => _log.Members[member].HasLog);
        var sampledAuthors = sampled.Count(member => _log.Members[member].HasLog);
        var share = (double)members.Length / clusterSize;
        var sampledShare = (double)Math.Max(1, sampled.Length) / _members.Length;
        return new Stratum((double)authors / Math.Max(1, sampledAuthors), share / sampledShare);
    }

    private sealed record Stratum(double AsAuthor, double AsSubject);
}
