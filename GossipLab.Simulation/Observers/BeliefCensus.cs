using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine.Tables;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Observers;

/// <summary>
/// Counts what running nodes believe of each other: how many nodes suspect a member, believe it dead or forgot it, and
/// how often a running member was falsely suspected or believed dead. The lab, sweeps, the search for settings, lessons
/// and the command line all use these counts.
/// </summary>
/// <param name="isRunning">Returns whether a member really runs.</param>
public sealed class BeliefCensus(Func<NodeId, bool> isRunning) : IRewindable
{
    // Holds only the pairs whose observer does not believe the subject alive.
    private MemberColumns<Belief> _beliefs = new();
    private readonly List<Tally> _bySubject = [];
    private readonly Dictionary<int, Instant> _startedAt = [];

    /// <inheritdoc/>
    public bool UsesEventNumbers => false;

    /// <summary>Number of pairs of a running observer and a member it suspects.</summary>
    public int Suspicions { get; private set; }

    /// <summary>Number of pairs of a running observer and a member it believes dead.</summary>
    public int Deaths { get; private set; }

    /// <summary>
    /// Number of false suspicions of running members. One lasts from the first node that suspects the member until no
    /// node does.
    /// </summary>
    public long FalseSuspicions { get; private set; }

    /// <summary>
    /// Number of false deaths of running members. One lasts from the first node that believes the member dead until no
    /// node does.
    /// </summary>
    public long FalseDeaths { get; private set; }

    /// <summary>Number of times a node refuted a suspicion or a death of its own.</summary>
    public long Refutations { get; private set; }

    /// <summary>Returns the number of running nodes that suspect a member.</summary>
    /// <param name="subject">The member.</param>
    public int Suspecting(NodeId subject) =>
        subject.Index < _bySubject.Count ? _bySubject[subject.Index].Suspecting : 0;

    /// <summary>Returns the number of running nodes that believe a member dead.</summary>
    /// <param name="subject">The member.</param>
    public int BelievingDead(NodeId subject) =>
        subject.Index < _bySubject.Count ? _bySubject[subject.Index].BelievingDead : 0;

    /// <summary>Returns the running node that has believed a member dead for longest; null if none does.</summary>
    /// <param name="subject">The member.</param>
    /// <param name="nodeCount">Number of nodes in the cluster.</param>
    public NodeId? FindFirstBelievingDead(NodeId subject, int nodeCount) => BelievingDead(subject) == 0 ? null : (
        from observer in Enumerable.Range(0, nodeCount)
        let belief = BeliefOf(observer, subject.Index)
        where belief.State == MemberState.Dead && isRunning(new NodeId(observer))
        orderby belief.Since
        select (NodeId?)new NodeId(observer)).FirstOrDefault();

    /// <summary>
    /// Returns the number of running nodes that forgot a member: they believed it dead or left for so long that they
    /// dropped it from their tables. They neither probe it nor gossip to it.
    /// </summary>
    /// <param name="subject">The member.</param>
    public int Forgetting(NodeId subject) =>
        subject.Index < _bySubject.Count ? _bySubject[subject.Index].Forgetting : 0;

    /// <summary>
    /// Returns the time since when a node has believed a member dead or left, or has forgotten it after that. Null
    /// while the node believes the member alive or suspects it.
    /// </summary>
    public Instant? MissingSince(NodeId observer, NodeId subject) =>
        BeliefOf(observer.Index, subject.Index) is { IsMissing: true } belief ? belief.Since : null;

    /// <summary>Returns the time of a node's last restart; zero for a node that was never restarted.</summary>
    public Instant StartedAt(NodeId node) => _startedAt.GetValueOrDefault(node.Index, Instant.Zero);

    /// <summary>Counts the members that other nodes suspect, believe dead or forgot.</summary>
    public BeliefSummary Summarize()
    {
        var suspected = 0;
        var dead = 0;
        var forgotten = 0;
        var mostBelieved = NodeId.None;
        for (var index = 0; index < _bySubject.Count; index++)
        {
            if (_bySubject[index].Suspecting > 0)
            {
                suspected++;
            }

            if (_bySubject[index].BelievingDead > 0)
            {
                dead++;
            }

            if (_bySubject[index].Forgetting > 0 && isRunning(new NodeId(index)))
            {
                forgotten++;
            }

            if (_bySubject[index].BelievingDead > (mostBelieved.IsValid ? BelievingDead(mostBelieved) : 0))
            {
                mostBelieved = new NodeId(index);
            }
        }

        return new BeliefSummary(
            suspected, dead, mostBelieved, mostBelieved.IsValid ? BelievingDead(mostBelieved) : 0, forgotten);
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Rule == Rule.SelfRefuted)
        {
            Refutations++;
        }

        if (what.Kind != NodeEventKind.BeliefChanged || what.Subject == stamp.Node)
        {
            return;
        }

