using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Labs;

/// <summary>Describes the events of a cluster in plain sentences, with node names as subjects.</summary>
internal static class ClusterEventText
{
    /// <summary>Describes a command that was applied to a cluster.</summary>
    public static string Of(ClusterCommand command)
    {
        var text = command switch
        {
            SetValue set => FormattableString.Invariant($"{set.Node} is set to {set.Value}."),
            KillNode kill => $"{kill.Node} crashes. No other node knows yet.",
            RestartNode restart =>
                $"{restart.Node} restarts with {(restart.KeepDisk ? "its disk" : "an empty disk")}.",
            PauseNode pause => $"{pause.Node} is paused; other nodes cannot distinguish this from a crash.",
            ResumeNode resume => $"{resume.Node} resumes.",
            LeaveNode leave => $"{leave.Node} leaves the cluster.",
            SlowNode slow when slow.Delay > TimeSpan.Zero =>
                $"{slow.Node} becomes slow: it needs {CommandText.Span(slow.Delay)} for each message.",
            RemovePartition partition => $"Partition {partition.Name} ends.",
            HealNetwork => "The network is healed.",
            CutLink cut => $"The link {cut.From} {(cut.BothWays ? "-" : "to")} {cut.To} is cut.",
            DropMessage message => FormattableString.Invariant($"Message {message.Message} is dropped."),
            HoldMessage message => FormattableString.Invariant($"Message {message.Message} is held back."),
            DeliverMessage message => FormattableString.Invariant($"Message {message.Message} is delivered now."),
            DuplicateMessage message => FormattableString.Invariant($"Message {message.Message} is duplicated."),
            _ => CommandText.Of(command) + ".",
        };
        return char.ToUpperInvariant(text[0]) == text[0] || text[0] == 'n' && char.IsAsciiDigit(text[1])
            ? text : char.ToUpperInvariant(text[0]) + text[1..];
    }

    /// <summary>
    /// Describes an event that a node reported. Returns null for events that are not worth a caption.
    /// </summary>
    public static string? Of(NodeId node, in NodeEvent what) => what.Rule switch
    {
        Rule.SuspicionTimeout => $"{node} declares {what.Subject} dead: the suspicion timed out.",
        Rule.SelfRefuted => $"{node} refutes a false report about itself with incarnation {what.Number}.",
        Rule.AliveClearsSuspect => $"{node} receives {what.Subject}'s refutation and no longer suspects it.",
        Rule.AliveRevives => $"{node} believes that {what.Subject} is alive again.",
        Rule.SuspectAccepted when what.From == node =>
            $"{node} suspects {what.Subject}: no direct or indirect reply.",
        Rule.SuspectAccepted when !what.From.IsValid => $"{node} suspects {what.Subject}.",
        Rule.SuspectAccepted => $"{node} learns from {what.From} that {what.Subject} is suspected.",
        Rule.SuspectConfirmed when what.From == node =>
            $"{node} receives no reply from {what.Subject} either: less time to refute.",
        Rule.SuspectConfirmed =>
            $"{what.From} confirms to {node} that {what.Subject} does not reply: less time to refute.",
        Rule.DeadAccepted => $"{node} learns that {what.Subject} is dead.",
        Rule.LeftAccepted => $"{node} learns that {what.Subject} left.",
        Rule.AliveJoined => $"{node} learns of a new member, {what.Subject}.",
        Rule.ProbeFailed => $"{node} receives no reply from {what.Subject}, directly or indirectly.",
        Rule.ProbeIndirect => $"{node} receives no reply from {what.Subject} and asks other nodes to probe it.",
        Rule.ReconnectTried => $"{node} tries to reconnect to {what.Subject}, which it believes dead.",
        Rule.ValueTieLost => $"{node} rejects {what.Value}: same generation, and its own value wins the tie.",
        Rule.ValueTieWon => $"{node} accepts {what.Value}: same generation, and it wins the tie.",
        _ => null,
    };
}
