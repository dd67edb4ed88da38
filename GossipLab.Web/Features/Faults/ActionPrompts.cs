using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Faults;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Faults;

/// <summary>Creates the prompts of the actions and reads their answers.</summary>
internal static class ActionPrompts
{
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>Returns the prompt for a value.</summary>
    /// <param name="node">The node at which the value is set.</param>
    /// <param name="proposed">The initial text of the field.</param>
    public static ActionPrompt Value(NodeId node, long proposed) => new()
    {
        Title = $"{FaultText.SetValueTitle} {node}",
        Label = FaultText.Value,
        Initial = proposed.ToString(Invariant),
        ErrorOf = text => ReadValue(text) is null ? FaultText.NotAWholeNumber : null,
    };

    /// <summary>Returns the prompt for the duration of a pause.</summary>
    public static ActionPrompt Pause(NodeId node) => Span(
        $"{FaultText.PauseTitle} {node}", FaultText.Duration, TimeSpan.FromMilliseconds(1),
        CommandValidator.MaxDuration) with
    {
        Initial = "5000",
        CommonAnswers = [("1 s", "1000"), ("5 s", "5000"), ("10 s", "10000"), ("30 s", "30000")],
    };

    /// <summary>Returns the prompt for the delay that a node adds to each message.</summary>
    public static ActionPrompt Slow(NodeId node) => Span(
        $"{FaultText.SlowTitle} {node}", FaultText.Delay, TimeSpan.Zero,
            CommandValidator.MaxDelayPerMessage) with
    {
        Initial = "400",
        CommonAnswers = [(FaultText.NormalAgain, "0"), ("50 ms", "50"), ("400 ms", "400"), ("1 s", "1000")],
    };

    /// <summary>Returns the prompt for the message loss of a node.</summary>
    public static ActionPrompt Loss(NodeId node) => new()
    {
        Title = $"{FaultText.LossTitle} {node}",
        Label = FaultText.Loss,
        Unit = FaultText.Percent,
        Initial = "30",
        CommonAnswers = [(FaultText.NormalAgain, "0"), ("10 %", "10"), ("30 %", "30"), ("90 %", "90")],
        ErrorOf = text => ReadLoss(text) is null
            ? FaultText.NotInRange("0", "100", FaultText.Percent) : null,
    };

    /// <summary>Returns the prompt for the other end of a link.</summary>
    public static ActionPrompt Link(NodeId node, int nodes) => new()
    {
        Title = $"{FaultText.CutTitle} {node}",
        Label = FaultText.OtherNode,
        Initial = node.Index + 1 < nodes ? $"n{node.Index + 1}" : "n0",
        ErrorOf = text => NodeNames.TryRead(text, out var other) && other.Index < nodes && other != node
            ? null : FaultText.NotAnotherNode(node, nodes),
    };

    /// <summary>Reads a value; returns null if the text is invalid.</summary>
    public static long? ReadValue(string text) =>
        long.TryParse(text, NumberStyles.Integer, Invariant, out var value) ? value : null;

    /// <summary>Reads a duration in milliseconds; returns null if the text is invalid.</summary>
    public static TimeSpan? ReadSpan(string text) =>
        TypedNumber.TryRead(text, out var milliseconds) && Math.Abs(milliseconds) < 1e12m
            ? TimeSpan.FromMilliseconds((double)milliseconds) : null;

    /// <summary>Reads a loss in percent; returns null if the text is invalid or out of range.</summary>
    public static Ratio? ReadLoss(string text) =>
        TypedNumber.TryRead(text, out var percent) && percent is >= 0 and <= 100
            ? Ratio.FromDecimal(percent / 100) : null;

    private static ActionPrompt Span(string title, string label, TimeSpan least, TimeSpan most) => new()
    {
        Title = title,
        Label = label,
        Unit = FaultText.Milliseconds,
        Initial = "",
        ErrorOf = text => ReadSpan(text) is { } span && span >= least && span <= most
            ? null
            : FaultText.NotInRange(Text(least), Text(most), FaultText.Milliseconds),
    };

    private static string Text(TimeSpan span) => span.TotalMilliseconds.ToString("#,0.###", Invariant);
}

/// <summary>The prompt for the input of an action.</summary>
public sealed record ActionPrompt
{
    /// <summary>The title, with the name of the node.</summary>
    public required string Title { get; init; }

    /// <summary>The label of the field.</summary>
    public required string Label { get; init; }

    /// <summary>The unit of the field, or an empty string.</summary>
    public string Unit { get; init; } = "";

    /// <summary>The initial text of the field.</summary>
    public required string Initial { get; init; }

    /// <summary>Common answers, offered as buttons.</summary>
    public IReadOnlyList<(string Text, string Answer)> CommonAnswers { get; init; } = [];

    /// <summary>Returns the error of an answer, or null if it is valid.</summary>
    public required Func<string, string?> ErrorOf { get; init; }
}
