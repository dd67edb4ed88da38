using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>How many of the other nodes hold each belief about a member at one moment, and that in words.</summary>
internal sealed class BeliefTally
{
    private readonly IClusterFacts _facts;
    private readonly NodeId _member;
    private readonly int[] _counts = new int[(int)MemberState.Left + 1];

    /// <summary>Reads the present beliefs of all running nodes except the member.</summary>
    public BeliefTally(IClusterFacts facts, NodeId member)
    {
        _facts = facts;
        _member = member;
        for (var index = 0; index < facts.NodeCount; index++)
        {
            if (index != member.Index && facts.BeliefOf(new NodeId(index), member) is { } belief)
            {
                Others++;
                if (belief >= ObservedBelief.Alive)
                {
                    _counts[belief - ObservedBelief.Alive]++;
                }
            }
        }
    }

    /// <summary>Number of nodes that were asked, also those that do not list the member.</summary>
    public int Others { get; }

    /// <summary>The number of nodes that list the member in a state.</summary>
    public int this[MemberState state] => _counts[(int)state];

    public static Tone ToneOf(MemberState state) => state switch
    {
        MemberState.Alive => Tone.Alive,
        MemberState.Suspect => Tone.Suspect,
        MemberState.Dead => Tone.Dead,
        _ => Tone.Plain,
    };

    /// <summary>Returns whether another tally has the same numbers.</summary>
    public bool HasCountsOf(BeliefTally other) => Others == other.Others && _counts.SequenceEqual(other._counts);

    /// <summary>Returns a part of the other nodes as the start of a sentence, such as "3 of 7" or "All 7".</summary>
    public string Share(int count) => count switch
    {
        _ when count < Others => $"{Quantity.Of(count)} of {Quantity.Of(Others)}",
        1 => "The other node",
        2 => "Both others",
        _ => $"All {Quantity.Of(count)}",
    };

    /// <summary>Returns how many other nodes hold a belief about the member.</summary>
    /// <param name="words">The protocol's words.</param>
    /// <param name="spreading">The belief that spreads now; null to tell the most severe one.</param>
    /// <param name="isRefuted">Whether the member has refuted an accusation.</param>
    public StateSentence Describe(MemberWords words, MemberState? spreading, bool isRefuted = false)
    {
        var state = spreading is { } latest && this[latest] > 0 ? latest
            : (MemberState)Math.Max(0, Array.FindLastIndex(_counts, count => count > 0));
        var count = this[state];
        var dissent = new Dissent(_facts, _member, state);
        if (spreading == MemberState.Alive && state == MemberState.Alive && count < Others && !dissent.IsBehind)
        {
            return Describe(words, spreading: null); // What spreads is still an accusation.
        }

        if (count == 0)
        {
            var lists = dissent.IsUnlisted ? "lists" : "is known to list";
            var nobody = new StageSentence($"No other node {lists} {_member}.", Tone.Plain) { Node = _member };
            return new StateSentence(nobody, nobody.Text);
        }

        // An accusation whose count falls because nodes remove the member must not read as a recovery.
        var unlisted = state != MemberState.Alive && dissent.IsPartlyUnlisted ? "Some do not list it." : "";
        var detail = (state, _facts.ProcessOf(_member)) switch
        {
            (MemberState.Dead, ProcessState.Running) when dissent.SeparatedBelievers == count =>
                $"{unlisted} But it runs behind the partition.".TrimStart(),
            (MemberState.Dead, ProcessState.Running) => $"{unlisted} But {_member} is running.".TrimStart(),
            (MemberState.Alive, ProcessState.Ended) when dissent.IsBehind || count == Others =>
                $"But {_member} is not running.",
            (MemberState.Suspect, _) when this[MemberState.Dead] > 0 =>
                $"And {Quantity.Of(this[MemberState.Dead])} {words.Dead.Verb(this[MemberState.Dead], "it")}.",
            _ when dissent is { IsBehind: true, IsPaused: true } => "A paused node hears nothing.",
            _ when dissent is { IsBehind: true, IsCutOff: true } => "A partition keeps that from some nodes.",

            // Those that list it as alive include those that the accusation has yet to reach, so the count can fall.
            (MemberState.Alive, _) when isRefuted && dissent is { IsBehind: true, IsUnlisted: false } =>
                "Its refutation races the accusation.",
            (MemberState.Alive, ProcessState.Running)
                when dissent is { HasOutdatedBeliever: true, IsBehind: true, IsUnlisted: false } =>
                "Its new incarnation races the accusation.",
            _ when dissent.IsBehind && (spreading is not null || state != MemberState.Alive) =>
                words.Of(state).Undecided ?? words.Undecided,
            _ when dissent.IsUnlisted => "The others do not list it.",
            (MemberState.Suspect, _) when count == Others => words.SuspicionEnd,
            _ => unlisted,
        };
        var lead = $"{Share(count)} {words.Of(state).Verb(count, _member.ToString())}.";
        return new(new(lead, ToneOf(state), detail) { Node = _member }, $"{_member} {state} {detail}");
    }
}
