using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>How much a remark matters.</summary>
public enum RemarkRank
{
    /// <summary>It is said if nothing follows it.</summary>
    Routine,

    /// <summary>Time slows for it. It is said unless later remarks are waiting.</summary>
    Notable,

    /// <summary>A command or an ending. Time slows for it, and it is always said.</summary>
    Essential,
}

/// <summary>A sentence about one event, in contrast to a running count.</summary>
/// <param name="At">The time of the event.</param>
/// <param name="Rank">How much it matters.</param>
/// <param name="Sentence">The sentence.</param>
public sealed record Remark(Instant At, RemarkRank Rank, StageSentence Sentence)
{
    /// <summary>Counts the remarks of a run from 1.</summary>
    public int Number { get; init; }

    /// <summary>Remarks with one topic can be joined, such as two sets at once. Default empty.</summary>
    public string Topic { get; init; } = "";
}

/// <summary>The latest remarks and the named moments of a run.</summary>
public sealed class RemarkLog
{
    /// <summary>Maximum number of remarks that are kept, and therefore of those that can wait to be said.</summary>
    public const int MaxRemarks = 8;

    /// <summary>Maximum number of moments. The oldest ones are removed.</summary>
    public const int MaxMoments = 60;

    // Two requests that a client sends at once reach real nodes within this time.
    private static readonly TimeSpan AtOnce = TimeSpan.FromMilliseconds(250);

    /// <summary>The latest remarks, oldest first.</summary>
    public ImmutableList<Remark> Remarks { get; private set; } = [];

    /// <summary>The named moments, oldest first.</summary>
    public ImmutableList<Moment> Moments { get; private set; } = [];

    /// <summary>The latest remark; null if there is none.</summary>
    public Remark? Last { get; private set; }

    /// <summary>The number of the latest remark for which time slows; 0 if there is none.</summary>
    public int LastNotable { get; private set; }

    /// <summary>Whether the subject has not changed since the latest remark.</summary>
    public bool IsAtRemark { get; private set; }

    /// <summary>The time of the latest remark or change.</summary>
    public Instant ChangedAt { get; private set; }

    /// <summary>Returns the protocol's sentence for an event; its part before a colon is colored.</summary>
    internal static StageSentence? SentenceOf(in TraceStamp stamp, in NodeEvent what, Tone tone) =>
        RuleOf(stamp, what.Rule)?.Describe(stamp, what).Split(": ", 2) switch
        {
            [var lead, var detail] => new StageSentence($"{lead}:", tone, $"{detail}.") { Node = stamp.Node },
            [var lead] => new StageSentence($"{lead}.", tone) { Node = stamp.Node },
            _ => null,
        };

    internal static ProtocolRule? RuleOf(in TraceStamp stamp, Rule rule) =>
        stamp.Protocol?.FindRule(rule) ?? BuiltInRules.Find(rule);

    internal RemarkLog Copy() => (RemarkLog)MemberwiseClone();

    /// <summary>Returns whether the latest remark has a topic and was made at about a time.</summary>
    internal bool HasJustSaid(string topic, Instant at) => Last is { } last && last.Topic == topic
        && at - last.At <= AtOnce;

    internal void Add(Remark remark, string? label = null)
    {
        Last = remark with { Number = (Last?.Number ?? 0) + 1 };

        // Routine remarks must not push out one that waits to be said.
        Remarks = Remarks.RemoveAll(static earlier => earlier.Rank == RemarkRank.Routine).Add(Last);
        Remarks = Remarks.Count > MaxRemarks ? Remarks.RemoveAt(0) : Remarks;
        (IsAtRemark, ChangedAt) = (true, remark.At);
        if (remark.Rank == RemarkRank.Routine)
        {
            return;
        }

        LastNotable = Last.Number;
        if (label is not null)
        {
            Mark(new Moment(remark.At, label, remark.Sentence.Lead[0].Tone));
        }
    }

    /// <summary>Replaces the sentence of the latest remark, and the label of the latest moment.</summary>
    internal void Amend(StageSentence sentence, string? label = null)
    {
        if (Last is null)
        {
            return;
        }

        Last = Last with { Sentence = sentence };
        Remarks = Remarks.SetItem(Remarks.Count - 1, Last);
        if (label is not null && Moments is [.., var moment])
        {
            Moments = Moments.SetItem(Moments.Count - 1, moment with { Label = label });
        }
    }

    internal void Mark(Moment moment) =>
        Moments = (Moments.Count == MaxMoments ? Moments.RemoveAt(0) : Moments).Add(moment);

    internal void NoteChange(Instant at) => (IsAtRemark, ChangedAt) = (false, at);
}
