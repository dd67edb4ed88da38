namespace GossipLab.Analysis.Diagnosis;

/// <summary>The result of a diagnosis.</summary>
public enum DiagnosisVerdict
{
    /// <summary>The text has no known message, so it is not a log of a cluster.</summary>
    NoLog,

    /// <summary>Members saw each other, and logs that would show a fault show none.</summary>
    Healthy,

    /// <summary>The logs do not tell: no cause is found, or the causes leave the state at the end open.</summary>
    Unclear,

    /// <summary>At least one incident has a cause, and the state at the end is accounted for.</summary>
    Explained,
}

/// <summary>Explains why members were suspected or declared failed, from the logs of one or more members.</summary>
public sealed record ClusterDiagnosis
{
    /// <summary>The label that a report has to give each of the <see cref="Rescues"/>: steps refer to it.</summary>
    public const string RescueLabel = "Data rescue";

    /// <summary>The log that was explained.</summary>
    public required ClusterLog Log { get; init; }

    /// <summary>The result in a word.</summary>
    public required DiagnosisVerdict Verdict { get; init; }

    /// <summary>The causes found, if any. The first explains most of the latest problems.</summary>
    public IReadOnlyList<LikelyCause> Causes { get; init; } = [];

    /// <summary>The incidents without a cause, and harmless ones in logs that tell no cause.</summary>
    public IReadOnlyList<LikelyCause> Others { get; init; } = [];

    /// <summary>All incidents, with a cause or without, in the order of their start.</summary>
    public IReadOnlyList<LikelyCause> Incidents => [.. Causes.Concat(Others).OrderBy(one => one.Period.From)];

    /// <summary>All incidents as a report lists them: the ongoing faults first, and those that are over last.</summary>
    /// <remarks>What is hours older than the others comes after them: the reader seldom asks about it.</remarks>
    public IReadOnlyList<LikelyCause> OngoingFirst
    {
        get
        {
            var incidents = Incidents;
            return
            [
                .. incidents.OrderBy(one => one.Period.Status == IncidentStatus.Over)
                    .ThenBy(HoursSince)
                    .ThenBy(one => State?.IsOneSided(one) == true || one.IsOvertakenBy(Causes))
                    .ThenByDescending(one => one.Period.Status == IncidentStatus.Ongoing && !one.MayBePlanned)
                    .ThenByDescending(one => State?.CostsQuorum(one) == true)
                    .ThenByDescending(one => one.Affected.Count >= MassFailures.MinMembers)
                    .ThenByDescending(one => one.Period.LastSeen)
                    .ThenBy(one => one.Period.Status == IncidentStatus.Ongoing
                        && one.Kind is FaultKind.Shutdown or FaultKind.NodeReset),
            ];

            int HoursSince(LikelyCause one) =>
                (int)(incidents[^1].Period.From - (one.Period.LastSeen ?? one.Period.From)).TotalHours;
        }
    }

    /// <summary>Which logs begin late or were copied early, and what to give instead; null if none seems to.</summary>
    public string? Coverage { get; init; }

    /// <summary>Who is missing at the end of the logs; null if they have no events.</summary>
    public EndState? State { get; init; }

    /// <summary>Times in which members refused commands or found no leader: lasting ones first, then by time.</summary>
    public IReadOnlyList<Interruption> Interruptions { get; init; } = [];

    /// <summary>Times in which members were suspected or listed as failed.</summary>
    public IReadOnlyList<LogOutage> Outages { get; init; } = [];

    /// <summary>Times for which the logs show that the servers had no leader. There can be more.</summary>
    public IReadOnlyList<IncidentPeriod> TimesWithoutLeader { get; init; } = [];

    /// <summary>Starts of processes that the logs knew before.</summary>
    public IReadOnlyList<LogEvent> Restarts { get; init; } = [];

    /// <summary>Refutations, gaps and other figures, by index of the member; empty if there are no events.</summary>
    public IReadOnlyList<MemberActivity> Activities { get; init; } = [];

    /// <summary>The causes as sentences. Without a cause, it says what would help to find one.</summary>
    public required string Summary { get; init; }

    /// <summary>What limits the result: lines that were not used, shifted clocks, risks in the configuration.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>What no line can prove about the input; null unless several logs were compared.</summary>
    public string? Premise { get; init; }

