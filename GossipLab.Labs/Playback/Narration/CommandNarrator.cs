using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells the commands that write no data. Kills, starts or restarts at once share a sentence.</summary>
internal sealed class CommandNarrator(IClusterFacts facts)
{
    // No remark replaces that of a join that changes nothing, or that of a restart or a heal in a broadcast.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(3);

    private (ProcessChange Kind, int Remark, int Count) _repeated;

    private enum ProcessChange
    {
        None,
        Kill,
        Start,
        Restart,
    }

    public CommandNarrator Copy() => (CommandNarrator)MemberwiseClone();

    /// <summary>Says a command about a node or the network.</summary>
    public void Say(Instant at, ClusterCommand command, NodeId node, RemarkLog log)
    {
        var isFirstStart = command is AddNode || (node.IsValid && facts.ProcessOf(node) == ProcessState.NotStarted);
        var (sentence, label, condition) = CommandSentences.Of(command, node, isFirstStart, facts.Storage);
        if (facts.Broadcast is { } broadcast && command is KillNode or PauseNode)
        {
            sentence = sentence with { Detail = command is KillNode ? DetailOfCrash(broadcast.Shown, node) : "" };
        }
        else if (facts.Broadcast is not null && command is RestartNode && !isFirstStart)
        {
            sentence = new StageSentence($"{node} restarts.", Tone.Alive, "Its messages were only in memory.");
        }
        else if ((DetailOfFigure(command, node) ?? DetailOfConnections(command)) is { } detail)
        {
            sentence = sentence with { Detail = detail };
        }

        var change = ChangeOf(command, isFirstStart);
        if (change != ProcessChange.None && _repeated.Kind == change
            && log.Last is { } last && last.Number == _repeated.Remark && log.HasJustSaid(last.Topic, at))
        {
            var shared = (change, facts.Broadcast) switch
            {
                (ProcessChange.Restart, not null) => "Their messages were only in memory.",
                (ProcessChange.Restart, null) => "",
                (_, null) when DetailOfFigure(command, node) is not null => "",
                _ => sentence.Detail,
            };
            SayTogether(at, change, sentence with { Detail = shared }, log);
            return;
        }

        // User code may tell nobody, and without a failure detector nobody is told.
        if (command is LeaveNode && facts is not { HasGenerations: true, DetectsFailures: true })
        {
            sentence = sentence with { Detail = "Its process ends in a few seconds." };
        }

        var isRepairInBroadcast = facts.Broadcast is not null && command is HealNetwork or RemovePartition;
        if (command is JoinNode || isRepairInBroadcast || IsRestartInBroadcast(change))
        {
            condition = condition.And(later => later.Now - at <= MaxAge);
        }

        sentence = node.IsValid ? sentence with { Node = node } : sentence with { At = at };
        log.Add(new Remark(at, RemarkRank.Command, sentence, condition) { Topic = node.ToString() });
        log.Mark(new Moment(at, label, sentence.Lead[0].Tone) { Network = CommandSentences.ChangeOf(command) });
        _repeated = (change, log.LastNotable, 1);
    }

    /// <summary>Says a request to a user node. The clients of a failure detector ask all the time.</summary>
    public void OnRequest(Instant at, SendRequest request, RemarkLog log)
    {
        if (!facts.DetectsFailures)
        {
            var body = NodeLine.ShortenRequest(request.Body);
            var sentence = new StageSentence($"A client asks {request.Node}:", Tone.Plain, body);
            var rank = request.IsFinal ? RemarkRank.Routine : RemarkRank.Notable;
            log.Add(new Remark(at, rank, sentence, RemarkCondition.ProcessStays(facts, request.Node)));
        }
        else if (facts.LastRequest == new TimedCommand(at, request))
        {
            StageSentence sentence = new("The clients stop asking.", Tone.Plain, "The badges keep the last replies.");
            log.Add(new Remark(at, RemarkRank.Command, sentence, RemarkCondition.Until(later => later is SendRequest)));
        }
    }

    private static ProcessChange ChangeOf(ClusterCommand command, bool isFirstStart) => command switch
    {
        KillNode => ProcessChange.Kill,
        AddNode or RestartNode when isFirstStart => ProcessChange.Start,
        RestartNode => ProcessChange.Restart,
        _ => ProcessChange.None,
    };

    private bool IsRestartInBroadcast(ProcessChange change) =>
        change == ProcessChange.Restart && facts.Broadcast is not null;

    private void SayTogether(Instant at, ProcessChange change, StageSentence ofOne, RemarkLog log)
    {
        _repeated.Count++;
        var count = Quantity.Of(_repeated.Count, "node");
        var (verb, action) = change switch
        {
            ProcessChange.Kill => ("are killed", "kill"),
            ProcessChange.Start => ("start", "start"),
            _ => ("restart", "restart"),
        };
        var undone = RemarkCondition.Until(
            later => change == ProcessChange.Kill ? later is RestartNode : later is KillNode);
        if (IsRestartInBroadcast(change))
        {
            undone = undone.And(later => later.Now - at <= MaxAge);
        }

        log.Amend(new StageSentence($"{count} {verb}.", ofOne.Lead[0].Tone, ofOne.Detail), undone, $"{action} {count}");
    }

    private string DetailOfCrash(ShownBroadcast shown, NodeId node) =>
        shown.Links.Of(node).Any(link => shown.Links.IsRunning(link.Peer) && facts.AreSeparated(node, link.Peer))
            ? "Behind a partition, a crash is noticed late." : "A crash closes connections.";

    private string? DetailOfConnections(ClusterCommand command) => command switch
    {
        HealNetwork when facts.HasConnections => "Connections that are still open go on.",
        SetNodeLoss { Loss.IsZero: false } or SetNetwork { Loss.IsZero: false, Latency: null }
            when facts.HasConnections => "A connection repeats a lost packet after 200 ms.",
        _ => null,
    };

    // With partial views, peers may notice a crash at once, and need not notice a pause.
    private string? DetailOfFigure(ClusterCommand command, NodeId node) => command switch
    {
        KillNode when facts.Aggregate?.StateOf(node) is { Held: var held } && held != default =>
            "The share that it held is lost.",
        RestartNode when facts.Aggregate is not null => "Its share was only in memory.",
        KillNode when facts.CountListing(node) is { } count =>
            $"{Quantity.Of(count, "node had it in its view", "nodes had it in their views")}.",
        PauseNode when facts.CountListing(node) is not null => "",
        _ => null,
    };
}
