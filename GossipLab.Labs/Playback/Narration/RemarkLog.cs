using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>How much a remark matters.</summary>
public enum RemarkRank
{
    /// <summary>It is said if nothing follows it.</summary>
    Routine,

    /// <summary>Time slows for it. It is said unless later remarks are waiting, or it is old.</summary>
    Notable,

    /// <summary>An ending. Time waits for it, and it is said unless a command comes first.</summary>
    Essential,

    /// <summary>A command. Time waits for it. If time does not wait, it replaces the sentence on the stage.</summary>
    Command,
}

/// <summary>A sentence about one event, in contrast to a running count.</summary>
/// <param name="At">The time of the event.</param>
/// <param name="Rank">How much it matters.</param>
/// <param name="Sentence">The sentence.</param>
/// <param name="Condition">The condition under which the sentence is true. It is shown at no other time.</param>
public sealed record Remark(Instant At, RemarkRank Rank, StageSentence Sentence, RemarkCondition Condition)
{
    /// <summary>Whether a later command or event has made the sentence false.</summary>
    public bool IsEnded { get; init; }

    /// <summary>The member about which the sentence tells the opinion of others; null if it tells none.</summary>
    public NodeId? Member { get; init; }

    /// <summary>The only key that the sentence is about; null if there is no such key.</summary>
    public int? Key { get; init; }

    /// <summary>The node that has this opinion; null if the sentence counts several.</summary>
    public NodeId? Observer { get; init; }

    /// <summary>Counts the remarks of a run from 1.</summary>
    public int Number { get; init; }

    /// <summary>Remarks with one topic can be joined, such as two sets at once. Default empty.</summary>
    public string Topic { get; init; } = "";
}

/// <summary>The latest remarks and the named moments of a run.</summary>
public sealed class RemarkLog
{
    /// <summary>
    /// Maximum number of remarks that can wait to be said, and of routine ones that are kept beside them.
    /// </summary>
    public const int MaxRemarks = 8;

    /// <summary>Maximum number of moments. The oldest ones are joined into a stretch.</summary>
    public const int MaxMoments = 60;

    // Two requests that a client sends at once reach real nodes within this time.
    private static readonly TimeSpan AtOnce = TimeSpan.FromMilliseconds(250);

    // Most events need not look at the remarks.
    private bool _hasEndingRules;

    /// <summary>The latest remarks, oldest first.</summary>
    public ImmutableList<Remark> Remarks { get; private set; } = [];

    /// <summary>The named moments, oldest first.</summary>
    public ImmutableList<Moment> Moments { get; private set; } = [];

    /// <summary>The latest remark; null if there is none.</summary>
    public Remark? Last => Remarks.IsEmpty ? null : Remarks[^1];

    /// <summary>The number of the latest remark for which time slows; 0 if there is none.</summary>
    public int LastNotable { get; private set; }

    /// <summary>Whether the subject has not changed since the latest remark.</summary>
    public bool IsAtRemark { get; private set; }

    /// <summary>The time of the latest remark or change.</summary>
    public Instant ChangedAt { get; private set; }

    /// <summary>
    /// Returns the protocol's sentence for an event as a notable remark; null if it has none. The part before a colon
    /// is colored.
    /// </summary>
    internal static Remark? RemarkOf(IClusterFacts facts, in TraceStamp stamp, in NodeEvent what, Tone tone)
    {
        if (RuleOf(stamp, what.Rule) is not { } rule)
        {
            return null;
        }

        var condition = RemarkCondition.Of(facts, rule, stamp, what);
        return new Remark(stamp.At, RemarkRank.Notable, SentenceOf(rule, stamp, what, tone), condition)
        {
            Member = RemarkCondition.IsAboutOther(stamp, what) ? what.Subject : null,
            Observer = stamp.Node,
        };
    }

    /// <summary>Returns the sentence of a rule for an event. The part before a colon is colored.</summary>
    internal static StageSentence SentenceOf(ProtocolRule rule, in TraceStamp stamp, in NodeEvent what, Tone tone)
    {
        var parts = Capitalize(rule.Describe(stamp, what)).Split(": ", 2);
        var sentence = parts is [var lead, var detail]
            ? new StageSentence($"{lead}:", tone, $"{detail}.")
            : new StageSentence($"{parts[0]}.", tone);
        return sentence with { Node = stamp.Node };
    }

    internal static ProtocolRule? RuleOf(in TraceStamp stamp, Rule rule) =>
        stamp.Protocols?.FindRule(rule) ?? BuiltInRules.Find(rule);

