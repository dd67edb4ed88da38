using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Screens.Pages;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Parts;

/// <summary>Creates the blocks that show the run of a lab.</summary>
internal static class RunBlocks
{
    /// <summary>Returns the stage.</summary>
    /// <param name="lab">The lab.</param>
    /// <param name="words">Words that replace the sentence of the narrator; null for none.</param>
    public static StageBlock Stage(Lab lab, string? words = null)
    {
        var view = lab.View;
        var sentence = words is null ? SentenceOf(view) : new PlainSentence([], words);
        return new StageBlock(lab.Id, StageText.Region, sentence, ClusterSummary.Of(view).Line)
        {
            Id = lab.Id,
            Legend = [.. LegendEntries.Of(view).Select(LegendSymbol.Of)],
            Nodes = view.Nodes <= FrameBuilder.MaxLabelled ? [.. view.NodeRows.Select(NodeText.Of)] : [],
            Selected = view.Selected?.Id.Index,
            Status = view.Status,
            TimeMs = view.Now.Milliseconds,
            TraceHash = view.TraceHash,
        };
    }

    public static TimeBlock Time(LabView view)
    {
        var track = new MomentTrack(view);
        var marks = track.Places.OrderBy(place => place.Moment.Until is null)
            .ThenByDescending(place => place.Moment.IsMinor).Select(MarkOf);
        return new TimeBlock(view.IsPlaying, track.Share, TimeText.Of(view.Now), track.Spoken, [.. marks])
        {
            Id = SiteTestIds.Time,
            IsManual = view.IsManual,
        };
    }

    /// <summary>Returns the rule that a node ran last; null if none has run.</summary>
    public static GroupBlock? Rule(LabView view) => view.RunningRule is not { } rule ? null : Blocks.Fold(
        LessonTestIds.Fold, LessonText.Pseudocode,
        Blocks.Text(UiText.Rule.Title(view.Names.Of(rule.Node)), "note"),
        new RuleBlock(rule.Code.Lines, [.. rule.Code.Running], ToneClass.WordOf(rule.Tone) ?? "muted"));

    private static PlainSentence SentenceOf(LabView view)
    {
        var sentence = view.Sentence;
        var note = StatusNote.Of(view);
        var detail = sentence switch
        {
            { Lead.Count: 0 } => CaptionText.QuietOf(view),
            { HasWholeLead: true } when note is not null => "",
            _ => sentence.Detail,
        };
        var missed = view.Missed is { } goal ? CaptionText.Missed(goal) : null;
        string?[] parts = [detail, note, missed];
        var earlier = CaptionText.TimeOf(view).TrimEnd();
        return new PlainSentence(
            earlier.Length == 0 ? sentence.Lead : [new ColoredText(earlier, Tone.Plain), .. sentence.Lead],
            string.Join(' ', parts.Where(part => !string.IsNullOrEmpty(part))));
    }

    private static TimeMark MarkOf(MomentPlace place)
    {
        var moment = place.Moment;
        var point = $"point {ToneClass.WordOf(moment.Tone)} {(place.IsRaised ? "raised" : "")}";
        return new TimeMark(moment.Label, moment.At.Milliseconds, place.Share, moment.Until is null ? point : "stretch")
        {
            Width = moment.Until is null ? null : 2 * place.Reach,
            Fits = place.Fits,
        };
    }
}
