using System.Globalization;
using GossipLab.Analysis.Diagnosis;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>One line per member: suspicions, failures, restarts, refutations and the gaps in its log.</summary>
public sealed partial class OutageTimeline
{
    private const int MaxMembers = 40;
    private const int MaxBars = 300;
    private const double Width = 1000;

    private IReadOnlyList<Row> _rows = [];
    private TimeSpan _start;
    private TimeSpan _duration;

    /// <summary>The diagnosis with its outages.</summary>
    [Parameter, EditorRequired]
    public ClusterDiagnosis Diagnosis { get; set; } = null!;

    protected override void OnParametersSet()
    {
        var events = Diagnosis.Log.Events;
        _start = events[0].At;
        _duration = TimeSpan.FromSeconds(Math.Max(1, (events[^1].At - _start).TotalSeconds));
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

    private static string Number(double value) => value.ToString("0.#", CultureInfo.InvariantCulture);

    private Row RowOf(int member, LogOutage[] outages, TimeSpan[] restarts) =>
        new(member, DiagnoseText.Outages(outages.Length, restarts.Length),
        [
            .. outages.Take(MaxBars).Select(outage =>
                BarOf(outage.IsFailed ? "failed" : "suspected", outage.IsFailed ? 0 : 8, outage.From, outage.End)),
            .. restarts.Take(MaxBars).Select(at => BarOf("restart", 0, at, at)),
            .. Diagnosis.Activities[member].Gaps.Take(MaxBars)
                .Select(gap => BarOf("gap", 9, gap.From, gap.To) with { Height = 2 }),
            .. Diagnosis.Activities[member].Refutations.Take(MaxBars)
                .Select(at => BarOf("refutation", 0, at, at) with { Height = 8 }),
        ]);

    private Bar BarOf(string kind, int top, TimeSpan from, TimeSpan to) => new(
        kind, PlaceOf(from), Math.Max(4, PlaceOf(to) - PlaceOf(from)), top, 20 - top, DiagnoseText.Period(from, to));

    private double PlaceOf(TimeSpan time) => Math.Clamp((time - _start) / _duration, 0, 1) * Width;

    private string TimeOf(double share) => DiagnoseText.TimeOfDay(_start + share * _duration);

    private sealed record Row(int Member, string Text, IReadOnlyList<Bar> Bars);

    private sealed record Bar(string Class, double From, double Width, int Top, int Height, string Text);
}
