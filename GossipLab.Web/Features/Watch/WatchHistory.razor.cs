using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Watch;

/// <summary>The history of a watched cluster as a timeline, the members with the latest problems first.</summary>
public sealed partial class WatchHistory
{
    private const int MaxMembers = 40;
    private const int MaxMarks = 100;
    private const int MaxChanges = 5;

    private static readonly (MemberMarkKind, string)[] Marks =
    [
        (MemberMarkKind.Suspected, WatchText.Suspected), (MemberMarkKind.Failed, WatchText.Failed),
        (MemberMarkKind.Gap, WatchText.Silent), (MemberMarkKind.Restart, WatchText.Changed),
        (MemberMarkKind.Refutation, WatchText.Refuted),
    ];

    [Parameter, EditorRequired]
    public WatchReport Report { get; set; } = null!;

    // Redis has no incarnations.
    private (MemberMarkKind, string)[] Legend =>
        Report.Members.Any(member => member.Incarnation > 0) ? Marks : Marks[..^1];

    private List<MemberTimelineRow> Rows
    {
        get
        {
            var episodes = Report.History.ToLookup(episode => episode.Member);
            var present = Report.Members.Where(member => member.Condition != MemberCondition.Gone);
            return
            [
                .. Report.History.Reverse().Select(episode => episode.Member).Concat(present.Select(one => one.Name))
                    .Distinct().Take(MaxMembers).Order(StringComparer.Ordinal)
                    .Select(name => new MemberTimelineRow(name, WatchText.Episodes(episodes[name].Count()),
                        [.. episodes[name].TakeLast(MaxMarks).Select(MarkOf)])),
            ];
        }
    }

    private MemberMark MarkOf(MemberEpisode episode) => new(episode.Kind switch
    {
        EpisodeKind.Suspected => MemberMarkKind.Suspected,
        EpisodeKind.Failed => MemberMarkKind.Failed,
        EpisodeKind.Silent => MemberMarkKind.Gap,
        EpisodeKind.Changed => MemberMarkKind.Restart,
        _ => MemberMarkKind.Refutation,
    }, TimeOf(episode.From), TimeOf(episode.To ?? Report.At), episode.Text);

    private TimeSpan TimeOf(DateTimeOffset time) => Report.Since.TimeOfDay + (time - Report.Since);
}
