using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>Phase of a probe.</summary>
public enum ProbePhase : byte
{
    /// <summary>No probe is running.</summary>
    Idle,

    /// <summary>The member was pinged directly.</summary>
    Direct,

    /// <summary>Helpers were asked to ping the member.</summary>
    Indirect,
}

/// <summary>The current probe of a node. A node runs one probe at a time.</summary>
internal struct Probe
{
    private IndirectPart? _indirect;
    private uint _host;
    private ushort _port;
    private LocalHealth _health;

    public ProbePhase Phase { get; private set; }

    public readonly bool IsRunning => Phase != ProbePhase.Idle;

    /// <summary>The member that is probed.</summary>
    public NodeId Subject { get; private set; }

    /// <summary>Incarnation of the subject when the probe started. An accusation refers to it.</summary>
    public Incarnation Incarnation { get; private set; }

    /// <summary>The address that was pinged.</summary>
    public readonly NodeAddress Address => new(_host, _port);

    /// <summary>Whether the protocol version of the subject has pings over a stream.</summary>
    public bool CanUseStream { get; private set; }

    /// <summary>Local health of the node when the probe started.</summary>
    public readonly LocalHealth Health => _health;

    public uint Sequence { get; private set; }

    public Instant Began { get; private set; }

    /// <summary>Whether the subject answered over a stream.</summary>
    public bool HasStreamAnswer { get; set; }

    public readonly ReadOnlySpan<NodeId> Helpers => Indirect is { } part ? part.Helpers[..part.Count] : default;

    public readonly int NacksWanted => int.PopCount(Indirect?.NacksWanted ?? 0);

    public readonly int NacksHeard => int.PopCount(Indirect?.Nacked ?? 0);

    private readonly IndirectPart? Indirect => Phase == ProbePhase.Indirect ? _indirect : null;

    public void Begin(in Member subject, uint sequence, Instant now, LocalHealth health)
    {
        Phase = ProbePhase.Direct;
        Subject = subject.Id;
        Incarnation = subject.Incarnation;
        _host = subject.Address.Host;
        _port = subject.Address.Port;
        CanUseStream = subject.Versions.AnswersStreamPing;
        Sequence = sequence;
        Began = now;
        _health = health;
        HasStreamAnswer = false;
    }

    public void StartIndirect()
    {
        Phase = ProbePhase.Indirect;
        _indirect ??= new IndirectPart();
        _indirect.Count = 0;
        _indirect.Nacked = 0;
        _indirect.NacksWanted = 0;
    }

    public readonly void AddHelper(NodeId helper, bool wantsNack)
    {
        var part = _indirect!; // StartIndirect has created it.
        if (wantsNack)
        {
            part.NacksWanted |= 1 << part.Count;
        }

        part.Helpers[part.Count++] = helper;
    }

    /// <summary>Records the nack of a helper.</summary>
    /// <returns>Whether a nack was requested from this helper and had not arrived before.</returns>
    public readonly bool AddNack(NodeId from)
    {
        var bit = Helpers.IndexOf(from) is >= 0 and var helper ? 1 << helper : 0;
        if (Indirect is not { } part || (part.NacksWanted & ~part.Nacked & bit) == 0)
        {
            return false;
        }

        part.Nacked |= bit;
        return true;
    }

    /// <summary>Writes the state to a serializer, or reads it from one. A finished probe has no state.</summary>
    public void SyncState(StateSerializer state)
    {
        if (state.Sync(IsRunning))
        {
            this = state.SyncValue(this, static probe => probe with { _indirect = probe.Indirect?.Copy() });
        }
        else
        {
            End();
        }
    }

    public void End() => Phase = ProbePhase.Idle;

    private sealed class IndirectPart
    {
        public HelperArray Helpers;
        public int Count;

        // One bit for each helper.
        public int Nacked;
        public int NacksWanted;

        public IndirectPart Copy() => (IndirectPart)MemberwiseClone();
    }

    [InlineArray(MembershipSettings.MaxPeers)]
    private struct HelperArray
    {
        private NodeId _helper;
    }
}
