using GossipLab.Analysis.Diagnosis;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>One line per member: suspicions, failures, restarts, refutations and the gaps in its log.</summary>
public sealed partial class OutageTimeline
{
    private const int MaxMembers = 40;
    private const int MaxBars = 300;

    private static readonly (MemberMarkKind Kind, string Text)[] Meanings =
    [
        (MemberMarkKind.DataLoss, DiagnoseText.DataMayBeLost), (MemberMarkKind.NoLeader, DiagnoseText.NoServerLeads),
        (MemberMarkKind.LeaderMissed, DiagnoseText.LeaderMissedBySome),
        (MemberMarkKind.Failed, DiagnoseText.Failed), (MemberMarkKind.CutOff, DiagnoseText.CutOff),
        (MemberMarkKind.Suspected, DiagnoseText.Suspected), (MemberMarkKind.SecondPool, DiagnoseText.SecondPool),
        (MemberMarkKind.Away, DiagnoseText.Away), (MemberMarkKind.MissedByImpaired, DiagnoseText.MissedByImpaired),
        (MemberMarkKind.OneSided, DiagnoseText.OneSided), (MemberMarkKind.Unknown, DiagnoseText.StateUnknown),
        (MemberMarkKind.Impaired, DiagnoseText.Impaired), (MemberMarkKind.WithoutVote, DiagnoseText.WithoutVote),
        (MemberMarkKind.Restart, DiagnoseText.Restarted), (MemberMarkKind.Refutation, DiagnoseText.Refuted),
        (MemberMarkKind.Gap, DiagnoseText.Gap),
    ];

    private static readonly (TimelineEnding Ending, string Text)[] EndingMeanings =
        [(TimelineEnding.Lasting, DiagnoseText.LastsAtEnd), (TimelineEnding.Over, DiagnoseText.OverAtEnd)];

    // A later bar covers an earlier one, so those that tell least come first.
    private static readonly OutageBarKind[] Layers =
    [
        OutageBarKind.MissedByImpaired, OutageBarKind.OneSided, OutageBarKind.Impaired, OutageBarKind.CutOff,
        OutageBarKind.Unknown, OutageBarKind.WithoutVote, OutageBarKind.Away, OutageBarKind.SecondPool,
        OutageBarKind.Suspected, OutageBarKind.Failed,
    ];

    private IReadOnlyList<MemberTimelineRow> _rows = [];
    private IReadOnlyList<(MemberMarkKind, string)> _legend = [];
    private IReadOnlyList<(TimelineEnding, string)> _endings = [];
    private IReadOnlyList<OutageBar> _bars = [];
    private IReadOnlyList<TimelineRange> _ranges = [];
    private int _memberCount;
    private TimelineRange _range;
    private ClusterDiagnosis? _drawn;

    /// <summary>The diagnosis with its outages.</summary>
    [Parameter, EditorRequired]
    public ClusterDiagnosis Diagnosis { get; set; } = null!;

    private IEnumerable<SelectOption<TimelineRange>> Choices => _ranges.Select(range => new SelectOption<TimelineRange>(
        range, range == _ranges[^1] ? DiagnoseText.WholeLogs : DiagnoseText.Range(range, Diagnosis.Log.Times)));

    protected override void OnParametersSet()
    {
        if (ReferenceEquals(Diagnosis, _drawn))
        {
            return;
        }

        _drawn = Diagnosis;
        _bars = OutageBar.Of(Diagnosis);
        _ranges = TimelineRange.Of(Diagnosis);
        Show(_ranges[0]);
    }

    private void Show(TimelineRange range)
    {
        _range = range;
        var bars = _bars.Where(bar => range.Overlaps(bar.From, bar.To)).ToLookup(bar => bar.Member);
        var restarts = Diagnosis.Restarts.Where(found => range.Overlaps(found.At, found.At))
            .ToLookup(found => found.Author, found => found.At);
        var members = Enumerable.Range(0, Diagnosis.Log.Members.Count)
            .Where(member => !Diagnosis.Log.Members[member].IsAddress || bars.Contains(member)).ToList();
        _memberCount = members.Count;
        _rows =
        [
            .. RowsOfLeader().Prepend(RowOfData()).Where(row => row.Marks.Count > 0),
            .. members.OrderByDescending(member => bars[member].Count(IsOwn) + restarts[member].Count())
                .ThenByDescending(member => bars[member].Count())
                .Take(MaxMembers).Order()
                .Select(member => RowOf(member, [.. bars[member]], [.. restarts[member]])),
        ];
        var shown = _rows.SelectMany(row => row.Marks).Select(mark => mark.Kind).ToHashSet();
        _legend = [.. Meanings.Where(meaning => shown.Contains(meaning.Kind))];
        var endings = range.To >= Diagnosis.State?.At ? _rows.Select(row => row.Ending) : [];
        _endings = [.. EndingMeanings.IntersectBy(endings, meaning => meaning.Ending)];
    }

    private static bool IsOwn(OutageBar bar) => bar.Kind != OutageBarKind.MissedByImpaired;

