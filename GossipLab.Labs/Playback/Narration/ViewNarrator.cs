using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells what one node believes about all others, for a stage that shows the view of that node.</summary>
internal static class ViewNarrator
{
    private const int MaxNames = 2;

    /// <summary>Returns the sentence; null if the node may run and is not known to list any other.</summary>
    public static StateSentence? Describe(IClusterFacts facts, MemberWords words, NodeId observer)
    {
        if (facts.ProcessOf(observer) == ProcessState.Ended)
        {
            var ended = new StageSentence($"{observer} is not running.", Tone.Plain, "This was its last view.");
            return new StateSentence(ended with { Node = observer }, ended.Text);
        }

        var listed = ListOf(facts, observer);
        if (listed.Count == 0)
        {
            return null;
        }

        var told = listed.Where(group => group.Key != MemberState.Alive || listed.Count == 1)
            .OrderBy(group => RankOf(group.Key)).ToList();
        var lead = new List<ColoredText>();
        foreach (var (place, group) in told.Index())
        {
            var start = place == 0 ? $"{observer} lists" : "and";
            var end = place == told.Count - 1 ? "." : ",";
            var text = $"{start} {NameOf([.. group], facts.NodeCount - 1)} as {LabelOf(words, group.Key)}{end}";
            lead.Add(new ColoredText(text, BeliefTally.ToneOf(group.Key)));
        }

        var detail = DetailOf(facts, observer, [.. listed[MemberState.Dead]]);
        var sentence = new StageSentence(lead, detail) { Node = observer };

        // Only a count may change without a new claim.
        var kinds = told.Select(group => $"{group.Key} {string.Join(' ', group.Take(MaxNames + 1))}");
        var isWhole = told[0].Count() == facts.NodeCount - 1;
        return new StateSentence(sentence, $"{observer} {string.Join(' ', kinds)} {isWhole} {detail}");
    }

    private static ILookup<MemberState, NodeId> ListOf(IClusterFacts facts, NodeId observer) =>
        (from index in Enumerable.Range(0, facts.NodeCount)
         where index != observer.Index
         let belief = facts.BeliefOf(observer, new NodeId(index))
         where belief >= ObservedBelief.Alive
         select (State: (MemberState)(belief - ObservedBelief.Alive), Member: new NodeId(index)))
        .ToLookup(entry => entry.State, entry => entry.Member);

    // The dead come last, because the explanation refers to them.
    private static int RankOf(MemberState state) => state == MemberState.Dead ? int.MaxValue : (int)state;

    private static string NameOf(List<NodeId> members, int others) => members.Count switch
    {
        <= MaxNames => string.Join(" and ", members),
        var count when count == others => $"all {Quantity.Of(count)} others",
        var count => $"{Quantity.Of(count)} of {Quantity.Of(others)} others",
    };

    // A protocol that quotes a label in its verbs has it quoted here, too.
    private static string LabelOf(MemberWords words, MemberState state)
    {
        var label = words.Of(state).Label;
        var quoted = $"\"{label}\"";
        return words.Of(state).Singular.Contains(quoted, StringComparison.Ordinal) ? quoted : label;
    }

    private static string DetailOf(IClusterFacts facts, NodeId observer, List<NodeId> dead)
    {
        if (facts.ProcessOf(observer) == ProcessState.Paused)
        {
            return $"{observer} is paused, so it decides nothing.";
        }

        if (dead.Count == 0)
        {
            return DescribeUnlisted(facts, observer);
        }

        if (dead.Exists(member => facts.ProcessOf(member) != ProcessState.Running))
        {
            return "";
        }

        return dead is [var only] ? $"But {only} is running." : $"But these {Quantity.Of(dead.Count)} are running.";
    }

    private static string DescribeUnlisted(IClusterFacts facts, NodeId observer)
    {
        var count = Enumerable.Range(0, facts.NodeCount).Select(index => new NodeId(index))
            .Count(member => member != observer && facts.ProcessOf(member) == ProcessState.Running
                && facts.BeliefOf(observer, member) == ObservedBelief.Absent);
        return count switch
        {
            0 => "",
            1 => "1 running node is not in its list.",
            _ => $"{Quantity.Of(count)} running nodes are not in its list.",
        };
    }
}
