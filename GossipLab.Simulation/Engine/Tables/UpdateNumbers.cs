using System.Numerics;
using System.Runtime.CompilerServices;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// Assigns numbers to the facts that updates state, so that one bit tells whether a node has already received a fact. A
/// fact that was not sent for a long time may get another number; it is then processed once more.
/// </summary>
internal sealed class UpdateNumbers
{
    /// <summary>Returned for a fact without a number: it is processed each time.</summary>
    public const int None = -1;

    /// <summary>
    /// Returned for the fact that a member is alive if most nodes believe it. It needs no number, because the
    /// receiver's own belief tells whether it is known. Joining nodes send it for all members, so numbers would soon
    /// run out.
    /// </summary>
    public const int Alive = -2;

    // Number of places for each remembered fact. With fewer, facts would often take each other's place.
    private const int PlacesPerFact = 4;
    private const ulong Spread = 0x9E3779B97F4A7C15;

    // Allocated with the first fact, because a cluster without changes sends none.
    private Fact[] _facts = [];
    private int _last;

    // For each member, the latest number of a fact about it.
    private int[] _lastAbout = [];

    /// <summary>Which facts each node has received.</summary>
    public ReceivedUpdates Received { get; } = new();

    /// <summary>The baseline that most nodes share.</summary>
    public Baseline Common { get; set; } = Baseline.Empty;

    /// <summary>Called before a node forgets facts that it received.</summary>
    public Action? Forgetting { get; set; }

    /// <summary>The latest number that was assigned.</summary>
    public int Latest => _last;

    /// <summary>Returns whether a number still stands for its fact.</summary>
    public bool IsRecent(int number) => (uint)(_last - number) < Received.MinRemembered;

    /// <summary>Returns the number of the fact that an update states. Assigns a new one if the fact has none.</summary>
    /// <param name="update">The update that states the fact.</param>
    public int NumberOf(in MemberUpdate update)
    {
        // For a node that knows of a death, it does not matter which node reported it. For suspicions, each accuser
        // counts.
        var from = update.State == MemberState.Suspect ? update.From.Index : 0;
        if (!update.Subject.IsValid || (update.State == MemberState.Alive && !IsPlain(update)))
        {
            return None;
        }

        if (update.State == MemberState.Alive && IsCommon(update))
        {
            return Alive;
        }

        if (_facts.Length < PlacesPerFact * Received.MinRemembered)
        {
            _facts = new Fact[BitOperations.RoundUpToPowerOf2((uint)(PlacesPerFact * Received.MinRemembered))];
        }

        var about = (ulong)(uint)update.Subject.Index << 32 | update.Incarnation.Number;
        var claim = (ulong)(uint)from << 8 | (byte)update.State;
        ref var fact = ref _facts[(int)((about ^ claim * Spread) * Spread >> 32) & (_facts.Length - 1)];
        if (fact.About != about || fact.Claim != claim || !IsRecent(fact.Number))
        {
            fact.About = about;
            fact.Claim = claim;
            fact.Number = ++_last;
            Received.Begin(_last);
            NoteLatestAbout(update.Subject.Index);
        }

        return fact.Number;
    }

    /// <summary>
    /// Makes facts about a member count again for a node, because the node's belief no longer follows from the facts it
    /// received.
    /// </summary>
    /// <param name="node">
    /// The node. It forgets all facts that it received, unless no recent fact is about the member.
    /// </param>
    /// <param name="subject">The member whose record changed.</param>
    public void Forget(int node, int subject)
    {
        if (subject < _lastAbout.Length && _lastAbout[subject] > 0 && IsRecent(_lastAbout[subject]))
        {
            Forgetting?.Invoke();
            Received.Forget(node);
        }
    }

    /// <summary>Starts the life of a node, which has not received any facts.</summary>
    /// <param name="node">The node that starts.</param>
    public void Begin(int node)
    {
        Received.MakeRoomFor(node);
        Received.Forget(node);
    }

    /// <summary>Forgets all facts, for another run.</summary>
    public void Reset()
    {
        _last = 0;
        Common = Baseline.Empty;
        Array.Clear(_facts);
        Array.Clear(_lastAbout);
        Received.Reset();
    }

    private void NoteLatestAbout(int subject)
    {
        if (subject >= _lastAbout.Length)
        {
            Array.Resize(ref _lastAbout, Math.Max(subject + 1, 2 * _lastAbout.Length));
        }

        _lastAbout[subject] = _last;
    }

    private bool IsCommon(in MemberUpdate alive) =>
        Common[alive.Subject.Index] is { Mark: MemberBelief.AliveMark } belief
        && belief.Incarnation >= alive.Incarnation;

    private static bool IsPlain(in MemberUpdate alive) => alive.Meta.Bytes == 0
        && alive.Address == NodeAddress.Of(alive.Subject) && alive.Versions == ProtocolVersions.Current;

    private struct Fact
    {
        public ulong About;
        public ulong Claim;
        public int Number;
    }
}
