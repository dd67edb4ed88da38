using GossipLab.Labs.Clusters;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>How far the caption is with the remarks of the narrator.</summary>
public enum CaptionState
{
    /// <summary>Nothing needs time.</summary>
    Idle,

    /// <summary>A notable remark is being read.</summary>
    Reading,

    /// <summary>A notable remark waits to be shown.</summary>
    Behind,
}

/// <summary>
/// Chooses the sentence on the stage. A sentence stays long enough to be read, but its numbers follow the stage.
/// </summary>
public sealed class CaptionWriter
{
    /// <summary>Time for which a sentence stays while time runs: 2.5 s.</summary>
    public static readonly TimeSpan ReadingTime = TimeSpan.FromSeconds(2.5);

    private TimeSpan? _shownAt;
    private Remark? _remark;
    private int _said;
    private int _phase;

    /// <summary>The sentence on the stage.</summary>
    public StageSentence Sentence { get; private set; } = StageSentence.None;

    /// <summary>Counts the sentences. One whose numbers were updated is the same sentence.</summary>
    public int Count { get; private set; }

    /// <summary>Drops the remarks so far, so that the result of a visitor's action is said at once.</summary>
    public void Skip(Narrator narrator) => (_said, _shownAt) = (narrator.Log.Last?.Number ?? 0, null);

    /// <summary>Returns whether time should slow down for the reader.</summary>
    /// <param name="narrator">The narrator.</param>
    /// <param name="wall">Wall-clock time since an arbitrary start.</param>
    public CaptionState StateAt(Narrator narrator, TimeSpan wall) =>
        narrator.Log.LastNotable > _said ? CaptionState.Behind
        : _remark is { Rank: not RemarkRank.Routine } && wall - _shownAt < ReadingTime ? CaptionState.Reading
        : CaptionState.Idle;

    /// <summary>Shows the next sentence if the present one has been read.</summary>
    /// <param name="narrator">The narrator.</param>
    /// <param name="wall">Wall-clock time since an arbitrary start.</param>
    /// <param name="isPaused">Whether time stands still. The sentence is then about the present moment.</param>
    public void Update(Narrator narrator, TimeSpan wall, bool isPaused)
    {
        var remarks = narrator.Log.Remarks;
        if (!isPaused && wall - _shownAt < ReadingTime)
        {
            Refresh(narrator);
            return;
        }

        var waiting = isPaused ? [] : remarks.FindAll(one => one.Number > _said && one.Rank != RemarkRank.Routine);
        var next = waiting.Find(one => one.Rank == RemarkRank.Essential) ?? waiting.LastOrDefault() ?? narrator.Remark;
        _said = waiting.Count > 0 && next is not null ? next.Number : narrator.Log.Last?.Number ?? 0;
        var (sentence, phase) = next is null ? narrator.Describe() : (next.Sentence, -1);
        var isNew = next?.Number != _remark?.Number || phase != _phase || sentence.Detail != Sentence.Detail
            || Count == 0;
        (Sentence, _remark, _phase) = (sentence, next, phase);
        if (isNew)
        {
            Count++;

            // The description of a cluster in which nothing has happened gives way at once.
            _shownAt = remarks.IsEmpty ? null : wall;
        }
    }

    /// <summary>Returns a view with the sentence, the subject, the running rule and the moments.</summary>
    public TView AddTo<TView>(TView view, Narrator narrator, IReadOnlyList<Moment> moments)
        where TView : ClusterView => view with
        {
            Sentence = Sentence.With(view.Names),
            Subject = narrator.Subject,
            RunningRule = narrator.RunningRule,
            Moments = moments,
        };

    private void Refresh(Narrator narrator)
    {
        if (_remark is { } shown)
        {
            Sentence = (narrator.Log.Remarks.Find(one => one.Number == shown.Number) ?? shown).Sentence;
            return;
        }

        // An explanation that is no longer true is removed, not replaced.
        var (present, phase) = narrator.Describe();
        Sentence = Sentence with { Lead = present.Lead, Detail = phase == _phase ? Sentence.Detail : "" };
    }
}
