namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time in which others suspected a member or listed it as failed.</summary>
public sealed class LogOutage
{
    // Every member is probed about once per probe interval by somebody, so a suspicion is repeated within seconds.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(15);

    // The result of a connection is logged just before the suspicion that follows from it.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    private const int MaxFew = 3;
    private static readonly TimeSpan NewFault = TimeSpan.FromSeconds(10);

    private readonly HashSet<int> _accusers = [];
    private readonly HashSet<int> _listers = [];
    private TimeSpan? _failedAt;
    private LogOutage? _earlier; // An outage that only a few reported, and that had not ended at the start of this one.

    private LogOutage(LogEvent first)
    {
        First = first;
        Member = first.Subject;
        From = first.At;
        To = first.At;
    }

    /// <summary>Index of the member.</summary>
    public int Member { get; }

    /// <summary>Time of the first suspicion.</summary>
    public TimeSpan From { get; }

    /// <summary>Time of the last suspicion or declaration of failure.</summary>
    public TimeSpan To { get; private set; }

    /// <summary>Time at which it refuted or was listed as alive again; null if that never happened.</summary>
    public TimeSpan? ReturnedAt { get; private set; }

    /// <summary>Time at which the outage ended, as far as the logs tell.</summary>
    public TimeSpan End => ReturnedAt is { } back && back > To ? back : To;

    /// <summary>Whether a member listed it as failed.</summary>
    public bool IsFailed => _failedAt is not null;

    /// <summary>Whether it was listed as failed, and not as alive again.</summary>
    public bool IsOpen => IsFailed && !(ReturnedAt >= _failedAt);

    /// <summary>Whether its machine accepted connections while the process sent no answer.</summary>
    public bool IsListening { get; private set; }

    /// <summary>Whether its machine refused connections, so that no process was listening.</summary>
    public bool IsRefusing { get; private set; }

    /// <summary>Whether connections to its machine were neither accepted nor refused.</summary>
    public bool IsUnreachable { get; private set; }

    /// <summary>The members that got no answer from it themselves. Others may repeat what these say.</summary>
    public IReadOnlySet<int> Accusers => _accusers;

    /// <summary>The members that listed it as failed. Of a large cluster, only some are known.</summary>
    public IReadOnlySet<int> Listers => _listers;

    /// <summary>The line with which it begins.</summary>
    internal LogEvent First { get; }

    /// <summary>The first line that lists it as failed; null if there is none.</summary>
    internal LogEvent? FirstFailure { get; private set; }

    /// <summary>Finds the outages of all members, in the order of their start.</summary>
    /// <param name="log">The events.</param>
    public static IReadOnlyList<LogOutage> Find(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        var authors = log.Members.Count(member => member.HasFile);
        var latest = new LogOutage?[2 * log.Members.Count]; // For each pool.
        var connections = new LogEvent?[latest.Length];
        var outages = new List<LogOutage>();
        foreach (var found in log.Events)
        {
            var pool = found.IsSecondPool ? log.Members.Count : 0;
            var place = pool + found.Subject;
            switch (found.Kind)
            {
                case var kind when kind == LogEventKind.Suspicion || found.IsFailure:
                    var current = latest[place];
                    if (current is null || current.IsOver(found.At) || current.IsOfFewOthers(found, authors))
                    {
                        current = new LogOutage(found) { _earlier = current is { IsOpen: true } ? current : null };
                        latest[place] = current;
                        outages.Add(current);
                        current.AddConnection(connections[place]);
                    }

                    current.Add(found);
                    break;
                case LogEventKind.ConnectionSilent or LogEventKind.ConnectionRefused or LogEventKind.ConnectionTimeout:
                    connections[place] = found;
                    latest[place]?.AddConnection(found);
                    break;
                case LogEventKind.Joined when found.Author == found.Subject && latest[place] is { IsOpen: true }:
                    break; // A process that starts lists itself, also if it reaches nobody.
                case LogEventKind.Joined or LogEventKind.OnlyTcpAnswered:
                    latest[place]?.Return(found.At);
                    break;
                case LogEventKind.Refutation:
                    latest[pool + found.Author]?.Return(found.At);
                    break;
            }
        }

        return outages;
    }

    /// <summary>Returns whether the outage lasts at a time.</summary>
    /// <param name="time">The time.</param>
    public bool Contains(TimeSpan time) => time >= From - Moment && (time <= End || ReturnedAt is null);

    private bool IsOver(TimeSpan now) => ReturnedAt is { } back && back > To
        ? now - back > Moment : !IsFailed && now - To > MaxPause;

    // A member that is cut off lists all others as failed. If one of these then really fails, that is another outage.
    private bool IsOfFewOthers(LogEvent found, int authors)
    {
        if (found.Kind != LogEventKind.Suspicion || found.At - From <= NewFault || _accusers.Count > MaxFew
            || _listers.Count > MaxFew)
        {
            return false;
        }

        var known = _accusers.Union(_listers).ToList();
        return IsFailed && !known.Contains(found.Author) && known.Count <= MaxFew && 2 * known.Count < authors;
    }

    private void Add(LogEvent found)
    {
        To = found.At;
        if (found.IsFailure)
        {
            _failedAt = found.At;
            FirstFailure ??= found;
            _listers.Add(found.Author);
        }
        else
        {
            _accusers.Add(found.Author);
        }
    }

    private void AddConnection(LogEvent? found)
    {
        if (found is { } connection && Contains(connection.At))
        {
            IsListening |= connection.Kind == LogEventKind.ConnectionSilent;
            IsRefusing |= connection.Kind == LogEventKind.ConnectionRefused;
            IsUnreachable |= connection.Kind == LogEventKind.ConnectionTimeout;
        }
    }

    // Members that were away themselves learn of the return later.
    private void Return(TimeSpan at)
    {
        if (!(ReturnedAt > To) || at - ReturnedAt <= Moment)
        {
            ReturnedAt = at;
        }

        if (_earlier is not null)
        {
            _earlier.ReturnedAt = at;
            _earlier = null;
        }
    }
}