    private static MemberMarkKind MarkOf(OutageBarKind kind) => kind switch
    {
        OutageBarKind.Suspected => MemberMarkKind.Suspected,
        OutageBarKind.CutOff => MemberMarkKind.CutOff,
        OutageBarKind.MissedByImpaired => MemberMarkKind.MissedByImpaired,
        OutageBarKind.SecondPool => MemberMarkKind.SecondPool,
        OutageBarKind.Away => MemberMarkKind.Away,
        OutageBarKind.OneSided => MemberMarkKind.OneSided,
        OutageBarKind.Unknown => MemberMarkKind.Unknown,
        OutageBarKind.Impaired => MemberMarkKind.Impaired,
        OutageBarKind.WithoutVote => MemberMarkKind.WithoutVote,
        _ => MemberMarkKind.Failed,
    };

    // Of very many, the longest at each place. The first ones alone would make the rest of the line look calm.
    private IEnumerable<MemberMark> Sample(IGrouping<MemberMarkKind, MemberMark> marks)
    {
        var step = 1 + (_range.To - _range.From).Ticks / MaxBars;
        return marks.Count() <= MaxBars ? marks
            : marks.OrderByDescending(mark => mark.To).DistinctBy(mark => mark.From.Ticks / step);
    }

    private bool IsShown(MemberMark mark) => _range.Overlaps(mark.From, mark.To);

    private MemberTimelineRow RowOf(string name, IEnumerable<MemberMark> all)
    {
        MemberMark[] marks = [.. all.Where(IsShown)];
        return new MemberTimelineRow(name, DiagnoseText.Marks([(name, marks.Length)]), marks);
    }

    // Members that are back do not bring the data back, so their check marks must not be all that the picture has.
    private MemberTimelineRow RowOfData() => RowOf(DiagnoseText.DataLoss, Diagnosis.State is not { } state ? []
        : state.TimesOfDataLoss.Select(at => new MemberMark(MemberMarkKind.DataLoss, at, state.At)));

    // The logs prove few of the times without a leader. A member that finds none can be the only one.
    private MemberTimelineRow[] RowsOfLeader()
    {
        var end = Diagnosis.State?.At ?? TimeSpan.Zero;
        var proved = Diagnosis.TimesWithoutLeader
            .Select(period => new MemberMark(MemberMarkKind.NoLeader, period.From, period.Until ?? end));
        if (TimelineEndings.FindUnprovedVacancy(Diagnosis) is { } since)
        {
            proved = proved.Prepend(new MemberMark(MemberMarkKind.Unknown, since, end));
        }

        var missed =
            from gap in TimelineEndings.FindMisses(Diagnosis)
            let until = gap.IsOngoing ? end : gap.Until ?? gap.LastMiss.GetValueOrDefault()
            select new MemberMark(MemberMarkKind.LeaderMissed, gap.From, until);
        return
        [
            RowOf(DiagnoseText.NoLeader, proved) with { Ending = TimelineEndings.OfVacancies(Diagnosis) },
            RowOf(DiagnoseText.LeaderMissed, missed) with { Ending = TimelineEndings.OfMisses(Diagnosis) },
        ];
    }

    private MemberTimelineRow RowOf(int member, OutageBar[] bars, TimeSpan[] restarts)
    {
        MemberMark[] marks =
        [
            .. bars.OrderBy(bar => Array.IndexOf(Layers, bar.Kind))
                .Select(bar => new MemberMark(MarkOf(bar.Kind), bar.From, bar.To, WitnessesOf(bar))),
            .. restarts.Select(at => new MemberMark(MemberMarkKind.Restart, at, at)),
            .. Diagnosis.Activities[member].Gaps.Where(gap => IsTelling(gap, member, bars))
                .Select(gap => new MemberMark(MemberMarkKind.Gap, gap.From, gap.To)).Where(IsShown),
            .. Diagnosis.Activities[member].Refutations
                .Select(at => new MemberMark(MemberMarkKind.Refutation, at, at)).Where(IsShown),
        ];
        var counts = Meanings.Select(meaning => (meaning.Text, marks.Count(mark => mark.Kind == meaning.Kind)));
        MemberMark[] drawn = [.. marks.GroupBy(mark => mark.Kind).SelectMany(Sample)];
        return new MemberTimelineRow(Diagnosis.Log.Members[member].Name, DiagnoseText.Marks(counts), drawn)
        {
            Ending = TimelineEndings.OfMember(Diagnosis, member, bars),
        };
    }

    // A healthy member writes little too, and a line along its silence would read as a sign of life.
    private bool IsTelling(LogSilence gap, int member, OutageBar[] bars) =>
        Array.Exists(bars, bar => IsOwn(bar) && bar.From < gap.To && gap.From < bar.To)
        || Diagnosis.Causes.Any(cause => cause.Kind == FaultKind.OverloadedMember && cause.Members.Contains(member));

    private string WitnessesOf(OutageBar bar) => bar.Witnesses.Count == 0 ? ""
        : DiagnoseText.MissedBy([.. bar.Witnesses.Select(witness => Diagnosis.Log.Members[witness].Name)]);
}
