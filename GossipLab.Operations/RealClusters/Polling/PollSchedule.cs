using GossipLab.Core.Primitives;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Decides which member to ask next: at most one question at a time per member, and a limited number per second for all
/// of them together. Members that do not answer are asked less often. Has no clock of its own.
/// </summary>
internal sealed class PollSchedule
{
    /// <summary>Time between two questions to one member, if the total rate allows it.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Time between two questions to any members. An answer costs an agent about 1 ms of processor time, so this is the
    /// lowest rate at which the answers of 50 members stay younger than 3 s.
    /// </summary>
    public static readonly TimeSpan Spacing = TimeSpan.FromMilliseconds(54);

    /// <summary>Longest pause after failures.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(15);

    // Alertmanager serializes all its silences for each answer. The longest interval still sees a member that left.
    private const double BytesPerSecond = 20_000;
    private const double MaxIntervalSeconds = 20;

    // An answer that takes longer is no longer evidence of the present.
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);

    private readonly List<Slot> _members = [];
    private Instant _nextFree;

    /// <summary>The time of the next question; <see cref="Instant.Max"/> while all members are being asked.</summary>
    public Instant NextAt
    {
        get
        {
            var first = _members.Count == 0 ? Instant.Max : _members.Min(member => member.DueAt);
            return first > _nextFree ? first : _nextFree;
        }
    }

    /// <summary>Adds a member, which is asked as soon as possible.</summary>
    public void Add(Instant now) => _members.Add(new Slot(now, 0));

    /// <summary>Returns the member to ask now.</summary>
    /// <param name="now">The present time.</param>
    /// <param name="member">The index of the member in the order in which members were added.</param>
    public bool TryTake(Instant now, out int member)
    {
        member = -1;
        if (now < NextAt)
        {
            return false;
        }

        var due = _members.MinBy(slot => slot.DueAt);
        member = _members.IndexOf(due);
        _members[member] = due with { DueAt = Instant.Max };
        _nextFree = now + Spacing;
        return true;
    }

    /// <summary>Records that a question was answered. After a large answer, the member is asked later.</summary>
    public void OnAnswered(int member, Instant now, long bytes = 0) =>
        _members[member] = new Slot(now + IntervalFor(bytes), 0);

    /// <summary>Returns how long an answer counts as fresh: until the next one is overdue.</summary>
    /// <param name="bytes">The size of the answer.</param>
    /// <param name="members">The number of members that are asked in turn.</param>
    public static TimeSpan LifetimeOf(long bytes, int members) => IntervalFor(bytes) + members * Spacing + Slack;

    /// <summary>Does not ask a member for the longest pause, unless it is being asked.</summary>
    public void Postpone(int member, Instant now)
    {
        if (_members[member].DueAt != Instant.Max)
        {
            _members[member] = _members[member] with { DueAt = now + MaxPause };
        }
    }

    /// <summary>Records that a question failed. The pause doubles with each failure.</summary>
    public void OnFailed(int member, Instant now)
    {
        var failures = _members[member].Failures;
        var pause = FirstPause * (1 << Math.Min(failures, 10));
        _members[member] = new Slot(now + (pause < MaxPause ? pause : MaxPause), failures + 1);
    }

    /// <summary>Asks a member soon, because another one reported that it is alive again or has moved.</summary>
    public void AskSoon(int member, Instant now)
    {
        if (_members[member].DueAt != Instant.Max)
        {
            _members[member] = new Slot(now, 0);
        }
    }

    private static TimeSpan IntervalFor(long bytes) =>
        TimeSpan.FromSeconds(Math.Clamp(bytes / BytesPerSecond, Interval.TotalSeconds, MaxIntervalSeconds));

    private readonly record struct Slot(Instant DueAt, int Failures);
}
