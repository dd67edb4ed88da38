using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Describes commands as events.</summary>
internal static class CommandSentences
{
    /// <summary>Returns the sentence of a command, and its label on the timeline.</summary>
    /// <param name="command">The command.</param>
    /// <param name="node">The node that it is about, also one that it adds.</param>
    /// <param name="isFirstStart">Whether the node has never run.</param>
    public static (StageSentence Sentence, string Label) Of(ClusterCommand command, NodeId node, bool isFirstStart) =>
        command switch
        {
            KillNode => (new($"{node} is killed.", Tone.Dead, "Nobody is told about a crash."), $"kill {node}"),
            AddNode or RestartNode when isFirstStart => (new($"{node} starts.", Tone.Alive), $"start {node}"),
            RestartNode restart => (
                new($"{node} restarts with {(restart.KeepDisk ? "its" : "an empty")} disk.", Tone.Alive),
                $"restart {node}"),
            PauseNode => (new($"{node} is paused.", Tone.Plain, "To the others this looks like a crash."),
                $"pause {node}"),
            ResumeNode => Plain($"{node} resumes.", $"{node} resumes"),
            LeaveNode => (new($"{node} leaves.", Tone.Plain, "It tells the others before it stops."), $"{node} leaves"),
            SlowNode { Delay.Ticks: 0 } => Plain($"{node} is fast again.", $"{node} fast"),
            SlowNode slow => (
                new($"{node} becomes slow:", Tone.Plain, $"it needs {CommandText.Span(slow.Delay)} for each message."),
                $"{node} slow"),
            SetNodeLoss loss => Plain($"{node} now loses {loss.Loss} of its messages.", $"{node} lossy"),
            _ => OfNetwork(command),
        };

    private static (StageSentence, string) OfNetwork(ClusterCommand command) => command switch
    {
        CreatePartition { Side: [var alone] } => (
            new($"A partition cuts off {alone}.", Tone.Plain, "No message crosses it."), "partition"),
        CreatePartition { Side: [var one, var other] } => (
            new($"A partition cuts off {one} and {other}.", Tone.Plain, "They reach only each other."), "partition"),
        CreatePartition partition => (
            new($"A partition cuts off {Quantity.Of(partition.Side.Count, "node")}.", Tone.Plain,
                "No message crosses it."), "partition"),
        RemovePartition => Plain("The partition ends.", "heal"),
        HealNetwork => (new("The network is healed.", Tone.Plain, "Lost messages stay lost."), "heal"),
        CutLink { BothWays: true } cut => Plain($"The link between {cut.From} and {cut.To} is cut.", "cut link"),
        CutLink cut => Plain($"The link from {cut.From} to {cut.To} is cut.", "cut link"),
        SetNetwork { Loss: { } loss, Latency: null } => Plain($"The network now loses {loss} of all packets.", "loss"),
        DropMessage message => Plain(Invariant($"Message {message.Message} is dropped."), "drop"),
        HoldMessage message => Plain(Invariant($"Message {message.Message} is held back."), "hold"),
        DeliverMessage message => Plain(Invariant($"Message {message.Message} is delivered now."), "deliver"),
        DuplicateMessage message => Plain(Invariant($"Message {message.Message} is duplicated."), "duplicate"),
        _ => (new("The network changes:", Tone.Plain, $"{CommandText.Of(command)}."), "network"),
    };

    private static (StageSentence, string) Plain(string text, string label) => (new(text, Tone.Plain), label);
}
