using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>What a batch of a <see cref="NodeHost"/> has produced. It is held until the state is saved.</summary>
internal sealed class PendingOutput
{
    public List<NodeEvent> Events { get; } = [];

    public List<(NodeId To, Message Message)> Messages { get; } = [];

    /// <summary>Each action gives a waiting caller its answer.</summary>
    public List<Action> Answers { get; } = [];

    /// <summary>Removes the messages and events about a value that was undone.</summary>
    public void RemoveValueChanges()
    {
        Messages.RemoveAll(sent => sent.Message.IsAboutValue);
        Events.RemoveAll(what => what.Kind == NodeEventKind.ValueChanged);
    }
}
