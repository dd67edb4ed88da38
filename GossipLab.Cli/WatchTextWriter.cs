using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Cli;

/// <summary>Prints a table of beliefs and one line per change.</summary>
internal sealed class WatchTextWriter(TextWriter output, TimeProvider time) : IWatchWriter
{
    // A wider table does not fit into a terminal; larger clusters are described member by member.
    private const int MaxColumns = 12;

    private bool _isStarted;

    public void WriteBeliefs(PolledCluster cluster, ClusterVerdict verdict, Instant now)
    {
        if (!_isStarted)
        {
            output.WriteLine("Read-only. The cluster does not list GossipLab. A cut of the network shows only once "
                + "the members notice it.");
            _isStarted = true;
        }

        output.WriteLine();
        if (cluster.Count <= MaxColumns)
        {
            WriteTable(cluster, now);
        }
        else
        {
            WriteSummaries(cluster);
        }

        output.WriteLine();
        output.WriteLine($"{WordOf(verdict.Kind)}: {verdict.Summary}");
        foreach (var note in verdict.Notes)
        {
            output.WriteLine($"  - {note}");
        }
    }

    public void WriteVerdict(ClusterVerdict verdict) => Note($"{WordOf(verdict.Kind)}: {verdict.Text}");

    public void WriteUpdate(PolledCluster cluster, PollUpdate update)
    {
        var observer = cluster.Member(update.Member).Name;
        foreach (var change in update.Changes)
        {
            Note($"{observer}: {cluster.Member(change.Subject).Name} {WordOf(change.Before)} -> {
                WordOf(change.Now.Belief)}");
        }

        if (update.NewIncarnation is { } incarnation)
        {
            Note($"{observer} has incarnation {incarnation}: it refuted a suspicion or changed its tags");
        }

        if (update.NewRole is { } role)
        {
            Note($"{observer} is now {role}");
        }

        if (update.Problem?.Text is { } problem)
        {
            Note($"{observer} does not answer: {problem}");
        }
        else if (update.IsFirst)
        {
            Note($"{observer} answers at {cluster.Member(update.Member).Address}");
        }
    }

    private static string WordOf(ObservedBelief belief) => belief switch
    {
        ObservedBelief.Unknown => "unknown",
        ObservedBelief.Absent => "not listed",
        ObservedBelief.Alive => "alive",
        ObservedBelief.Suspect => "suspect",
        ObservedBelief.Dead => "dead",
        _ => "left",
    };

    private static string WordOf(VerdictKind kind) => kind.ToString().ToUpperInvariant();

    private static string NamesOf(PolledCluster cluster, IEnumerable<int> members) =>
        ClusterVerdict.Join([.. members.Select(member => cluster.Member(member).Name)]);

    // One line per observer, one column per subject.
    private void WriteTable(PolledCluster cluster, Instant now)
    {
        var members = Enumerable.Range(0, cluster.Count).ToArray();
        string[][] lines =
        [
            ["", "", .. members.Select(subject => cluster.Member(subject).Name), "last answer"],
            .. members.Select(observer => (string[])
            [
                cluster.Member(observer).Name, cluster.Member(observer).Address,
                .. members.Select(subject => WordOf(cluster.BeliefOf(observer, subject).Belief)),
                AgeOf(cluster, observer, now),
            ]),
        ];
        var widths = lines[0].Select((_, column) => lines.Max(line => line[column].Length)).ToArray();
        foreach (var line in lines)
        {
            output.WriteLine(string.Join("  ", line.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd());
        }
    }

    private static string AgeOf(PolledCluster cluster, int member, Instant now)
    {
        var age = cluster.AnsweredAt(member) is { } answered
            ? string.Create(CultureInfo.InvariantCulture, $"{(now - answered).TotalSeconds:0.0} s ago") : "none";
        if (cluster.ProblemOf(member) is { } problem)
        {
            return $"{age}; {problem}";
        }

        return cluster.Member(member).Role is { } role ? $"{age}; {role}" : age;
    }

    private void WriteSummaries(PolledCluster cluster)
    {
        var observers = Enumerable.Range(0, cluster.Count).Where(cluster.IsCurrent).ToArray();
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"{cluster.Count:N0} members, {observers.Length:N0} answer"));
        for (var subject = 0; subject < cluster.Count; subject++)
        {
            var beliefs = observers.GroupBy(observer => cluster.BeliefOf(observer, subject).Belief)
                .OrderByDescending(group => group.Key).ToArray();
            if (beliefs is not [{ Key: ObservedBelief.Alive }])
            {
                output.WriteLine($"{cluster.Member(subject).Name}: " + string.Join("; ", beliefs.Select(
                    group => $"{WordOf(group.Key)} to {NamesOf(cluster, group)}")));
            }
        }
    }

    private void Note(string text) =>
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{time.GetLocalNow():HH:mm:ss.fff}  {text}"));
}
