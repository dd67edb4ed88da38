using System.Threading;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Counters of a host since its start. Only the loop of the host writes them. Any thread may read them and may see a
/// slightly outdated number.
/// </summary>
public sealed class HostCounters
{
    private readonly long[] _refused = new long[Enum.GetValues<WireError>().Length];
    private readonly long[] _sent = new long[MessageKinds.Count];
    private readonly int[] _members = new int[(int)MemberState.Left + 1];
    private readonly long[] _received = new long[MessageKinds.Count];

    private long _overflows;

    /// <summary>Number of inputs that were dropped because the queue was full.</summary>
    public long Overflows => Interlocked.Read(ref _overflows);

    /// <summary>Size of all sent messages in bytes, without the overhead of the transport.</summary>
    public long BytesSent { get; internal set; }

    /// <summary>Size of all accepted messages in bytes.</summary>
    public long BytesReceived { get; internal set; }

    /// <summary>Number of successful writes by clients.</summary>
    public long Sets { get; internal set; }

    /// <summary>
    /// Number of offered values that were not accepted immediately because their generation is far ahead.
    /// </summary>
    public long FarAhead { get; internal set; }

    /// <summary>Number of membership updates that were refused because of an implausibly high incarnation.</summary>
    public long RefusedIncarnations { get; internal set; }

    /// <summary>Number of messages that were not sent because the address of the receiver is unknown.</summary>
    public long Unaddressed { get; internal set; }

    /// <summary>Number of failed attempts to save the state to disk.</summary>
    public long StoreFailures { get; internal set; }

    /// <summary>Returns the number of sent messages of a kind.</summary>
    /// <param name="kind">The kind.</param>
    public long SentOf(MessageKind kind) => Volatile.Read(ref _sent[(int)kind]);

    /// <summary>Returns the number of accepted messages of a kind.</summary>
    /// <param name="kind">The kind.</param>
    public long ReceivedOf(MessageKind kind) => Volatile.Read(ref _received[(int)kind]);

    /// <summary>Returns the number of messages that were refused for a reason.</summary>
    /// <param name="error">The reason.</param>
    public long RefusedFor(WireError error) => Volatile.Read(ref _refused[(int)error]);

    /// <summary>
    /// Returns the number of members, the node itself included, that the node believes to be in a state.
    /// </summary>
    /// <param name="state">The state.</param>
    public int MembersIn(MemberState state) => Volatile.Read(ref _members[(int)state]);

    internal void NoteMembers(MemberState state, int count) => _members[(int)state] = count;

    internal void CountSent(MessageKind kind, int bytes)
    {
        _sent[(int)kind]++;
        BytesSent += bytes;
    }

    internal void CountReceived(MessageKind kind, int bytes)
    {
        _received[(int)kind]++;
        BytesReceived += bytes;
    }

    internal void CountRefused(WireError error) => _refused[(int)error]++;

    internal void CountOverflow() => Interlocked.Increment(ref _overflows);
}
