using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Core.Primitives;
using GossipLab.Services.Clusters;
using GossipLab.Services.RealClusters.Polling;

namespace GossipLab.Cli;

/// <summary>Prints one JSON object per line: the beliefs of all members, or one change.</summary>
internal sealed class WatchJsonWriter(TextWriter output, TimeProvider time) : IWatchWriter
{
    private static readonly JsonSerializerOptions Compact = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public void WriteBeliefs(PolledCluster cluster, PollAgreement agreement, Instant now) => Write(new
    {
        type = "beliefs",
        at = time.GetUtcNow(),
        agree = agreement.IsUnanimous,
        disputed = NamesOf(cluster, agreement.Disputed),
        silent = NamesOf(cluster, agreement.Silent),
        members = Enumerable.Range(0, cluster.Count).Select(member => new
        {
            name = cluster.Member(member).Name,
            address = cluster.Member(member).Address,
            version = cluster.Member(member).Version,
            answeredMsAgo = AgeOf(cluster.AnsweredAt(member), now),
            problem = cluster.ProblemOf(member),
            believes = cluster.AnsweredAt(member) is null ? null : BeliefsOf(cluster, member, now),
        }),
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
                incarnation = change.Now.Incarnation,
            });
        }

        if (update.NewIncarnation is { } incarnation)
        {
            Write(new { type = "incarnation", at = time.GetUtcNow(), observer, incarnation });
        }

        if (update.Problem is not null || update.IsFirst)
        {
            var address = cluster.Member(update.Member).Address;
            Write(new { type = "answer", at = time.GetUtcNow(), observer, address, problem = update.Problem });
        }
    }

    private static Dictionary<string, object> BeliefsOf(PolledCluster cluster, int observer, Instant now) =>
        Enumerable.Range(0, cluster.Count).ToDictionary(subject => cluster.Member(subject).Name, subject =>
        {
            var belief = cluster.BeliefOf(observer, subject);
            return (object)new
            {
                state = belief.Belief,
                incarnation = belief.Belief == ObservedBelief.Absent ? default(uint?) : belief.Incarnation,
                forMs = AgeOf(belief.Since, now),
            };
        });

    private static IEnumerable<string> NamesOf(PolledCluster cluster, IReadOnlyList<int> members) =>
        members.Select(member => cluster.Member(member).Name);

    private static long? AgeOf(Instant? since, Instant now) =>
        since is { } moment ? (long)(now - moment).TotalMilliseconds : null;

    private void Write(object line) => output.WriteLine(JsonSerializer.Serialize(line, Compact));
}
