using System.Collections.Immutable;

namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>Turns successive readings of a cluster into reports with a history. Not thread-safe.</summary>
internal sealed class WatchRecorder
{
    /// <summary>Maximum number of episodes; the oldest ones are removed first.</summary>
    public const int MaxEpisodes = 2_000;

    /// <summary>The time for which episodes are kept after their end.</summary>
    public static readonly TimeSpan Length = TimeSpan.FromHours(1);

    private Dictionary<string, MemberReading> _before = [];
    private WatchReport? _last;

    /// <summary>Returns the report of the present moment.</summary>
    public WatchReport Record(IReadOnlyList<MemberReading> members, ClusterFacts facts, DateTimeOffset now)
    {
        var present = members.DistinctBy(member => member.Name).ToDictionary(member => member.Name);
        var history = (_last?.History ?? []).Where(episode => !(episode.To < now - Length))
            .Select(episode => episode.To is null && !Lasts(episode.Kind, present.GetValueOrDefault(episode.Member))
                ? episode with { To = now } : episode).ToList();
        var started = present.Values.SelectMany(member => Begin(member, now)).ToList();
        _before = present;
        var since = _last?.Since ?? now;
        _last = new WatchReport(ClusterVerdict.Of(members, facts), members)
        {
            Since = since > now - Length ? since : now - Length,
            At = now,
            Roles = RolesOf(members, facts),
            History = history.Concat(started).OrderBy(one => one.From).TakeLast(MaxEpisodes).ToImmutableArray(),
            Suspicions = (_last?.Suspicions ?? 0) + started.Count(episode => episode.Kind == EpisodeKind.Suspected),
            Refutations = (_last?.Refutations ?? 0) + started.Count(episode => episode.Kind == EpisodeKind.Refuted),
        };
        return _last;
    }

    private static Dictionary<string, string> RolesOf(IReadOnlyList<MemberReading> members, ClusterFacts facts)
    {
        var roles = facts.Leaders.SelectMany(finding => finding.Roles).DistinctBy(one => one.Name).ToDictionary();
        foreach (var member in members)
        {
            // A primary that does not answer may have been replaced.
            if (member is { Answers: true, Role: { } role })
            {
                roles[member.Name] = role;
            }
        }

        return roles;
    }

    private static bool Lasts(EpisodeKind kind, MemberReading? member) =>
        member is { Condition: not MemberCondition.Gone } && kind switch
        {
            EpisodeKind.Silent => member is { Condition: MemberCondition.Silent, IsPending: false },
            EpisodeKind.Suspected => member is { IsSuspected: true, HasFailed: false },
            _ => member.HasFailed,
        };

    private IEnumerable<MemberEpisode> Begin(MemberReading member, DateTimeOffset now)
    {
        var before = _before.GetValueOrDefault(member.Name);

        // A question fails seconds after it was sent. By then the others can have declared the member dead.
        var silentFrom = before is { Answers: true } or { IsPending: true } ? now - member.Silence : now;
        if (Lasts(EpisodeKind.Silent, member) && !Lasts(EpisodeKind.Silent, before))
        {
            yield return new MemberEpisode(member.Name, EpisodeKind.Silent, silentFrom, To: null);
        }
        else if (member is { Condition: MemberCondition.Down, IsPending: false } && silentFrom < now)
        {
            yield return new MemberEpisode(member.Name, EpisodeKind.Silent, silentFrom, now);
        }

        foreach (var kind in (EpisodeKind[])[EpisodeKind.Suspected, EpisodeKind.Failed])
        {
            if (Lasts(kind, member) && !Lasts(kind, before))
            {
                yield return new MemberEpisode(member.Name, kind, now, To: null);
            }
        }

        var change = _last is null ? null : DescribeChange(before, member);
        if (change is not null)
        {
            yield return new MemberEpisode(member.Name, EpisodeKind.Changed, now, now, change);
        }
        else if (before is { Incarnation: > 0 } && member.Incarnation > before.Incarnation)
        {
            yield return new MemberEpisode(member.Name, EpisodeKind.Refuted, now, now);
        }
    }

    private static string? DescribeChange(MemberReading? before, MemberReading member)
    {
        var isGone = member.Condition == MemberCondition.Gone;
        if (!isGone && before is null or { Condition: MemberCondition.Gone })
        {
            return "joined";
        }

        if (isGone && before is { Condition: not MemberCondition.Gone })
        {
            return before.HasFailed ? "was replaced" : "left";
        }

        var hasNewRole = before?.Role is not null && member.Role is not null && member.Role != before.Role;
        return hasNewRole ? $"is {member.Role}" : null;
    }
}
