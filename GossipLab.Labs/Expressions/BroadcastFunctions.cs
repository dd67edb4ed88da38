using GossipLab.Analysis.Runs;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using static System.FormattableString;
using static GossipLab.Labs.Expressions.FunctionTable;

namespace GossipLab.Labs.Expressions;

/// <summary>The functions for runs with a broadcast. Messages are numbered from 1.</summary>
internal static class BroadcastFunctions
{
    private static readonly FunctionParameter OneMessage = Whole("message", 0, BroadcastCensus.MaxReceipts);

    public static IReadOnlyList<ExpressionFunction> All { get; } =
    [
        Count("broadcasts", "Number of messages that were published. They are numbered from 1.",
            run => CensusOf(run).Messages.Count),
        new("reached", [OneMessage], ExpressionType.Number,
            "Number of running nodes that have got a message, its author included; 0 until it is published.",
            (run, given) => new ExpressionValue(Reached(run, (int)given[0].Number))),
        Count("waiting", "Number of running nodes that have heard of the last message, and lack it.", CountWaiting),
        OfMessages("copies", "Copies that have arrived for each delivery", result => result.Copies),
        OfMessages("mean_hop", "Mean number of links that a first copy has passed", result => result.MeanHop),
        OfMessages("last_hop", "Most links that a first copy has passed, on average", result => result.LastHop),
        OfMessages("delivery_time", "Median seconds from the publication to the latest delivery so far",
            result => result.Time.TotalSeconds),
        OfMessages("delivered", "Share of the running nodes that have got a message", result => result.Delivered),
        OfMessages("requests", "Number of times that a node has asked for a message, on average",
            result => result.Requests),
        OfReceipt("hop_of", "Number of links that the first copy of a message has passed to a node.",
            (_, receipt) => receipt.Hop),
        OfReceipt("delay_of", "Seconds from the publication of a message until a node got it.",
            (message, receipt) => (receipt.At - message.At).TotalSeconds),
    ];

    private static ExpressionFunction OfMessages(string name, string meaning, Func<BroadcastResult, double> read) =>
        new(name, [OneMessage with { Name = "first" }, OneMessage with { Name = "last" }], ExpressionType.Number,
            $"{meaning}, for the messages from the first number to the last.",
            (run, given) => new ExpressionValue(read(ResultOf(run, (int)given[0].Number, (int)given[1].Number))));

    private static ExpressionFunction OfReceipt(
        string name, string meaning, Func<BroadcastMessage, Receipt, double> read) => new(
        name, [OneNode, OneMessage], ExpressionType.Number, meaning, (run, given) =>
        {
            var node = run.Node(given[0]);
            var number = (int)given[1].Number;
            return Find(run, number) is { } spread && spread.ReceiptOf(node) is { } receipt
                ? new ExpressionValue(read(spread.Message, receipt))
                : throw new ExpressionException(Invariant($"{node} has not got message {number}"));
        });

    private static BroadcastCensus CensusOf(RunObservations run) =>
        run.Cluster.Broadcasts ?? throw new ExpressionException("the run has no broadcast");

    private static BroadcastSpread? Find(RunObservations run, int number) =>
        CensusOf(run).Messages.ElementAtOrDefault(number - 1);

    private static int Reached(RunObservations run, int number)
    {
        run.CountEntries(run.Cluster.NodeCount);
        return Find(run, number) is { } spread ? CensusOf(run).CountReached(spread) : 0;
    }

    private static double CountWaiting(RunObservations run)
    {
        var last = CensusOf(run).Last;
        run.CountEntries(run.Cluster.NodeCount);
        return Enumerable.Range(0, run.Cluster.NodeCount).Select(node => new NodeId(node)).Count(node =>
            last?.WaitOf(node) is not null && last.ReceiptOf(node) is null && run.Cluster.Condition(node).IsUp);
    }

    private static BroadcastResult ResultOf(RunObservations run, int first, int last)
    {
        var census = CensusOf(run);
        var start = Math.Max(1, first) - 1;
        var end = Math.Clamp(last, start, Math.Max(start, census.Messages.Count));
        run.CountEntries((end - start) * census.NodeCount);
        return BroadcastResult.Of(census, start..end)
            ?? throw new ExpressionException(Invariant($"no message from {first} to {last} has reached a node yet"));
    }
}
