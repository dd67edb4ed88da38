using GossipLab.Analysis.Diagnosis;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>One line per member: suspicions, failures, restarts, refutations and the gaps in its log.</summary>
public sealed partial class OutageTimeline
{
    private const int MaxMembers = 40;
    private const int MaxBars = 300;

    private static readonly (MemberMarkKind, string)[] Legend =
    [
        (MemberMarkKind.Suspected, DiagnoseText.Suspected), (MemberMarkKind.Failed, DiagnoseText.Failed),
        (MemberMarkKind.Restart, DiagnoseText.Restarted), (MemberMarkKind.Refutation, DiagnoseText.Refuted),
        (MemberMarkKind.Gap, DiagnoseText.Gap),
    ];

    private IReadOnlyList<MemberTimelineRow> _rows = [];

    /// <summary>The diagnosis with its outages.</summary>
    [Parameter, EditorRequired]
    public ClusterDiagnosis Diagnosis { get; set; } = null!;

    protected override void OnParametersSet()
    {
        var outages = Diagnosis.Outages.ToLookup(outage => outage.Member);
        var restarts = Diagnosis.Restarts.ToLookup(found => found.Author);
        _rows =
        [
            .. Enumerable.Range(0, Diagnosis.Log.Members.Count)
                .OrderByDescending(member => outages[member].Count() + restarts[member].Count())
                .Take(MaxMembers).Order()
                .Select(member => RowOf(member, [.. outages[member]], [.. restarts[member].Select(found => found.At)])),
        ];
    }

    private MemberTimelineRow RowOf(int member, LogOutage[] outages, TimeSpan[] restarts) =>
        new(Diagnosis.Log.Members[member].Name, DiagnoseText.Outages(outages.Length, restarts.Length),
        [
            .. outages.Take(MaxBars).Select(outage => new MemberMark(
                outage.IsFailed ? MemberMarkKind.Failed : MemberMarkKind.Suspected,
                outage.From, Diagnosis.ShownEndOf(outage))),
            .. restarts.Take(MaxBars).Select(at => new MemberMark(MemberMarkKind.Restart, at, at)),
            .. Diagnosis.Activities[member].Gaps.Take(MaxBars)
                .Select(gap => new MemberMark(MemberMarkKind.Gap, gap.From, gap.To)),
            .. Diagnosis.Activities[member].Refutations.Take(MaxBars)
                .Select(at => new MemberMark(MemberMarkKind.Refutation, at, at)),
        ]);
}
