using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.UserNodes;

/// <summary>One input of a user node and all that it did until it waited again. Immutable.</summary>
public sealed class UserNodeTurn
{
    /// <summary>Creates a turn. A line that is no message ends the output and becomes its error.</summary>
    /// <param name="previous">The turn before in the same process; null for the first.</param>
    /// <param name="input">What the node was given.</param>
    /// <param name="output">What the node wrote.</param>
    public UserNodeTurn(UserNodeTurn? previous, TurnInput input, TurnOutput output)
    {
        Previous = previous;
        First = previous?.First ?? this;
        Number = previous is null ? 0 : previous.Number + 1;
        Input = input;
        Log = output.Log;
        Error = output.Error;
        Unsent = output.Unsent;
        var lines = new List<NodeLine>(output.Lines.Count);
        foreach (var text in output.Lines)
        {
            if (NodeLine.Read(text) is not { } line)
            {
                Error = new UserCodeError("Standard output is only for messages: one JSON object per line, with src, "
                    + $"dest and body. {Describe(text)}");
                break;
            }

            lines.Add(line);
        }

        State = output.Log.Select(LogMarks.FindState).LastOrDefault(text => text is not null) ?? previous?.State ?? "";

        // A node may end itself after such a line, so the assertion comes before any other error.
        if (output.Log.Select(LogMarks.FindBroken).FirstOrDefault(text => text is not null) is { } broken)
        {
            Error = new UserCodeError(broken.Length == 0 ? "(no text)" : broken) { IsAssertion = true };
        }

        Output = lines;
        Wake = Error is null ? output.Wake : Instant.Max;
    }

    /// <summary>The turn before in the same process; null for the first.</summary>
    public UserNodeTurn? Previous { get; }

    /// <summary>The turn that started the process.</summary>
    public UserNodeTurn First { get; }

    /// <summary>Number of earlier turns of the process.</summary>
    public int Number { get; }

    /// <summary>What the node was given.</summary>
    public TurnInput Input { get; }

    /// <summary>The messages that the node wrote, in order.</summary>
    public IReadOnlyList<NodeLine> Output { get; }

    /// <summary>The lines that the node wrote to standard error.</summary>
    public IReadOnlyList<string> Log { get; }

    /// <summary>The last state that the process has shown; empty for none. See <see cref="LogMarks"/>.</summary>
    public string State { get; }

    /// <summary>Time of the node's next timer; <see cref="Instant.Max"/> if it has none.</summary>
    public Instant Wake { get; }

    /// <summary>Why the node ended in this turn; null if it continues.</summary>
    public UserCodeError? Error { get; }

    /// <inheritdoc cref="TurnOutput.Unsent"/>
    public string? Unsent { get; }

    /// <summary>Returns how another turn differs from this one, in words; null if it did the same.</summary>
    /// <param name="again">The corresponding turn of a second run.</param>
    public string? FindDifference(UserNodeTurn again)
    {
        for (var place = 0; place < Math.Max(Output.Count, again.Output.Count); place++)
        {
            var first = Output.ElementAtOrDefault(place);
            var second = again.Output.ElementAtOrDefault(place);
            if (first != second)
            {
                return $"At {Input.At}, {Input.Node} wrote {Quote(first)} in one run and {Quote(second)} in the other.";
            }
        }

        return Input == again.Input && Wake == again.Wake && Error is null == again.Error is null ? null
            : $"At {Input.At}, {Input.Node} set another timer or ended in only one of two runs.";
    }

    private static string Describe(string wrong)
    {
        var quote = $"The line was: {NodeLine.Shorten(wrong)}";
        return wrong.Trim() switch
        {
            "" => "The node wrote an empty line, which Maelstrom refuses too. End a message with one line break.",
            var text when text.Contains("}{", StringComparison.Ordinal) =>
                $"A line break is missing between two objects: end each message with \\n. {quote}",
            ['{', .., '}'] =>
                $"It must be valid JSON of at most 64 levels, and all other fields belong into the body. {quote}",
            _ => $"Write your log to standard error. {quote}",
        };
    }

    private static string Quote(NodeLine? line) => line is null ? "nothing" : NodeLine.Shorten(line.ToString());
}

/// <summary>What a user node is given in one turn.</summary>
/// <param name="Node">The node that runs the code.</param>
/// <param name="At">The simulated time.</param>
/// <param name="Line">The line on its standard input; null at its start and for a timer.</param>
/// <param name="Seed">The seed of its random numbers; used only by the first turn.</param>
/// <param name="ClockSkew">How far the clock of the process is ahead of the run; used only by the first turn.</param>
public readonly record struct TurnInput(
    NodeId Node, Instant At, NodeLine? Line, uint Seed = 0, TimeSpan ClockSkew = default);

/// <summary>What a user node did in one turn, as it was written.</summary>
/// <param name="Lines">The lines of standard output.</param>
/// <param name="Log">The lines of standard error.</param>
/// <param name="Wake">Time of its next timer; <see cref="Instant.Max"/> if it has none.</param>
/// <param name="Error">Why it ended; null if it continues.</param>
public sealed record TurnOutput(
    IReadOnlyList<string> Lines, IReadOnlyList<string> Log, Instant Wake, UserCodeError? Error = null)
{
    /// <summary>Why some output of the node has not been sent so far, and what to do, as sentences; or null.</summary>
    public string? Unsent { get; init; }

    /// <summary>Creates the output of a turn that ends the node.</summary>
    /// <param name="message">The reason, as sentences.</param>
    public static TurnOutput Failed(string message) => new([], [], Instant.Max, new UserCodeError(message));
}

/// <summary>Why a user node ended or was stopped.</summary>
/// <param name="Message">The reason, as sentences for its author.</param>
/// <param name="Line">The line of its source, from 1; null if it is unknown.</param>
public sealed record UserCodeError(string Message, int? Line = null)
{
    /// <summary>Whether the node addressed a service in a run without services.</summary>
    public bool NeedsServices { get; init; }

    /// <summary>Whether the node took too long to start.</summary>
    public bool IsTimeout { get; init; }

    /// <summary>Whether the node has reported a broken assertion. The message is then its own text.</summary>
    public bool IsAssertion { get; init; }

    /// <summary>Returns the line and the reason.</summary>
    public override string ToString() => Line switch
    {
        _ when IsAssertion => $"Broken assertion: {Message}",
        { } line => FormattableString.Invariant($"Line {line}: {Message}"),
        null => Message,
    };
}
