using System.Globalization;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Nodes;

/// <summary>Describes the membership state of a node.</summary>
internal static class MembershipText
{
    /// <summary>
    /// Returns facts about the node itself and its next actions; only its incarnation if it is not running.
    /// </summary>
    public static IReadOnlyList<(string Name, string Text)> Facts(
        MembershipView view, Instant now, bool isUp, bool isSwim)
    {
        var facts = new List<(string, string)>
        {
            (InspectorText.OwnIncarnation, view.Incarnation.ToString()),
        };
        if (!isUp)
        {
            return facts;
        }

        if (!isSwim)
        {
            return [.. facts, (InspectorText.NextRound, In(view.NextProbe, now))];
        }

        facts.Add((InspectorText.Health, InspectorText.HealthOf(view.Health, view.WorstHealth)));
        facts.Add((InspectorText.Probe, ProbeOf(view, now)));

        // A node with bad health waits for several intervals, and never has two probes at once.
        facts.Add((InspectorText.NextProbe, view.Probe is null ? In(view.NextProbe, now) : InspectorText.AfterProbe));
        Add(facts, InspectorText.NextGossip, view.NextGossip, now);
        Add(facts, InspectorText.NextSync, view.NextSync, now);
        if (view.Failed > 0)
        {
            Add(facts, InspectorText.NextReconnect, view.NextReconnect, now);
        }

        return facts;
    }

    /// <summary>Returns an update as text, for example <c>n3 suspect, inc. 2, by n7</c>.</summary>
    public static string Of(in MemberUpdate update)
    {
        var state = BeliefText.Of(ObservedBeliefs.Of(update.State));
        var said = update.From == update.Subject ? "" : $", {InspectorText.ByNode(update.From.ToString())}";
        return string.Create(
            CultureInfo.InvariantCulture, $"{update.Subject} {state}, inc. {update.Incarnation.Number}{said}");
    }

    /// <summary>Returns the remaining time and the confirmations of a suspicion.</summary>
    public static string Of(SuspicionView suspicion, Instant now) =>
        InspectorText.SuspicionLeft(Left(suspicion.Deadline, now), suspicion.Confirmations, suspicion.Wanted);

    private static string ProbeOf(MembershipView view, Instant now) => view.Probe switch
    {
        null => InspectorText.NoProbe,
        { Phase: ProbePhase.Indirect } probe => InspectorText.ProbingThrough(
            probe.Subject.ToString(), string.Join(", ", probe.Helpers), Left(probe.Deadline, now)),
        { } probe => InspectorText.Probing(probe.Subject.ToString(), Left(probe.Timeout, now)),
    };

    private static void Add(List<(string Name, string Text)> facts, string name, Instant? moment, Instant now)
    {
        if (moment is { } at)
        {
            facts.Add((name, In(at, now)));
        }
    }

    private static string In(Instant moment, Instant now) =>
        moment == Instant.Max ? InspectorText.Never : $"in {Left(moment, now)}";

    private static string Left(Instant moment, Instant now) =>
        TimeText.Of(moment > now ? moment - now : TimeSpan.Zero);
}