    /// <summary>Those of the notes that tell what the obvious repair would miss or destroy.</summary>
    public IReadOnlyList<string> Cautions { get; init; } = [];

    /// <summary>Those of the notes that warn of lost data.</summary>
    public IReadOnlyList<string> DataWarnings { get; init; } = [];

    /// <summary>Those of the cautions and warnings that say how to save keys that a node may still have.</summary>
    public IReadOnlyList<string> Rescues { get; init; } = [];

    /// <summary>Those of the warnings that are about some writes before a later loss, and need no action now.</summary>
    public IReadOnlyList<string> EarlierLosses { get; init; } = [];

    /// <summary>The simulation of the first cause and its rivals; null if there was none.</summary>
    public ReplayCheck? Check { get; init; }

    /// <summary>Those of the outages whose witnesses may be the ones that are cut off.</summary>
    internal HashSet<LogOutage> OneSided { get; init; } = [];

    /// <summary>Explains what a log reports, without a simulation.</summary>
    /// <param name="log">The log.</param>
    public static ClusterDiagnosis Of(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        return DiagnosisSteps.Run(log);
    }

    /// <summary>Returns the times of an incident. One that lasts is known to do so only until the last line.</summary>
    /// <param name="incident">One of the incidents.</param>
    public string Describe(LikelyCause incident)
    {
        ArgumentNullException.ThrowIfNull(incident);
        var period = incident.Period.Describe(Log.Times);
        if (incident.Period.Status != IncidentStatus.Ongoing || State is not { } state)
        {
            return period;
        }

        // A leave or a removal is complete. Only the absence lasts.
        var left = state.Absent.Where(one => one.Kind == Absence.Left).Select(one => one.Member);
        var isLeave = incident.Kind == FaultKind.Shutdown && Log.Program.ReportsProbes;
        if (incident.Kind == FaultKind.NodeReset || (isLeave && !incident.Members.Except(left).Any()))
        {
            var start = incident.Period.Start.Write(Log.Times);
            return $"{start}, not back as of the last line at {Log.Times.Write(state.At)}";
        }

        var lasting = incident.Affected.Where(member => state.AsOf(member) is null).ToList();
        if (lasting.Count == 0 && incident.Affected.Max(state.AsOf) is { } known)
        {
            return incident.Period.LastSeen is null ? $"{period} as of {Log.Times.Write(known)}" : period;
        }

        var bound = lasting.Count < incident.Affected.Count ? " at least" : "";
        var names = LogFacts.List([.. lasting.Select(member => Log.Members[member].Name)]);
        var whom = (IsAll: lasting.Count == incident.Members.Count, incident.Period.IsFlagHeld) switch
        {
            (IsAll: true, _) => "",
            (_, IsFlagHeld: true) => $" ({names})", // "Flagged for n1" would name the one that holds the flag.
            _ => $"{bound} for {names}",
        };
        return $"{period}{whom} as of the last line at {Log.Times.Write(state.At)}";
    }

    /// <summary>Simulates the first cause and its rivals, and withdraws the cause if its figures differ.</summary>
    public ClusterDiagnosis WithSimulation() => ReplayCheck.Run(this) switch
    {
        null => this,
        { IsRefuted: true } check when Causes.Count == 1 => WithoutFirstCause() with
        {
            Verdict = DiagnosisVerdict.Unclear,
            Summary = $"The logs report problems, but no cause was found. This one was withdrawn: {Summary} "
                + "Add the logs of more members at level DEBUG, and the configuration if it changes the timing.",
            Check = check,
        },
        { IsRefuted: true } =>
            (WithoutFirstCause() with { Summary = DiagnosisSteps.SummaryOf(Causes.Skip(1)) }).WithSimulation(),
        var check => this with { Check = check },
    };

    private ClusterDiagnosis WithoutFirstCause() => this with
    {
        Causes = [.. Causes.Skip(1)],
        Others =
        [
            .. Others,
            Causes[0] with
            {
                Kind = FaultKind.Unknown,
                Title = $"The cause is unknown. A simulation speaks against this one: {Causes[0].Title}",
                Advice = "Check it all the same: the simulation has one fault, and a second one changes the figures. "
                    + "Add the logs of more members at level DEBUG, and the configuration if it changes the timing.",
            },
        ],
    };
}
