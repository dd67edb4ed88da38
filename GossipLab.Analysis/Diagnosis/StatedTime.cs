namespace GossipLab.Analysis.Diagnosis;

/// <summary>What a time in the logs tells about the start of a fault.</summary>
public enum TimeBasis
{
    /// <summary>The fault was noticed then. It began earlier, by a time that the logs do not tell.</summary>
    Noticed,

    /// <summary>The fault began then: its member says so itself.</summary>
    Exact,

    /// <summary>No line shows that all was well before, so the fault can be much older than the logs.</summary>
    Open,

    /// <summary>Its member was missed then, perhaps because of another fault. This one can have begun later.</summary>
    Missed,

    /// <summary>Its member had ended by then, as a closed connection or a new start shows.</summary>
    Latest,
}

/// <summary>The start of a fault or of a state. Its text claims no more than its basis allows.</summary>
/// <param name="At">Time of the first line that shows it, since the start of year 1.</param>
/// <param name="Basis">What that time tells about the real start.</param>
public readonly record struct StatedTime(TimeSpan At, TimeBasis Basis)
{
    /// <summary>Returns the start with its time of day. An answer uses <see cref="Write"/>.</summary>
    public override string ToString() => Write(default);

    /// <summary>Returns the start of something that lasts, such as "noticed at 16:23:45".</summary>
    internal string Write(TimeFormat times) => Basis switch
    {
        TimeBasis.Exact => $"since {times.Write(At)}",
        TimeBasis.Latest => $"since {times.Write(At)} at the latest",
        TimeBasis.Open => $"since {times.Write(At)} or earlier",
        TimeBasis.Missed => $"missed at {times.Write(At)}",
        _ => $"noticed at {times.Write(At)}",
    };

    /// <summary>Returns the time from this start to an end, such as "16:23:45 to 16:24:24".</summary>
    internal string Until(TimeSpan end, TimeFormat times)
    {
        var from = times.Write(At);
        var to = times.Write(end);
        return Basis switch
        {
            TimeBasis.Exact => $"{from} to {to}",
            TimeBasis.Latest => $"since {from} at the latest, until {to}",
            TimeBasis.Open => $"{from} or earlier to {to}",
            TimeBasis.Missed => $"missed at {from}, until {to}",
            _ => $"noticed at {from}, until {to}",
        };
    }
}
