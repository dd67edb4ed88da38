using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Cli;

/// <summary>Prints one JSON object per line: the beliefs of all members, or one change.</summary>
internal sealed class WatchJsonWriter(TextWriter output, TimeProvider time) : IWatchWriter
{
    private static readonly JsonSerializerOptions Compact = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public void WriteBeliefs(PolledCluster cluster, ClusterVerdict verdict, Instant now) => Write(new
    {
        type = "beliefs",
        at = time.GetUtcNow(),
        verdict = verdict.Kind,
        text = verdict.Text,
        agree = verdict.Kind == VerdictKind.Healthy,
        expected = verdict.Expected,
        down = verdict.Down,
        disputed = verdict.Disputed,
        silent = verdict.Silent,
        members = Enumerable.Range(0, cluster.Count).Select(member => new
        {
            name = cluster.Member(member).Name,
            address = cluster.Member(member).Address,
            version = cluster.Member(member).Version,
            role = cluster.Member(member).Role,
            answeredMsAgo = AgeOf(cluster.AnsweredAt(member), now),
            problem = cluster.ProblemOf(member),
            believes = cluster.AnsweredAt(member) is null ? null : BeliefsOf(cluster, member, now),
        }),
    });

    public void WriteVerdict(ClusterVerdict verdict) => Write(new
    {
        type = "verdict",
        at = time.GetUtcNow(),
        verdict = verdict.Kind,
        text = verdict.Text,
        expected = verdict.Expected,
        down = verdict.Down,
        disputed = verdict.Disputed,
        silent = verdict.Silent,
    });

    public void WriteUpdate(PolledCluster cluster, PollUpdate update)
    {
        var observer = cluster.Member(update.Member).Name;
        foreach (var change in update.Changes)
        {
            Write(new
            {
                type = "change",
                at = time.GetUtcNow(),
                observer,
                subject = cluster.Member(change.Subject).Name,
                before = change.Before,
                now = change.Now.Belief,
                incarnation = IncarnationOf(change.Now),
            });
        }

        if (update.NewIncarnation is { } incarnation)
        {
            Write(new { type = "incarnation", at = time.GetUtcNow(), observer, incarnation });
        }

        if (update.NewRole is { } role)
        {
            Write(new { type = "role", at = time.GetUtcNow(), observer, role });
        }

        if (update.Problem is not null || update.IsFirst)
        {
            var address = cluster.Member(update.Member).Address;
            Write(new { type = "answer", at = time.GetUtcNow(), observer, address, problem = update.Problem?.Text });
        }
    }

    private static Dictionary<string, object> BeliefsOf(PolledCluster cluster, int observer, Instant now) =>
        Enumerable.Range(0, cluster.Count).ToDictionary(subject => cluster.Member(subject).Name, subject =>
        {
            var belief = cluster.BeliefOf(observer, subject);
            return (object)new
            {
                state = belief.Belief,
                incarnation = IncarnationOf(belief),
                forMs = AgeOf(belief.Since, now),
            };
        });

    private static uint? IncarnationOf(PolledBelief belief) => belief.Incarnation > 0 ? belief.Incarnation : null;

    private static long? AgeOf(Instant? since, Instant now) =>
        since is { } moment ? (long)(now - moment).TotalMilliseconds : null;

    private void Write(object line) => output.WriteLine(JsonSerializer.Serialize(line, Compact));
}
