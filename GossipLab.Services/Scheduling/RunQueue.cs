using GossipLab.Labs.Visitors;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// Selects the job whose run is measured next. Jobs with an open page have priority. Among them, each visitor gets an
/// equal share of the processor time. The jobs of one visitor are processed one after the other, short ones first. Not
/// thread-safe.
/// </summary>
/// <param name="shortJob">
/// A job counts as short until it has used this much time. Short jobs do not wait for other jobs of the same visitor.
/// </param>
internal sealed class RunQueue(TimeSpan shortJob)
{
    private readonly List<RunJob> _jobs = [];
    private readonly Dictionary<VisitorId, Share> _shares = [];

    /// <summary>The unfinished jobs in the order in which they were submitted.</summary>
    public IReadOnlyList<RunJob> Jobs => _jobs;

    /// <summary>Adds a job.</summary>
    public void Add(RunJob job)
    {
        if (!_shares.ContainsKey(job.Owner))
        {
            // A new visitor starts with the lowest used time, because time without jobs must not give priority later.
            var least = _shares.Count == 0 ? TimeSpan.Zero : _shares.Values.Min(share => share.Used);
            _shares.Add(job.Owner, new Share { Used = least });
        }

        _jobs.Add(job);
    }

    /// <summary>Removes a job.</summary>
    public void Remove(RunJob job)
    {
        _jobs.Remove(job);
        if (!_jobs.Exists(other => other.Owner == job.Owner))
        {
            _shares.Remove(job.Owner);
        }
    }

    /// <summary>Selects the job whose run is measured next, and counts the run as started.</summary>
    /// <param name="isOpen">Returns whether a job may have an open run.</param>
    /// <returns>The selected job; null if no job has an open run.</returns>
    public RunJob? Next(Func<RunJob, bool> isOpen)
    {
        var next = _jobs.Where(isOpen).OrderByDescending(job => job.HasPage)
            .ThenBy(job => _shares[job.Owner].Measuring).ThenBy(job => _shares[job.Owner].Used)
            .ThenByDescending(IsShort).FirstOrDefault(); // The sort is stable: equal jobs keep their order.
        if (next is not null)
        {
            next.Measuring++;
            _shares[next.Owner].Measuring++;
        }

        return next;
    }

    /// <summary>Records the end of a run.</summary>
    /// <param name="job">The job of the run.</param>
    /// <param name="took">Time that a thread worked on the run.</param>
    public void End(RunJob job, TimeSpan took)
    {
        var share = _shares[job.Owner];
        job.Measuring--;
        job.UsedTime += took;
        share.Measuring--;
        share.Used += took;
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

    // The usage of one visitor.
    private sealed class Share
    {
        public int Measuring { get; set; }

        public TimeSpan Used { get; set; }
    }
}
