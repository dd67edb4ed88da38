using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Queue of Serf's messages that the node passes on. Each is sent a limited number of times, the oldest first: members
/// ignore an event that arrives after 512 newer ones. Joins, leaves and queries come before events.
/// </summary>
internal sealed class SerfQueue
{
    /// <summary>Maximum number of messages; the oldest is dropped first.</summary>
    public const int MaxMessages = 4096;

    // The length of a part and its kind.
    private const int PartBytes = 3;

    private readonly List<Entry> _urgent = [];
    private readonly List<Entry> _events = [];

    /// <summary>Number of messages in the queue.</summary>
    public int Count => _urgent.Count + _events.Count;

    /// <summary>Number of events in the queue.</summary>
    public int EventCount => _events.Count;

    /// <summary>Called with each message that is not passed on.</summary>
    public Action<DropReason, string>? Dropped { get; set; }

    /// <summary>Adds a message and returns it as it is sent. One that fits into no packet is not queued.</summary>
    /// <param name="message">The message.</param>
    /// <param name="isFirst">Whether it comes before all others.</param>
    public UserMessage Add(SerfMessage message, bool isFirst = false)
    {
        var added = new UserMessage(SerfCodec.Write(message));
        if (added.Payload.Length + PartBytes > MessageSize.MaxPacketBytes)
        {
            Dropped?.Invoke(DropReason.SerfMessageRefused, $"{added.Payload.Length} bytes are too many to pass on");
            return added;
        }

        if (Count == MaxMessages)
        {
            (_events.Count > _urgent.Count ? _events : _urgent).RemoveAt(0);
            Dropped?.Invoke(DropReason.GossipQueueFull, $"{MaxMessages} messages wait to be passed on");
        }

        var entries = message is SerfUserEvent ? _events : _urgent;
        entries.Insert(isFirst ? 0 : entries.Count, new Entry(added));
        return added;
    }

    /// <summary>Returns whether a message was not sent often enough yet.</summary>
    public bool Contains(UserMessage message) =>
        _urgent.Concat(_events).Any(queued => ReferenceEquals(queued.Message, message));

    public void Clear()
    {
        _urgent.Clear();
        _events.Clear();
    }

    /// <summary>Returns the messages for one packet.</summary>
    /// <param name="maxBytes">Maximum size of all messages together.</param>
    /// <param name="maxSent">Number of times that each message is sent.</param>
    public List<MemberlistMessage> Take(int maxBytes, int maxSent)
    {
        var taken = new List<MemberlistMessage>();
        foreach (var next in _urgent.Concat(_events))
        {
            maxBytes -= next.Message.Payload.Length + PartBytes;
            if (maxBytes < 0)
            {
                break;
            }

            next.Sent++;
            taken.Add(next.Message);
        }

        _urgent.RemoveAll(entry => entry.Sent >= maxSent);
        _events.RemoveAll(entry => entry.Sent >= maxSent);
        return taken;
    }

    private sealed class Entry(UserMessage message)
    {
        public UserMessage Message => message;

        public int Sent { get; set; }
    }
}
