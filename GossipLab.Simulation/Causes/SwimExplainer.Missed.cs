using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <content>
/// Explains missing information: updates that a sender had not received when it sent older ones, and reconnect attempts
/// that no node makes.
/// </content>
internal sealed partial class SwimExplainer
{
    // A node that reports a member as alive, while others know that it is dead or left, has missed an update.
    public void AddMissedUpdates(CauseNode telling, MessageHistory way, TraceEntry about)
    {
        var sender = way.Sent.Flight.From;
        var subject = about.What.Subject;
        if (about.What.Kind != NodeEventKind.BeliefChanged || about.What.State != MemberState.Alive
            || FirstEnd(sender, about, way.Sent) is not { } end)
        {
            return;
        }

        var updates = end.What.State == MemberState.Left ? "left" : "was declared dead";
        var stall = machines.Find(sender, MachineFaultKind.Paused, end.Stamp.At);
        var lost = FirstObstacle(Telling(sender, subject, end, way.Sent), way.Sent);
        var reason = stall is null
            ? $": {lost?.Text ?? "no node told it"}"
            : $": {sender} was paused from {CausePhrases.Time(stall.From)}{CausePhrases.Until(stall.Until)}";
        graph.Add(telling, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = $"missed:{sender}:{subject}:{end.Stamp.At}",
            Text = $"{sender} had missed that {subject} {updates} ({CausePhrases.Time(end.Stamp.At)}){reason}",
            At = end.Stamp.At,
            Node = sender,
            Removal = stall is null ? lost?.Removal : RunChange.Without(stall.Command),
            IsNeeded = stall is not null,
        }, absence =>
        {
            if (stall is not null)
            {
                graph.AddCommand(absence, stall.Command);
            }

            if (lost is not null)
            {
                graph.AddObstacle(absence, lost with { Removal = absence.Removal });
            }
        });
    }

    // Returns the first event in which another node learned that the member is dead or left, with an incarnation at
    // least as high as in the message.
    private TraceEntry? FirstEnd(NodeId sender, TraceEntry told, TraceEntry before)
    {
        foreach (var entry in record.Entries)
        {
            if (entry.Stamp.Id >= before.Stamp.Id)
            {
                return null;
            }

            if (entry.Kind == TraceKind.Reported && entry.What.Kind == NodeEventKind.BeliefChanged
                && entry.What.Subject == told.What.Subject && entry.Stamp.Node != sender
                && entry.What.Rule != Rule.MemberReaped && entry.What.State is MemberState.Dead or MemberState.Left
                && entry.What.Number >= told.What.Number)
            {
                return entry;
            }
        }

        return null;
    }

    private static bool IsRunning(in NodeCondition condition) =>
        condition is { IsUp: true, IsPaused: false, HasLeft: false };

    private static Instant Later(Instant one, Instant? other) => other > one ? other.Value : one;

    // Adds a member that is running and reachable but was given up by the observer.
    public void AddMissingReconnect(CauseNode root, TraceEntry belief, Instant at)
    {
        var observer = belief.Stamp.Node;
        var subject = belief.What.Subject;
        if (scenario.Node.MembershipKind != MembershipKind.Swim || belief.What.State != MemberState.Dead
            || record.Cluster is not { } cluster || !IsRunning(cluster.Condition(subject))
            || cluster.Network.Obstacle(observer, subject) is not null
            || cluster.Network.Obstacle(subject, observer) is not null)
        {
            return;
        }

        var interval = scenario.Node.Membership.ReconnectInterval;
        var opened = record.Commands
            .LastOrDefault(command => command.Command is RemovePartition or HealNetwork)?.Stamp.At;
        var since = Later(Later(belief.Stamp.At, opened), machines.LastEnd(subject, at));
        if (since == belief.Stamp.At && belief.What.Rule != Rule.MemberReaped)
        {
            return; // No change since then would let the member return.
        }

        var isTried = record.Entries.Any(entry => entry.Kind == TraceKind.Reported && entry.Stamp.At >= since
            && entry.What.Rule == Rule.ReconnectTried && entry.What.Subject == subject);
        var attempts = isTried ? "no attempt to reconnect has succeeded yet" : "no node has tried to reconnect yet";
        graph.Add(root, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = $"return:{observer}:{subject}",
            Text = $"{subject} has been running and reachable since {CausePhrases.Time(since)}, but "
                + (interval == TimeSpan.Zero ? "no node tries to reconnect" : attempts),
            At = at,
            Node = observer,
            Rule = Rule.ReconnectTried,
        }, absence => graph.AddLeaf(absence, CauseForm.Setting, interval == TimeSpan.Zero
            ? "ReconnectInterval is 0: nodes never try to reconnect to a dead member"
            : $"each node tries to reconnect to one dead member at most every {CommandText.Span(interval)} "
                + "(ReconnectInterval), chosen at random"));
    }
}