    internal RemarkLog Copy() => (RemarkLog)MemberwiseClone();

    /// <summary>Returns whether the latest remark has a topic and was made at about a time.</summary>
    internal bool HasJustSaid(string topic, Instant at) => Last is { } last && last.Topic == topic
        && at - last.At <= AtOnce;

    /// <summary>Returns the time of the last command after a time that ended a partition or cut; else null.</summary>
    internal Instant? FindHealAfter(Instant start) =>
        Moments.FindLast(moment => moment.Network == NetworkChange.Heal && moment.At > start)?.At;

    internal void Add(Remark remark, string? label = null)
    {
        var number = (Last?.Number ?? 0) + 1;
        var remarks = Remarks.Add(remark with { Number = number });

        // Routine remarks must not push out one that waits to be said.
        var isRoutine = remark.Rank == RemarkRank.Routine;
        var alike = remarks.FindAll(one => (one.Rank == RemarkRank.Routine) == isRoutine);
        if (alike.Count > MaxRemarks)
        {
            remarks = remarks.RemoveAll(one => one.Number == alike[0].Number);
        }

        Keep(remarks);
        IsAtRemark = true;
        ChangedAt = remark.At;
        if (isRoutine)
        {
            if (label is not null)
            {
                MarkUnnamed(remark.At);
            }

            return;
        }

        LastNotable = number;
        if (label is not null)
        {
            Mark(new Moment(remark.At, label, remark.Sentence.Lead[0].Tone));
        }
    }

    /// <summary>Replaces the sentence of the latest remark, and the label of the latest moment.</summary>
    internal void Amend(StageSentence sentence, RemarkCondition condition, string? label = null)
    {
        if (Last is not { } last)
        {
            return;
        }

        var amended = last with { Sentence = sentence, Condition = condition, IsEnded = false };
        Keep(Remarks.SetItem(Remarks.Count - 1, amended));
        if (label is not null && Moments is [.., var moment])
        {
            Moments = Moments.SetItem(Moments.Count - 1, moment with { Label = label });
        }
    }

    /// <summary>Ends the remarks that a command makes false.</summary>
    internal void EndBy(ClusterCommand command) => End(condition => condition.IsEndedBy(command));

    /// <summary>Ends the remarks that a node makes false by running a rule.</summary>
    internal void EndBy(in TraceStamp stamp, Rule rule)
    {
        if (_hasEndingRules && AwaitsRuleOf(stamp.Node))
        {
            EndBy(stamp.Node, stamp.NameOf(rule));
        }
    }

    internal void Mark(Moment moment)
    {
        if (Moments.Count == MaxMoments)
        {
            var oldest = Moment.Stretch(Moments[0].At, Moments.Take(2).Max(one => one.Until ?? one.At));
            Moments = Moments.RemoveAt(0).SetItem(0, oldest);
        }

        Moments = Moments.Add(moment);
    }

    internal void NoteChange(Instant at)
    {
        IsAtRemark = false;
        ChangedAt = at;
    }

    // The name of a node stays as it is.
    private static string Capitalize(string text) =>
        text is [] or ['n', >= '0' and <= '9', ..] ? text : $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    private void MarkUnnamed(Instant at)
    {
        var last = Moments.FindLastIndex(static moment => !moment.IsMinor);
        if (last >= 0 && Moments[last].Until is not null)
        {
            Moments = Moments.SetItem(last, Moments[last] with { Until = at });
        }
        else
        {
            Mark(Moment.Stretch(at, at));
        }
    }

    private bool AwaitsRuleOf(NodeId node)
    {
        foreach (var remark in Remarks)
        {
            if (!remark.IsEnded && remark.Condition.Reporter == node)
            {
                return true;
            }
        }

        return false;
    }

    private void EndBy(NodeId node, string rule) =>
        End(condition => condition.Reporter == node && condition.EndingRules.Contains(rule));

    private void End(Func<RemarkCondition, bool> isEnded)
    {
        if (Remarks.Exists(remark => !remark.IsEnded && isEnded(remark.Condition)))
        {
            Keep(Remarks.ConvertAll(remark => remark with { IsEnded = remark.IsEnded || isEnded(remark.Condition) }));
        }
    }

    private void Keep(ImmutableList<Remark> remarks)
    {
        Remarks = remarks;
        _hasEndingRules = remarks.Exists(static remark => !remark.IsEnded && remark.Condition.EndingRules.Count > 0);
    }
}
