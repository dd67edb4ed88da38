using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// The latest log lines about each member that explain why others suspect it or believe it dead. Not thread-safe.
/// </summary>
public sealed class AgentEvidence
{
    /// <summary>Maximum number of lines about a member.</summary>
    public const int MaxLines = 12;

    private readonly Dictionary<NodeId, List<string>> _lines = [];
    private readonly SortedDictionary<int, IReadOnlyList<(NodeId Subject, string Text)>> _reasons = [];
    private readonly SortedDictionary<string, (string? Agent, string? Problem)> _sources = new(StringComparer.Ordinal);

    /// <summary>The agents whose logs were asked for, by address: the name, or the reason why there is none.</summary>
    public IReadOnlyDictionary<string, (string? Agent, string? Problem)> Sources => _sources;

    /// <summary>
    /// Returns the latest lines about a member, oldest first, and the present reasons of others; each after the name of
    /// its author.
    /// </summary>
    /// <param name="member">The member.</param>
    /// <param name="names">The names of the members.</param>
    public IReadOnlyList<string> LinesAbout(NodeId member, MemberNames names) =>
    [
        .. _lines.GetValueOrDefault(member) ?? [],
        .. from one in _reasons
           from reason in one.Value
           where reason.Subject == member
           select $"{names.FullOf(new NodeId(one.Key))}: {reason.Text}",
    ];

    /// <summary>Records why a member suspects others; replaces what it said before.</summary>
    public void OnExplained(SuspicionsExplained explained) => _reasons[explained.Node.Index] = explained.Reasons;

    /// <summary>Removes the lines about a member whose number a new one gets.</summary>
    public void Forget(NodeId member) => _lines.Remove(member);

    /// <summary>Records whether the log of an agent is read.</summary>
    public void OnOpened(AgentLogOpened opened) => _sources[opened.Address] = (opened.Agent, opened.Problem);

    /// <summary>Records a line, and returns the event that it reports; null if it is not a step of a probe.</summary>
    /// <param name="logged">The line.</param>
    /// <param name="names">The names of the members.</param>
    public (NodeId Observer, NodeEvent What)? OnLogged(AgentLogged logged, MemberNames names)
    {
        if (logged.Line.Kind is LogEventKind.Joined or LogEventKind.Reconnecting
            || names.FindExact(logged.Agent) is not { } author
            || names.FindExact(logged.Line.Subject) is not { } subject)
        {
            return null;
        }

        // A refutation is written by the member that was accused.
        var about = logged.Line.Kind == LogEventKind.Refutation ? author : subject;
        if (!_lines.TryGetValue(about, out var lines))
        {
            lines = [];
            _lines[about] = lines;
        }

        if (lines.Count == MaxLines)
        {
            lines.RemoveAt(0);
        }

        lines.Add($"{logged.Agent}: {logged.Text.Trim()}");
        Rule? rule = logged.Line.Kind switch
        {
            LogEventKind.FailedPing => Rule.ProbeIndirect,
            LogEventKind.OnlyTcpAnswered => Rule.ProbeStreamAcked,
            LogEventKind.Suspicion => Rule.ProbeFailed,
            _ => null,
        };
        return logged.IsNew && rule is { } step
            ? (author, new NodeEvent(NodeEventKind.Probe, step, subject, author, MemberState.Alive, 0, 0)) : null;
    }
}
