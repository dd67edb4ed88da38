using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Observers;

/// <summary>
/// Computes the hash of a run: 64 bits over every command, message and node event in order. Equal hashes mean equal
/// runs. Timers without effect are left out, so the hash does not depend on the engine's optimizations.
/// </summary>
public sealed class TraceHash : IRewindable, IMessageObserver
{
    private ulong _hash = 0x60551B1AB;

    /// <summary>The hash of everything observed so far.</summary>
    public ulong Value => _hash;

    /// <summary>The hash as 16 hexadecimal digits.</summary>
    public override string ToString() => _hash.ToString("x16", CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        Mix(1, stamp.At.Microseconds, stamp.Node.Index);
        Mix(TextOf(command));
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        Mix(2, stamp.At.Microseconds, flight.From.Index);
        Mix((int)message.Kind, flight.DueAt.Microseconds, flight.To.Index);
        Mix((int)message.Sequence, message.Value.Value, (int)message.Value.Generation.Number);
        Mix(message.Updates.Count, message.Subject.Index, message.Flag ? 1 : 0);
        if (message.Body?.Hash is { } content)
        {
            Mix(message.Body.Bytes, (long)content, 0);
        }
        else
        {
            Mix(message.Body?.Text);
        }

        foreach (ref readonly var update in message.Updates.Items)
        {
            Mix((int)update.State, (long)update.Subject.Index << 32 | update.Incarnation.Number, update.From.Index);
        }
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
        Mix(3, stamp.At.Microseconds, (int)flight.Id);

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        Mix(4, stamp.At.Microseconds, (int)flight.Id);
        Mix((int)reason, lostAt.Microseconds, 0);
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        Mix(5, stamp.At.Microseconds, stamp.Node.Index);
        Mix((int)what.Rule, what.Number, what.Subject.Index);
        Mix((int)what.State, what.Value, what.From.Index);
    }

    /// <inheritdoc/>
    public ObserverState Save() => new State(_hash);

    /// <inheritdoc/>
    public void Restore(ObserverState state) => _hash = ((State)state).Hash;

    // Commands whose description has changed since still use their first description here, so that hashes of earlier
    // runs stay valid.
    private static string TextOf(ClusterCommand command) => command switch
    {
        CreatePartition partition => $"wall {partition.Name} around {CommandText.Names(partition.Side)}",
        RemovePartition partition => $"remove wall {partition.Name}",
        _ => CommandText.Of(command),
    };

    private void Mix(ReadOnlySpan<char> text)
    {
        foreach (var letter in text)
        {
            _hash = KeyedRandom.Mix(_hash ^ letter);
        }
    }

    private void Mix(int first, long second, int third)
    {
        _hash = KeyedRandom.Mix(_hash ^ (ulong)second);
        _hash = KeyedRandom.Mix(_hash + ((ulong)(uint)first << 32 | (uint)third));
    }

    private sealed record State(ulong Hash) : ObserverState(Bytes: 32);
}
