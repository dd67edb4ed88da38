using GossipLab.Labs.Visitors;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// Selects the job that has the next turn. Jobs with an open page have priority. Among them, each IP address gets an
/// equal share of the processor time, which its visitors share equally. The jobs of one visitor are processed one
/// after the other, short ones first. Not thread-safe.
/// </summary>
/// <param name="shortJob">
/// A job counts as short until it has used this much time. Short jobs do not wait for other jobs of the same visitor.
/// </param>
internal sealed class RunQueue(TimeSpan shortJob)
{
    private readonly List<RunJob> _jobs = [];
    private readonly Dictionary<RunJob, Share> _shares = [];
    private readonly Share _all = new(null);

    /// <summary>The unfinished jobs in the order in which they were submitted.</summary>
    public IReadOnlyList<RunJob> Jobs => _jobs;

    /// <summary>Adds a job.</summary>
    public void Add(RunJob job)
    {
        var owner = job.Owner;
        var address = FindShare(other => other == owner || owner.SharesAddressWith(other))?.Whole ?? new Share(_all);
        _shares.Add(job, FindShare(other => other == owner) ?? new Share(address));
        _jobs.Add(job);
    }

    /// <summary>Removes a job.</summary>
    public void Remove(RunJob job)
    {
        _jobs.Remove(job);
        _shares.Remove(job);
    }

    /// <summary>Selects the job that has the next turn, and counts the turn as begun.</summary>
    /// <param name="isOpen">Returns whether a job may have a turn.</param>
    /// <returns>The selected job; null if no job may have one.</returns>
    public RunJob? Next(Func<RunJob, bool> isOpen)
    {
        var next = _jobs.Where(isOpen).OrderByDescending(job => job.HasPage)
            .ThenBy(job => _shares[job].Whole?.Rank).ThenBy(job => _shares[job].Rank)
            .ThenByDescending(IsShort).FirstOrDefault(); // The sort is stable: equal jobs keep their order.
        if (next is not null)
        {
            Begin(next);
        }

        return next;
    }

    /// <summary>Records the start of a turn.</summary>
    public void Begin(RunJob job)
    {
        job.Measuring++;
        _shares[job].Begin();
    }

    /// <summary>Records the end of a turn.</summary>
    /// <param name="job">The job of the turn.</param>
    /// <param name="took">The length of the turn.</param>
    public void End(RunJob job, TimeSpan took)
    {
        job.Measuring--;
        job.UsedTime += took;
        _shares[job].End(took);
    }

    /// <summary>Returns the number of jobs that are processed before a job; 0 if its runs are being measured.</summary>
    public int PositionOf(RunJob job)
    {
        var place = _jobs.IndexOf(job);
        return place < 0 || job.Measuring > 0 ? 0 : _jobs.Index().Count(other => IsAhead(other.Item, other.Index));

        bool IsAhead(RunJob other, int otherPlace)
        {
            if (other.HasPage != job.HasPage)
            {
                return other.HasPage;
            }

            if (other.Owner != job.Owner)
            {
                return false;
            }

            return IsShort(other) == IsShort(job) ? otherPlace < place : IsShort(other);
        }
    }

    private bool IsShort(RunJob job) => job.UsedTime < shortJob;

    private Share? FindShare(Func<VisitorId, bool> isOwner) =>
        _jobs.Find(job => isOwner(job.Owner)) is { } found ? _shares[found] : null;

    // The usage of the server, an address or a visitor, as in start-time fair queueing (Goyal, Vin and Cheng, 1996).
    private sealed class Share(Share? whole)
    {
        private int _turns;
        private TimeSpan _used = whole?._usedByLastPartAtEnd ?? TimeSpan.Zero; // A newcomer starts level.
        private TimeSpan _usedByLastPartAtEnd;
        private TimeSpan _usedByLastPart;

        public Share? Whole => whole;

        // Time without turns gives no priority later.
        public (int Turns, TimeSpan Used) Rank =>
            (_turns, whole is not null && whole._usedByLastPart > _used ? whole._usedByLastPart : _used);

        public void Begin()
        {
            _used = Rank.Used;
            _turns++;
            whole?.Begin(this);
        }

        public void End(TimeSpan took)
        {
            _turns--;
            _used += took;
            whole?.End(this, took);
        }

        private void Begin(Share part)
        {
            _usedByLastPart = part._used;
            Begin();
        }

        private void End(Share part, TimeSpan took)
        {
            _usedByLastPartAtEnd = part._used;
            End(took);
        }
    }
}
