using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Views.Stage;

namespace GossipLab.Screens.Pages;

/// <summary>A part of a page. js/site/blocks.mjs draws each kind.</summary>
[JsonConverter(typeof(BlockWriter))]
public abstract record PageBlock
{
    /// <summary>The key of the block's view in js/site/blocks.mjs: "text" for a <see cref="TextBlock"/>.</summary>
    public string Kind => JsonNamingPolicy.CamelCase.ConvertName(GetType().Name[..^"Block".Length]);

    /// <summary>The test id; null for none. A block with an id keeps its element while others come and go.</summary>
    public string? Id { get; init; }

    /// <summary>Classes of the style sheets, separated by spaces; null for none.</summary>
    public string? Style { get; init; }
}

/// <summary>Blocks in one element.</summary>
public sealed record GroupBlock(IReadOnlyList<PageBlock> Blocks) : PageBlock
{
    /// <summary>The name of the group for screen readers; null for none.</summary>
    public string? Label { get; init; }

    /// <summary>The words on which the reader unfolds the group; null if it is always shown.</summary>
    public string? Summary { get; init; }
}

/// <summary>A paragraph or a heading.</summary>
public sealed record TextBlock(IReadOnlyList<TextPiece> Pieces) : PageBlock
{
    /// <summary>Creates a paragraph of plain words.</summary>
    public TextBlock(string text)
        : this([new TextPiece(text)])
    {
    }

    /// <summary>The level of a heading, from 1; 0 for a paragraph.</summary>
    public int Level { get; init; }

    /// <summary>Whether a screen reader tells of changes.</summary>
    public bool IsStatus { get; init; }

    /// <summary>Whether it gets the focus when the <see cref="SitePage.Place"/> changes.</summary>
    public bool TakesFocus { get; init; }
}

/// <summary>Words with the classes of their color, or with the address of their link.</summary>
public sealed record TextPiece(string Text, string? Style = null, string? Address = null);

/// <summary>A button and the request that it sends.</summary>
public sealed record ButtonBlock(string Label, SiteRequest Request) : PageBlock
{
    /// <summary>The name for screen readers; null if the label is enough.</summary>
    public string? Description { get; init; }

    /// <summary>Whether it is chosen; null if it is no switch.</summary>
    public bool? IsPressed { get; init; }

    /// <summary>Whether it cannot be pressed now.</summary>
    public bool IsDisabled { get; init; }

    /// <summary>Whether each click of a quick series counts.</summary>
    public bool Repeats { get; init; }
}

/// <summary>A link.</summary>
/// <param name="Label">The words.</param>
/// <param name="Address">A path as in the dashboard, or an absolute address.</param>
public sealed record LinkBlock(string Label, string Address) : PageBlock
{
    /// <summary>The name for screen readers; null if the label is enough.</summary>
    public string? Description { get; init; }

    /// <summary>Whether the running engine can show the page, so that the browser need not load it.</summary>
    public bool StaysInPage { get; init; }

    /// <summary>Whether it opens in another tab.</summary>
    public bool OpensTab { get; init; }

    /// <summary>Whether it leads to the step that is shown.</summary>
    public bool IsCurrent { get; init; }

    /// <summary>The step that it leads to, which is marked once it is answered; null for none.</summary>
    public CourseStep? Step { get; init; }
}

/// <summary>A list to choose from.</summary>
/// <param name="Label">The name of the list.</param>
/// <param name="Options">The entries.</param>
/// <param name="Chosen">The index of the chosen entry.</param>
public sealed record ChoiceBlock(string Label, IReadOnlyList<ChoiceOption> Options, int Chosen) : PageBlock;

/// <summary>An entry of a list, which sends a request or leads to another screen.</summary>
public sealed record ChoiceOption(string Label, SiteRequest? Request, string? Address = null);

/// <summary>An address of the site that the reader can copy.</summary>
/// <param name="Label">The name of the field.</param>
/// <param name="Address">The path.</param>
public sealed record CopyBlock(string Label, string Address) : PageBlock
{
    /// <summary>The title of a frame with that address, whose HTML is copied; null to copy the address.</summary>
    public string? FrameTitle { get; init; }
}

/// <summary>A field for a link of any GossipLab, whose query then opens on the page with this path.</summary>
public sealed record PasteBlock(string Label, string Path) : PageBlock;

/// <summary>A table. The first row and the first column are headings.</summary>
public sealed record TableBlock(IReadOnlyList<IReadOnlyList<string>> Rows) : PageBlock;

/// <summary>A bar that is filled to a share from 0 to 1. A text beside it says the same.</summary>
public sealed record MeterBlock(double Share) : PageBlock;

/// <summary>A stage with its caption and legend.</summary>
/// <param name="Source">The id of the lab whose frames it draws.</param>
/// <param name="Label">Its name for screen readers.</param>
/// <param name="Sentence">The caption.</param>
/// <param name="Summary">The state of the cluster in one line.</param>
public sealed record StageBlock(string Source, string Label, PlainSentence Sentence, string Summary) : PageBlock
{
    /// <summary>The symbols that the stage could draw now.</summary>
    public IReadOnlyList<LegendSymbol> Legend { get; init; } = [];

