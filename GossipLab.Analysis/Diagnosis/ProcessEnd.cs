namespace GossipLab.Analysis.Diagnosis;

/// <summary>How a process ended, and whether it was started again.</summary>
internal enum EndKind
{
    Stopped,
    StoppedOrHung,
    Restarted,
    ShutDown,
    ShutDownAndRestarted,
}

/// <summary>The time in which a member was missed because its process had ended.</summary>
internal sealed record ProcessEnd(int Member, TimeSpan From, TimeSpan To)
{
    public LogEvent? Restart { get; init; }

    public LogEvent? Shutdown { get; init; }

    // The last sign that it ran while it was missed for another fault.
    public TimeSpan? RanAt { get; init; }

    public LogOutage? Outage { get; init; }

    // When its connections were closed, if a line tells.
    public TimeSpan? EndedAt { get; init; }

    public bool IsRefusing { get; init; }

    // Only the time ties a closed connection to this member.
    public bool IsByElimination => EndedAt is not null && !IsRefusing;

    // The program writes the same lines about a process that hangs.
    public bool MayHang { get; init; }

    // No line names it: it was silent when the others lost the majority.
    public bool IsUnheard => Outage?.First.Kind == LogEventKind.Unheard;

    public bool IsListedAsFailed => Outage is { IsFailed: true };

    // The process that was replaced had accepted connections, and sent no answer.
    public bool HasHung => Outage is { IsListening: true, IsFailed: true } && From < Restart?.At;

    public TimeSpan Start => Shutdown?.At ?? EndedAt ?? From;

    public TimeSpan? Until => Restart?.At ?? (Outage is { IsOpen: false, ReturnedAt: { } back } ? back : null);

    public EndKind Kind => this switch
    {
        { Shutdown: not null, Restart: null } => EndKind.ShutDown,
        { Shutdown: not null } => EndKind.ShutDownAndRestarted,
        { Restart: not null } => EndKind.Restarted,
        { MayHang: true } => EndKind.StoppedOrHung,
        _ => EndKind.Stopped,
    };

    // One that is cut off misses all others.
    public bool WasMissedBeforeShutdown(LogFacts facts) => Outage?.From < Shutdown?.At
        && (!facts.Log.Program.ReportsProbes || Onsets.HasCredibleWitness(facts, Outage, Shutdown?.At));

    // A leave that was sent behind a cut can arrive after the next start, and the new process has to refute it.
    public string? DescribeLateVerdict(LogFacts facts) =>
        Outage is { FirstFailure: { } verdict, IsOpen: false } && Restart?.At < Outage.From
            ? $"Only after that start, from {facts.TimeOf(verdict.At)} to {facts.TimeOf(Outage.End)}, "
                + $"{facts.NamesOf([.. Outage.Listers.Order()])} took it for failed. That can be late news of its end."
            : null;
}
