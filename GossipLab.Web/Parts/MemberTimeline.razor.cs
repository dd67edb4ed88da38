using System.Globalization;
using System.Text.Json;
using GossipLab.Analysis.Diagnosis;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Parts;

/// <summary>When members were suspected, failed, restarted or silent: from logs, or from a watched cluster.</summary>
public sealed partial class MemberTimeline
{
    private const double Width = 1000;
    private const double MinWidth = 4;

    [Parameter, EditorRequired]
    public IReadOnlyList<MemberTimelineRow> Rows { get; set; } = [];

    /// <summary>What each kind of mark means here.</summary>
    [Parameter, EditorRequired]
    public IReadOnlyList<(MemberMarkKind Kind, string Text)> Legend { get; set; } = [];

    /// <summary>The time at the left edge, since any midnight.</summary>
    [Parameter]
    public TimeSpan Start { get; set; }

    /// <summary>The time at the right edge, since the same midnight.</summary>
    [Parameter]
    public TimeSpan End { get; set; }

    /// <summary>How times are written. Default: the time of day. Dates need times since the start of year 1.</summary>
    [Parameter]
    public TimeFormat Times { get; set; }

    /// <summary>The heading of the names.</summary>
    [Parameter, EditorRequired]
    public string Heading { get; set; } = "";

    [Parameter]
    public string? TestId { get; set; }

    /// <summary>What the endings of the rows mean. Default: they are not shown.</summary>
    [Parameter]
    public IReadOnlyList<(TimelineEnding Ending, string Text)> Endings { get; set; } = [];

    // A phone has no room for three dates.
    private double[] LabelPlaces => Times.HasDate ? [0, 1] : [0, 0.5, 1];

    private TimeSpan Duration => TimeSpan.FromSeconds(Math.Max(1, (End - Start).TotalSeconds));

    private static string ClassOf(Enum kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());

    // An arrow or a check mark.
    private static string PathOf(TimelineEnding ending) =>
        ending == TimelineEnding.Lasting ? "M1 10H17M11 4L17 10L11 16" : "M4 11L9 16L18 4";

    private static bool IsMoment(MemberMarkKind kind) => kind is MemberMarkKind.Restart or MemberMarkKind.Refutation;

    private static (int Top, int Height) ShapeOf(MemberMarkKind kind) => kind switch
    {
        MemberMarkKind.Suspected => (8, 12),
        MemberMarkKind.CutOff or MemberMarkKind.LeaderMissed => (1, 18),
        MemberMarkKind.OneSided or MemberMarkKind.Unknown or MemberMarkKind.Impaired => (1, 18),
        MemberMarkKind.NoLeader or MemberMarkKind.DataLoss => (6, 8),
        MemberMarkKind.SecondPool or MemberMarkKind.WithoutVote => (9, 10),
        MemberMarkKind.Gap => (9, 2),
        MemberMarkKind.Refutation => (0, 8),
        _ => (0, 20),
    };

    private static string Number(double value) => value.ToString("0.#", CultureInfo.InvariantCulture);

    private string TitleOf(MemberMark mark)
    {
        var until = mark.From == mark.To ? "" : $" to {Times.Write(mark.To)}";
        return $"{Times.Write(mark.From)}{until} {mark.Text}".TrimEnd();
    }

    private string LeftOf(MemberMark mark) => Number(Math.Min(Width - MinWidth, PlaceOf(mark.From)));

    private string WidthOf(MemberMark mark) => Number(Math.Max(MinWidth, PlaceOf(mark.To) - PlaceOf(mark.From)));

    private double PlaceOf(TimeSpan time) => Math.Clamp((time - Start) / Duration, 0, 1) * Width;

    private string TimeOf(double share) => Times.Write(Start + share * Duration);
}

/// <summary>The marks of a <see cref="MemberTimeline"/>.</summary>
public enum MemberMarkKind
{
    Suspected,
    Failed,
    CutOff,
    Away,
    DataLoss,
    NoLeader,
    LeaderMissed,
    MissedByImpaired,
    OneSided,
    Unknown,
    Impaired,
    WithoutVote,
    SecondPool,
    Restart,
    Refutation,
    Gap,
}

/// <summary>The line of one member.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Text">A summary of the marks, for screen readers.</param>
/// <param name="Marks">The periods and moments.</param>
public sealed record MemberTimelineRow(string Name, string Text, IReadOnlyList<MemberMark> Marks)
{
    /// <summary>Whether its trouble lasts at the right edge. Default: that is not shown.</summary>
    public TimelineEnding Ending { get; init; }
}

/// <summary>A period or a moment, with an optional text.</summary>
public sealed record MemberMark(MemberMarkKind Kind, TimeSpan From, TimeSpan To, string Text = "");
