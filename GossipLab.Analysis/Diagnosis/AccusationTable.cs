namespace GossipLab.Analysis.Diagnosis;

/// <summary>How often each member had a problem with each other member.</summary>
public sealed class AccusationTable
{
    private readonly Dictionary<(int Accuser, int Accused), Accusations> _pairs = [];
    private readonly ClusterLog _log;
    private readonly Accusations[] _made;
    private readonly Accusations[] _received;

    /// <summary>Counts the problems in a log.</summary>
    /// <param name="log">The log.</param>
    public AccusationTable(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        _log = log;
        _made = new Accusations[log.Members.Count];
        _received = new Accusations[log.Members.Count];
        foreach (var found in log.Events)
        {
            Add(log, found);
        }
    }

    /// <summary>Whether no member had a problem with another.</summary>
    public bool IsEmpty => _pairs.Count == 0;

    /// <summary>Returns how often one member accused another.</summary>
    public Accusations Between(int accuser, int accused) => _pairs.GetValueOrDefault((accuser, accused));

    /// <summary>Returns how often a member accused others.</summary>
    public Accusations MadeBy(int member) => _made[member];

    /// <summary>Returns how often a member was accused.</summary>
    public Accusations ReceivedBy(int member) => _received[member];

    /// <summary>Returns the totals of a member. A total is 0 only if a log could have had such a line.</summary>
    /// <param name="member">Index of the member.</param>
    public AccusationTotals TotalsOf(int member)
    {
        var own = _log.Members[member];
        var others = _log.Members.Where((one, index) => index != member && one.HasLog).ToList();
        var hasProbes = _log.Program.ReportsProbes;
        return new AccusationTotals(
            Known(_received[member].Suspicions, hasProbes && others.Count > 0),
            Known(_made[member].Suspicions, hasProbes && own.HasLog),
            Known(_received[member].FailedPings, hasProbes && others.Exists(other => other.IsVerbose)),
            Known(_made[member].FailedPings, hasProbes && own.IsVerbose));

        static int? Known(int count, bool isLogged) => count > 0 || isLogged ? count : null;
    }

    private void Add(ClusterLog log, LogEvent found)
    {
        var accuser = found.Author;
        var accused = found.Subject;
        var one = found.Kind switch
        {
            LogEventKind.FailedPing => new Accusations(1, 0),
            LogEventKind.Suspicion => new Accusations(0, 1),
            // If the log of the accuser is missing, the accused one tells.
            LogEventKind.Refutation when !log.Members[found.Subject].HasLog => new Accusations(0, 1),
            _ => default,
        };
        if (one == default || accuser == accused)
        {
            return;
        }

        if (found.Kind == LogEventKind.Refutation)
        {
            (accuser, accused) = (accused, accuser);
        }

        _pairs[(accuser, accused)] = Between(accuser, accused) + one;
        _made[accuser] += one;
        _received[accused] += one;
    }
}

/// <summary>The problems of one member with all others. A number is null if the logs cannot show it.</summary>
/// <param name="Suspected">How often others suspected it.</param>
/// <param name="Suspects">How often it suspected others.</param>
/// <param name="Unanswered">Pings that it did not answer in time. Logged only at level DEBUG.</param>
/// <param name="GotNone">Pings to which it got no answer in time. Logged only at level DEBUG.</param>
public readonly record struct AccusationTotals(int? Suspected, int? Suspects, int? Unanswered, int? GotNone);

/// <summary>Numbers of problems that members had with others.</summary>
/// <param name="FailedPings">Number of pings without an answer in time. Logged only at level DEBUG.</param>
/// <param name="Suspicions">Number of suspicions: no answer by any way.</param>
public readonly record struct Accusations(int FailedPings, int Suspicions)
{
    /// <summary>Returns the sum of both.</summary>
    public static Accusations operator +(Accusations left, Accusations right) =>
        new(left.FailedPings + right.FailedPings, left.Suspicions + right.Suspicions);
}
