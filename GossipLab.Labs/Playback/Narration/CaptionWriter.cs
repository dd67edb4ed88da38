using GossipLab.Labs.Clusters;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>What the caption asks of a pace that waits for it. Each state but the first holds commands back.</summary>
public enum CaptionState
{
    /// <summary>Nothing needs time.</summary>
    Idle,

    /// <summary>A sentence that needs no slower time is being read.</summary>
    Following,

    /// <summary>A notable remark is being read.</summary>
    Reading,

    /// <summary>A notable remark waits to be shown.</summary>
    Behind,

    /// <summary>A sentence that has not been read could be false, or late, a moment from now.</summary>
    Still,
}

/// <summary>
/// Chooses the sentence on the stage. A remark stays long enough to be read, but never longer than it is true. Between
/// remarks it describes the subject, with numbers that follow the stage.
/// </summary>
public sealed class CaptionWriter
{
    /// <summary>Time for which a sentence stays while time runs, if it is true for so long: 2.5 s.</summary>
    public static readonly TimeSpan ReadingTime = TimeSpan.FromSeconds(2.5);

    // If time has not waited for a notable remark, it is no news after this time of the run.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    private TimeSpan? _shownAt;
    private Remark? _remark;
    private string? _claim;
    private int _said;

    // The sentence with which a playback begins is no news, and gives way to the next remark.
    private bool _isKnown;

    /// <summary>The sentence on the stage.</summary>
    public StageSentence Sentence { get; private set; } = StageSentence.None;

    /// <summary>Counts the sentences. One whose numbers were updated is the same sentence.</summary>
    public int Count { get; private set; }

    /// <summary>Drops the remarks so far, so that the result of a visitor's action is said at once.</summary>
    public void Skip(Narrator narrator)
    {
        DropRemarks(narrator);
        _shownAt = null;
    }

    /// <summary>Returns how time should wait for the reader.</summary>
    /// <param name="narrator">The narrator.</param>
    /// <param name="wall">Wall-clock time since an arbitrary start.</param>
    public CaptionState StateAt(Narrator narrator, TimeSpan wall)
    {
        var waiting = FindWaiting(narrator);
        var needsTime = IsUnread(wall) && !_isKnown;
        var isRemarkUnread = needsTime && _remark is { Rank: not RemarkRank.Routine };
        if ((isRemarkUnread && _remark is { Condition.IsFleeting: true })
            || waiting.Exists(static remark => remark.Rank != RemarkRank.Notable || remark.Condition.IsFleeting))
        {
            return CaptionState.Still;
        }

        if (waiting.Count > 0)
        {
            return CaptionState.Behind;
        }

        if (isRemarkUnread)
        {
            return CaptionState.Reading;
        }

        return needsTime ? CaptionState.Following : CaptionState.Idle;
    }

    /// <summary>Shows the next sentence if the present one has been read, or is no longer true.</summary>
    /// <param name="narrator">The narrator.</param>
    /// <param name="wall">Wall-clock time since an arbitrary start.</param>
    /// <param name="isPaused">Whether time stands still. The sentence is then about the present moment.</param>
    /// <returns>Whether the caption has changed in more than its numbers, so that it must be shown at once.</returns>
    public bool Update(Narrator narrator, TimeSpan wall, bool isPaused)
    {
        var before = (Count, _claim);
        if (isPaused)
        {
            Show(narrator.Remark, narrator, wall);
            DropRemarks(narrator);
        }
        else
        {
            Continue(narrator, wall);
        }

        return (Count, _claim) != before;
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

    private bool IsUnread(TimeSpan wall) => wall - _shownAt < ReadingTime;

    private void DropRemarks(Narrator narrator)
    {
        _said = narrator.Log.Last?.Number ?? 0;

        // A command of this very moment is news.
        _isKnown = narrator.Remark is not { Rank: RemarkRank.Command } command || command.At < narrator.Now;
    }

    private List<Remark> FindWaiting(Narrator narrator) =>
    [
        .. narrator.Log.Remarks.Where(remark => remark.Number > _said && remark.Rank != RemarkRank.Routine
            && (remark.Rank != RemarkRank.Notable || narrator.Now - remark.At <= MaxAge) && narrator.CanSay(remark)),
    ];

    // If time has not waited, a command replaces any sentence, and an ending one that matters less.
    private Remark? FindOverdue(List<Remark> waiting, Narrator narrator)
    {
        var passed = waiting.FindAll(remark => remark.At < narrator.Now);
        if (passed.FindLast(static remark => remark.Rank == RemarkRank.Command) is { } command)
        {
            return command;
        }

        return _remark is { Rank: RemarkRank.Command or RemarkRank.Essential }
            ? null
            : passed.Find(static remark => remark.Rank == RemarkRank.Essential);
    }

    private void Continue(Narrator narrator, TimeSpan wall)
    {
        var waiting = FindWaiting(narrator);
        var next = waiting.Find(static remark => remark.Rank != RemarkRank.Notable) ?? waiting.LastOrDefault();
        if (FindOverdue(waiting, narrator) is { } overdue)
        {
            Show(overdue, narrator, wall);
        }
        else if (!IsUnread(wall) || (_isKnown && next is not null))
        {
            Show(next ?? narrator.Remark, narrator, wall);
        }
        else if (_remark is null)
        {
            RefreshState(narrator);
        }
        else if (narrator.Log.Remarks.Find(one => one.Number == _remark.Number) is { } same && narrator.CanSay(same))
        {
            Show(same, narrator, wall); // It may have been amended.
        }
        else
        {
            Show(next, narrator, wall); // Not a routine remark, which may be false again before it is read.
        }
    }

    // Without a remark, shows the state of the subject.
    private void Show(Remark? remark, Narrator narrator, TimeSpan wall)
    {
        var (sentence, claim) = remark is null ? narrator.Describe() : new(remark.Sentence, remark.Sentence.Text);
        var isNew = remark is null
            ? _remark is not null || claim != _claim || sentence.Detail != Sentence.Detail
            : remark.Number != _remark?.Number;
        var isNews = remark?.Number > _said;

        // A remark and the state before or after it can have the same words, which need not be read twice.
        var isRepeated = _shownAt is not null && sentence.Text == Sentence.Text;
        Sentence = sentence;
        _claim = claim;
        _remark = remark;
        _said = Math.Max(_said, remark?.Number ?? 0);
        if (isNew)
        {
            Count++;
            _isKnown &= _shownAt is null && !isNews;
        }

        if (isNew && !isRepeated)
        {
            // The description of a cluster in which nothing has happened gives way at once.
            _shownAt = narrator.Log.Remarks.IsEmpty ? null : wall;
        }
    }

    // An explanation that is no longer true is removed, not replaced.
    private void RefreshState(Narrator narrator)
    {
        var (present, claim) = narrator.Describe();
        Sentence = Sentence with { Lead = present.Lead };
        if (claim != _claim)
        {
            Sentence = present with { Detail = "" };
            _claim = claim;
        }
    }
}