    /// <summary>The nodes in words, for the keyboard and screen readers; empty above 64 nodes.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The index of the marked node, or null.</summary>
    public int? Selected { get; init; }

    /// <summary>Number of places if nodes will be added; otherwise 0.</summary>
    public int Places { get; init; }

    /// <summary>Whether the nodes stand in one row, as in a race.</summary>
    public bool IsRow { get; init; }

    /// <summary>Whether a click on the cell of a key makes it the subject. Otherwise it selects the node.</summary>
    public bool ChoosesKeys { get; init; }

    /// <summary>Whether the link asks for no animations.</summary>
    public bool IsStill { get; init; }

    /// <summary>The state of the lab.</summary>
    public LabStatus Status { get; init; }

    /// <summary>The virtual time that is shown.</summary>
    public double TimeMs { get; init; }

    /// <summary>The trace hash of the run so far.</summary>
    public string TraceHash { get; init; } = "";
}

/// <summary>An entry of a legend.</summary>
/// <param name="Name">The class of its symbol.</param>
/// <param name="Text">Its meaning.</param>
/// <param name="Marks">It is shown while the stage reports one of these marks.</param>
/// <param name="Points">The corners of a symbol that is a polygon; null if the style sheet draws it.</param>
/// <param name="IsHollow">Whether the polygon has only an outline.</param>
public sealed record LegendSymbol(string Name, string Text, IReadOnlyList<string> Marks, string? Points, bool IsHollow)
{
    /// <summary>Returns the symbol of an entry.</summary>
    public static LegendSymbol Of(LegendEntry entry) => new(
        entry.Mark, entry.Text, [.. entry.Marks], entry.Shape is null ? null : entry.Points,
        entry.Shape?.IsHollow is true);
}

/// <summary>A legend of its own, which shows all its symbols.</summary>
public sealed record LegendBlock(IReadOnlyList<LegendSymbol> Symbols) : PageBlock;

/// <summary>The places of nodes that have not started yet.</summary>
public sealed record PlacesBlock(int Count, string Text) : PageBlock;

/// <summary>The play button and a slider over the time.</summary>
/// <param name="IsPlaying">Whether time runs.</param>
/// <param name="Share">The position of the moment that is shown, 0 to 1.</param>
/// <param name="Clock">That moment in words.</param>
/// <param name="Spoken">The same for screen readers.</param>
/// <param name="Moments">The named moments, those in the background first.</param>
public sealed record TimeBlock(
    bool IsPlaying, double Share, string Clock, string Spoken, IReadOnlyList<TimeMark> Moments) : PageBlock
{
    /// <summary>Whether time advances by steps only.</summary>
    public bool IsManual { get; init; }
}

/// <summary>A named moment on the slider.</summary>
/// <param name="Label">Its name.</param>
/// <param name="Ms">Its virtual time.</param>
/// <param name="Share">Its position, 0 to 1.</param>
/// <param name="Style">The classes of its point.</param>
public sealed record TimeMark(string Label, double Ms, double Share, string Style)
{
    /// <summary>The width of a stretch that begins at the position, 0 to 1; null for a point.</summary>
    public double? Width { get; init; }

    /// <summary>The narrowest class of sliders with room for the name, 0 to 4; null for none.</summary>
    public int? Fits { get; init; }
}

/// <summary>The pseudocode of a rule, with the indexes of the lines that ran and the class of their color.</summary>
public sealed record RuleBlock(IReadOnlyList<string> Lines, IReadOnlyList<int> Running, string Color) : PageBlock;

/// <summary>The form for the answer to a question, and the node that is selected on the stage.</summary>
public sealed record QuestionBlock(ClassQuestion Question, int? Selected) : PageBlock;

/// <summary>The curves of a question.</summary>
public sealed record CurveBlock(LessonCurvePlot Plot) : PageBlock;

/// <summary>What each node believes about each other node.</summary>
public sealed record BeliefsBlock(int Nodes, string Text, IReadOnlyList<BeliefDrawing> Drawings) : PageBlock;

/// <summary>The chance of a false death over the length of a pause, with a slider for that length.</summary>
/// <param name="Lines">The curves of the chosen detectors.</param>
/// <param name="Place">The position of the slider: the index of a length, or the next one for a kill.</param>
/// <param name="Label">The name of the slider.</param>
/// <param name="Fault">Its position in words.</param>
public sealed record PauseBlock(IReadOnlyList<PauseLine> Lines, int Place, string Label, string Fault) : PageBlock;

/// <summary>The curve of one detector.</summary>
/// <param name="Key">The key of the detector.</param>
/// <param name="Simulated">A point for each length of the pause.</param>
/// <param name="Real">The points that were measured on the real program.</param>
public sealed record PauseLine(string Key, IReadOnlyList<PausePoint> Simulated, IReadOnlyList<PausePoint> Real);

/// <summary>The length of a pause, and the share of runs with a false death, 0 to 1.</summary>
public sealed record PausePoint(double Seconds, double Share);
