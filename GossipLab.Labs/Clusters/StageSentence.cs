using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Clusters;

/// <summary>The mark on the stage whose color a word has.</summary>
public enum Tone
{
    /// <summary>No mark.</summary>
    Plain,

    /// <summary>The newest value.</summary>
    Value,

    /// <summary>The second value of the newest generation.</summary>
    SecondValue,

    /// <summary>All further values of the newest generation.</summary>
    ThirdValue,

    /// <summary>A member that is believed alive.</summary>
    Alive,

    /// <summary>A suspected member.</summary>
    Suspect,

    /// <summary>A member that is believed dead. That it was really killed has no color, like its disc.</summary>
    Dead,
}

/// <summary>Words in one color.</summary>
public sealed record ColoredText(string Text, Tone Tone);

/// <summary>A point of the run that the timeline names.</summary>
/// <param name="At">The time.</param>
/// <param name="Label">One to four words, for example <c>kill n3</c>.</param>
/// <param name="Tone">The color of its mark.</param>
/// <param name="IsMinor">Whether its label gives way to others, as that of a round does.</param>
public sealed record Moment(Instant At, string Label, Tone Tone, bool IsMinor = false)
{
    /// <summary>What happens to the network at this point. Default nothing.</summary>
    public NetworkChange Network { get; init; }

    /// <summary>The end, if this is a stretch with events that are too many to be named; null for a point.</summary>
    public Instant? Until { get; init; }

    /// <summary>Returns a stretch with events that are not named one by one, so that it does not look calm.</summary>
    public static Moment Stretch(Instant from, Instant until) => new(from, "more events", Tone.Plain) { Until = until };
}

/// <summary>What a command does to the links between the nodes.</summary>
public enum NetworkChange
{
    /// <summary>It neither cuts nor heals them.</summary>
    None,

    /// <summary>It cuts a link, or begins a partition.</summary>
    Cut,

    /// <summary>It ends a cut.</summary>
    Heal,
}

/// <summary>The rule that a node ran last for the subject of the stage.</summary>
/// <param name="Node">The node.</param>
/// <param name="Name">The dotted name of the rule.</param>
/// <param name="Code">The pseudocode.</param>
/// <param name="Tone">The color of the running lines.</param>
public sealed record RunningRule(NodeId Node, string Name, Pseudocode Code, Tone Tone);

/// <summary>What the narrator says.</summary>
/// <param name="Lead">The statement, in the colors of the marks that it is about.</param>
/// <param name="Detail">The explanation that follows; may be empty.</param>
public sealed record StageSentence(IReadOnlyList<ColoredText> Lead, string Detail)
{
    /// <summary>Creates a sentence whose statement has one color.</summary>
    public StageSentence(string lead, Tone tone, string detail = "")
        : this([new ColoredText(lead, tone)], detail)
    {
    }

    /// <summary>No sentence.</summary>
    public static StageSentence None { get; } = new([], "");

    /// <summary>The node that the sentence is about; null if it is about the cluster.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The time of a single event that it describes; null if it describes a state.</summary>
    public Instant? At { get; init; }

    /// <summary>Whether the statement is a sentence without its explanation, unlike one before a comma.</summary>
    public bool HasWholeLead => Lead is [.., { Text: [.., '.'] }];

    /// <summary>The complete text.</summary>
    public string Text => string.Join(' ', Lead.Select(phrase => phrase.Text).Append(Detail)).TrimEnd();

    /// <summary>Returns the sentence with the names that a cluster gives its members.</summary>
    public StageSentence With(MemberNames names) => names.Full.Count == 0 ? this : this with
    {
        Lead = [.. Lead.Select(phrase => phrase with { Text = names.In(phrase.Text) })],
        Detail = names.In(Detail),
    };
}

/// <summary>The words of a <see cref="StageSentence"/>, for pages that get them as JSON.</summary>
/// <param name="Lead">The statement, in the colors of the marks that it is about.</param>
/// <param name="Detail">The explanation that follows; may be empty.</param>
public sealed record PlainSentence(IReadOnlyList<ColoredText> Lead, string Detail)
{
    /// <summary>Returns the words of a sentence.</summary>
    public static PlainSentence Of(StageSentence sentence) => new(sentence.Lead, sentence.Detail);
}
