using System.Runtime.CompilerServices;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// The updates of a packet as numbers in the cluster's update store: an eighth of the memory to write and read.
/// </summary>
/// <param name="updates">The store that the numbers refer to.</param>
internal sealed class PacketUpdates(SharedUpdateStore updates) : MemberRecords
{
    /// <summary>Maximum number of updates; no packet that can be sent has more.</summary>
    public const int Max = 48;

    /// <summary>Number of cache lines that a usual packet takes.</summary>
    public const int Lines = 3;

    // Number of messages that carry these updates.
    private int _messages;
    private int _count;
    private int _bytes;
    private UpdateSet _facts;
    private Numbers _numbers;

    /// <summary>The facts that the updates state.</summary>
    public ref readonly UpdateSet Facts => ref _facts;

    public override bool IsFullState => false;

    public override int Count => _count;

    public override int Bytes => _bytes;

    public override ReadOnlySpan<MemberUpdate> Items => Write();

    /// <summary>Returns the number of the update at an index.</summary>
    public int this[int place] => _numbers[place];

    /// <summary>Uses the packet for further messages if it holds exactly the given updates.</summary>
    public bool TryShare(ReadOnlySpan<RumorOrder.Entry> told, int messages)
    {
        var isEqual = told.Length == _count;
        for (var place = 0; isEqual && place < told.Length; place++)
        {
            isEqual = _numbers[place] == told[place].Updates;
        }

        if (isEqual)
        {
            _messages += messages;
        }

        return isEqual;
    }

    /// <summary>Replaces the content of a packet that no message carries any more.</summary>
    public void Take(ReadOnlySpan<RumorOrder.Entry> told, int messages)
    {
        _messages = messages;
        _count = told.Length;
        _bytes = 0;
        _facts = new UpdateSet(updates.UpdateNumbers.Latest);
        for (var place = 0; place < told.Length; place++)
        {
            _numbers[place] = told[place].Updates;
            if (_facts.IsComplete)
            {
                _facts.Add(updates.FactOf(told[place].Updates));
            }

            _bytes += told[place].Bytes + MessageSize.CompoundPartBytes;
        }
    }

    internal override MemberUpdates Copy() => new(Write(), _count);

    internal override void Recycle()
    {
        if (--_messages == 0)
        {
            updates.Return(this);
        }
    }

    private MemberUpdate[] Write()
    {
        var items = new MemberUpdate[_count];
        for (var place = 0; place < items.Length; place++)
        {
            items[place] = updates[_numbers[place]];
        }

        return items;
    }

    [InlineArray(Max)]
    private struct Numbers
    {
        private int _number;
    }
}