        MemberState? state = what.Rule == Rule.MemberReaped ? null : what.State;
        if (Change((stamp.Node.Index, what.Subject.Index), state, stamp.At) && isRunning(what.Subject))
        {
            if (state == MemberState.Suspect && Suspecting(what.Subject) == 1)
            {
                FalseSuspicions++;
            }

            if (state == MemberState.Dead && BelievingDead(what.Subject) == 1)
            {
                FalseDeaths++;
            }
        }
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        if (command is RestartNode && isRunning(stamp.Node))
        {
            return; // It has no effect, so the node keeps its beliefs.
        }

        if (command is RestartNode)
        {
            _startedAt[stamp.Node.Index] = stamp.At;
        }

        if (command is KillNode or RestartNode)
        {
            var observer = stamp.Node.Index;
            var subject = _beliefs.NextMember(observer, -1);
            while (subject >= 0)
            {
                Change((observer, subject), MemberState.Alive, stamp.At);
                subject = _beliefs.NextMember(observer, subject);
            }
        }
    }

    /// <inheritdoc/>
    public ObserverState Save()
    {
        var beliefs = new StateSerializer();
        _beliefs.SyncState(beliefs, Belief.Sync);
        return new State(
            beliefs, [.. _bySubject], [.. _startedAt], (Suspicions, Deaths),
            (FalseSuspicions, FalseDeaths, Refutations));
    }

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        var saved = (State)state;
        _beliefs = new();
        _beliefs.SyncState(saved.Beliefs.CreateReader(), Belief.Sync);
        _bySubject.Clear();
        _bySubject.AddRange(saved.BySubject);
        _startedAt.Clear();
        foreach (var (node, at) in saved.StartedAt)
        {
            _startedAt.Add(node, at);
        }

        (Suspicions, Deaths) = saved.Now;
        (FalseSuspicions, FalseDeaths, Refutations) = saved.Totals;
    }

    private bool Change((int Observer, int Subject) pair, MemberState? state, Instant at)
    {
        while (_bySubject.Count <= pair.Subject)
        {
            _bySubject.Add(default);
        }

        var before = BeliefOf(pair.Observer, pair.Subject);
        if (before.State == state)
        {
            return false;
        }

        if (state == MemberState.Alive)
        {
            _beliefs.Remove(pair.Observer, pair.Subject);
        }
        else if (before.State == MemberState.Alive)
        {
            _beliefs.MakeRoomFor(pair.Observer);
            _beliefs.Add(pair.Observer, pair.Subject, new Belief(state, at));
        }
        else
        {
            _beliefs.Find(pair.Observer, pair.Subject) = new Belief(state, before.IsMissing ? before.Since : at);
        }

        var old = Tally.Of(before.State);
        var now = Tally.Of(state);
        _bySubject[pair.Subject] = _bySubject[pair.Subject].With(old, now);
        Suspicions += now.Suspecting - old.Suspecting;
        Deaths += now.BelievingDead - old.BelievingDead;
        return true;
    }

    private Belief BeliefOf(int observer, int subject)
    {
        ref var belief = ref _beliefs.Find(observer, subject);
        return Unsafe.IsNullRef(ref belief) ? new Belief(MemberState.Alive, Instant.Zero) : belief;
    }

    // A null state means that the observer forgot the member.
    private readonly record struct Belief(MemberState? State, Instant Since)
    {
        public bool IsMissing => State is not (MemberState.Alive or MemberState.Suspect);

        public static Belief Sync(StateSerializer state, Belief belief) => new(
            state.Sync((int?)belief.State ?? -1) is >= 0 and var known ? (MemberState)known : null,
            state.Sync(belief.Since));
    }

    private readonly record struct Tally(int Suspecting, int BelievingDead, int Forgetting)
    {
        public static Tally Of(MemberState? state) => new(
            state == MemberState.Suspect ? 1 : 0, state == MemberState.Dead ? 1 : 0, state is null ? 1 : 0);

        public Tally With(Tally old, Tally now) => new(
            Suspecting - old.Suspecting + now.Suspecting, BelievingDead - old.BelievingDead + now.BelievingDead,
            Forgetting - old.Forgetting + now.Forgetting);
    }

    private sealed record State(
        StateSerializer Beliefs, Tally[] BySubject,
        KeyValuePair<int, Instant>[] StartedAt, (int Suspicions, int Deaths) Now,
        (long FalseSuspicions, long FalseDeaths, long Refutations) Totals)
        : ObserverState(96 + Beliefs.Bytes + 12L * BySubject.Length + 16L * StartedAt.Length);
}

/// <summary>Number of members that running nodes suspect, believe dead or forgot.</summary>
/// <param name="Suspected">Number of members that at least one running node suspects.</param>
/// <param name="BelievedDead">Number of members that at least one running node believes dead.</param>
/// <param name="MostBelievedDead">
/// The member that the most nodes believe dead; <see cref="NodeId.None"/> if no member is believed dead.
/// </param>
/// <param name="Observers">Number of running nodes that believe that member dead.</param>
/// <param name="Forgotten">Number of running members that at least one running node forgot.</param>
public readonly record struct BeliefSummary(
    int Suspected, int BelievedDead, NodeId MostBelievedDead, int Observers, int Forgotten);
