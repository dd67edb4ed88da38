using System.Runtime.CompilerServices;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>A node as the stage draws it: the fields of a node in a frame except its index, and its label.</summary>
public readonly record struct NodeMark(
    byte Fill, byte Ring, byte Badges, byte RingAux, long Value, uint Generation,
    uint Incarnation)
{
    internal const byte Stale = 4, Hot = 8, Quiet = 16, Tie = 32, NoValue = 64, ShutDown = 128;
    internal const byte Answers = 128; // Only for a node that runs, so it shares the bit of ShutDown.
    internal const byte Alive = 1, Suspect = 2, Dead = 3, Left = 4, Unknown = 6;
    internal const byte Down = 1, Paused = 2, Slow = 4, Observer = 8, Lossy = 16, HasLeft = 32, Cue = 64;
    internal const byte NotStarted = 128;

    /// <summary>What the node believes about the subject of the stage, as a ring; 0 for nothing.</summary>
    public byte Belief { get; init; }

    /// <summary>The index plus 1 of the node that sent it its value; 0 for none.</summary>
    public byte InformedBy { get; init; }

    /// <summary>The round in which it learned its value; 0 if that is unknown.</summary>
    public byte Round { get; init; }

    /// <summary>The index plus 1 of the node that sent it its <see cref="Belief"/>; 0 for none.</summary>
    public byte ToldBy { get; init; }

    /// <summary>Returns the mark of a node.</summary>
    /// <param name="run">The run.</param>
    /// <param name="id">The node.</param>
    /// <param name="lens">The node whose view is shown; null for the actual state.</param>
    /// <param name="cue">The index of a node to highlight.</param>
    [MethodImpl(MethodImplOptions.NoInlining)] // Within its caller, the JIT has no budget left to inline its parts.
    public static NodeMark Of(LabRun run, NodeId id, NodeId? lens, int? cue)
    {
        var cluster = run.Cluster;
        var node = cluster.Node(id);
        var condition = cluster.Condition(id);
        var (ring, aux) = lens is { } observer ? RingOf(run, id, observer) : RingOfMost(run, id);
        var value = node.Store.Current;

        // Other protocols count their starts too, but refute nothing with that number.
        var incarnation = node.Swim is null ? 0 : node.Detector?.Incarnation.Number ?? 0;
        return new NodeMark(
            FillOf(run, node, condition), ring, BadgesOf(run, id, condition, lens, cue), aux, value.Value,
            (uint)Math.Clamp(value.Generation.Number, 0, uint.MaxValue),
            incarnation).WithSubject(id, run.Narrator, run.Narration, lens);
    }

    /// <summary>Returns the mark with what the node knows about the subject, and from whom.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)] // Once per node and frame; a call copies the mark twice.
    internal NodeMark WithSubject(NodeId id, Narrator narrator, IClusterFacts facts, NodeId? lens)
    {
        var subject = narrator.Subject.Member;

        // An old arrow to the member that is the subject would look like a part of its failure.
        if (subject == id && !narrator.Trees.IsValueRecent(id))
        {
            return this;
        }

        var (sender, round) = narrator.Trees.OfValue(id);
        if (subject is not { } member || member == id || lens is not null || !facts.DetectsFailures)
        {
            return this with { InformedBy = sender, Round = round };
        }

        return this with
        {
            Belief = facts.BeliefOf(id, member) is { } belief and not ObservedBelief.Unknown
                ? RingOf(belief) : (byte)0,
            ToldBy = narrator.Trees.OfBelief(id, member),
        };
    }

    /// <summary>Returns the state in which an observer lists a member; null if it does not list the member.</summary>
    public static MemberState? Believed(LabRun run, NodeId observer, NodeId subject) =>
        MemberBeliefs.StateOf(run.Cluster.Node(observer), subject);

    /// <summary>Returns the ring for the belief of a selected observer.</summary>
    internal static byte RingOf(ObservedBelief belief) => belief switch
    {
        ObservedBelief.Alive => Alive,
        ObservedBelief.Suspect => Suspect,
        ObservedBelief.Dead => Dead,
        ObservedBelief.Left => Left,
        _ => Unknown,
    };

    /// <summary>
    /// Returns the ring without a selected observer: the most frequent problem that other nodes see and the number of
    /// these nodes; null if they see none.
    /// </summary>
    internal static (byte Ring, byte Aux)? RingOfMost(int suspecting, int dead)
    {
        if (suspecting == 0 && dead == 0)
        {
            return null;
        }

        return dead >= suspecting
            ? (Dead, (byte)Math.Min(dead, byte.MaxValue))
            : (Suspect, (byte)Math.Min(suspecting, byte.MaxValue));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static byte FillOf(LabRun run, GossipNode node, in NodeCondition condition)
    {
        var census = run.Cluster.Census;
        var slot = condition.IsUp ? census.SlotOf(node.Store) : 0;
        if (slot == 0)
        {
            var outdated = node.Store.IsWritten ? Stale : (byte)0;
            return condition.HasShutDown ? (byte)(outdated | ShutDown) : outdated;
        }

        var fill = (byte)slot;
        if (run.IsPushMode)
        {
            fill |= node.IsSpreading ? Hot : Quiet;
        }

        return census.Values.Count > 1 ? (byte)(fill | Tie) : fill;
    }

    private static byte BadgesOf(LabRun run, NodeId id, in NodeCondition condition, NodeId? lens, int? cue)
    {
        var badges = 0;

        // A node that is leaving still runs, holds its value, and counts in the caption.
        if (!condition.IsUp)
        {
            badges |= condition.HasLeft ? HasLeft : Down;
        }

        if (condition.IsPaused)
        {
            badges |= Paused;
        }

        if (condition.ProcessingDelay > TimeSpan.Zero)
        {
            badges |= Slow;
        }

        if (lens == id)
        {
            badges |= Observer;
        }

        if (run.Cluster.Network.NodeLoss.ContainsKey(id.Index))
        {
            badges |= Lossy;
        }

        if (cue == id.Index)
        {
            badges |= Cue;
        }

        return (byte)badges;
    }

    private static (byte Ring, byte Aux) RingOf(LabRun run, NodeId subject, NodeId observer) =>
        run.Cluster.Node(observer).Detector is null
            ? ((byte)0, (byte)0) : (RingOf(ObservedBeliefs.Of(Believed(run, observer, subject))), (byte)0);

    /// <summary>Returns the ring that sums up what all running nodes believe of a member.</summary>
    internal static (byte Ring, byte Aux) RingOfMost(LabRun run, NodeId subject)
    {
        var condition = run.Cluster.Condition(subject);
        var suspecting = run.Beliefs.Suspecting(subject);
        var dead = run.Beliefs.BelievingDead(subject);

        // Without those that have removed a dead member, its ring would shrink as if it had recovered.
        var removed = dead > 0 && !condition.HasLeft ? run.Beliefs.Forgetting(subject) : 0;
        if (RingOfMost(suspecting, dead + removed) is { } ring)
        {
            return ring;
        }

        if (condition.HasLeft)
        {
            return (Left, (byte)0);
        }

        return condition.IsUp && run.Beliefs.Forgetting(subject) is > 0 and var forgetting
            ? (Unknown, (byte)Math.Min(forgetting, byte.MaxValue))
            : ((byte)0, (byte)0);
    }
}
