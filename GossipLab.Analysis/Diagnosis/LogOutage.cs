namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time in which others suspected a member or listed it as failed.</summary>
public sealed class LogOutage
{
    // Every member is probed about once per probe interval by somebody, so a suspicion is repeated within seconds.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(15);

    // The result of a connection is logged just before the suspicion that follows from it.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    private readonly HashSet<int> _accusers = [];

    private LogOutage(LogEvent first)
    {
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
    public bool IsFailed { get; private set; }

    /// <summary>Whether its machine accepted connections while the process sent no answer.</summary>
    public bool IsListening { get; private set; }

    /// <summary>Whether its machine refused connections, so that no process was listening.</summary>
    public bool IsRefusing { get; private set; }

    /// <summary>Whether connections to its machine were neither accepted nor refused.</summary>
    public bool IsUnreachable { get; private set; }

    /// <summary>The members that got no answer from it themselves. Others may repeat what these say.</summary>
    public IReadOnlySet<int> Accusers => _accusers;

    /// <summary>Finds the outages of all members, in the order of their start.</summary>
    /// <param name="log">The events.</param>
    public static IReadOnlyList<LogOutage> Find(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        var latest = new LogOutage?[log.Members.Count];
        var connections = new LogEvent?[log.Members.Count];
        var outages = new List<LogOutage>();
        foreach (var found in log.Events)
        {
            switch (found.Kind)
            {
                case LogEventKind.Suspicion or LogEventKind.DeclaredFailed or LogEventKind.Failed:
                    if (latest[found.Subject] is not { } current || current.IsOver(found.At))
                    {
                        current = new LogOutage(found);
                        latest[found.Subject] = current;
                        outages.Add(current);
                        current.AddConnection(connections[found.Subject]);
                    }

                    current.Add(found);
                    break;
                case LogEventKind.ConnectionSilent or LogEventKind.ConnectionRefused or LogEventKind.ConnectionTimeout:
                    connections[found.Subject] = found;
                    latest[found.Subject]?.AddConnection(found);
                    break;
                case LogEventKind.Joined or LogEventKind.OnlyTcpAnswered:
                    latest[found.Subject]?.Return(found.At);
                    break;
                case LogEventKind.Refutation:
                    latest[found.Author]?.Return(found.At);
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

    private void Add(LogEvent found)
    {
        To = found.At;
        IsFailed |= found.IsFailure;
        if (found.Kind == LogEventKind.Suspicion)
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

    private void Return(TimeSpan at) => ReturnedAt = at;
}
