using System.Globalization;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks;

/// <summary>The logs of a real cluster under several faults, as Assets/logs/situations/record.sh writes them.</summary>
/// <param name="Path">The file of the logs. The one with the ending .txt has the faults.</param>
public sealed record RecordedSituation(string Path)
{
    private const double MinRightShare = 0.8;
    private static readonly TimeSpan Notice = TimeSpan.FromSeconds(30);

    /// <summary>Returns the situations in a folder, by name.</summary>
    public static IReadOnlyList<RecordedSituation> In(string folder) =>
    [
        .. Directory.GetFiles(folder, "*.log").Order(StringComparer.Ordinal).Select(log => new RecordedSituation(log)),
    ];

    /// <summary>Prints what the diagnosis makes of each situation in a folder.</summary>
    /// <returns>Whether no answer is wrong, and at least 80 % of the faults are named with their cause.</returns>
    public static bool Print(string folder, TextWriter output)
    {
        var scores = In(folder).Select(situation => (situation.Path, Score: situation.Judge())).ToList();
        foreach (var (path, score) in scores)
        {
            var remarks = score.Missed.Select(fault => $"missed: {fault}")
                .Concat(score.Wrong.Select(answer => $"WRONG: {answer}")).DefaultIfEmpty("right");
            output.WriteLine($"{System.IO.Path.GetFileName(path)} | {string.Join(" | ", remarks)}");
        }

        var faults = scores.Sum(one => one.Score.Faults);
        var named = faults - scores.Sum(one => one.Score.Missed.Count);
        var wrong = scores.Sum(one => one.Score.Wrong.Count);
        output.WriteLine($"{scores.Count} situations: {named} of {faults} faults have their cause, {wrong} wrong.");
        return wrong == 0 && named >= MinRightShare * faults;
    }

    /// <summary>Compares the diagnosis with the faults.</summary>
    public SituationScore Judge()
    {
        var reader = new ClusterLogReader();
        reader.Append(File.ReadAllText(Path));
        var diagnosis = ClusterDiagnosis.Of(reader.Finish()).WithSimulation();
        var faults = File.ReadLines(System.IO.Path.ChangeExtension(Path, ".txt")).Select(Fault.Read).ToList();
        string NameOf(int member) => diagnosis.Log.Members[member].Name;
        var names = diagnosis.Log.Members.Where(member => member.HasFile).Select(member => member.Name).ToList();
        faults = faults.ConvertAll(fault => fault.WithOtherSide(names, faults));
        var claims = diagnosis.Causes.SelectMany(cause => cause.Members.Select(NameOf).DefaultIfEmpty("all")
            .Select(member => (Cause: cause, Member: member))).ToList();
        var absent = (diagnosis.State?.Absent ?? []).ToDictionary(one => NameOf(one.Member), one => one.Kind);
        List<string> wrong =
        [
            .. claims.Where(claim => !faults.Exists(fault => fault.Allows(claim.Cause, claim.Member)))
                .Select(claim => claim.Cause.Title).Distinct(),
            .. faults.Where(fault => fault.IsDown && !absent.ContainsKey(fault.Members[0]))
                .Select(fault => $"{fault.Members[0]} is down at the end, and is not named"),
            .. absent.Where(one => one.Value is Absence.Down or Absence.Left or Absence.Unreached
                    && !faults.Exists(fault => fault.Lasts && fault.Members.Contains(one.Key)
                        && fault.IsDown == (one.Value != Absence.Unreached)))
                .Select(one => $"{one.Key} is named as {one.Value} at the end"),
            .. diagnosis.Causes.SelectMany(cause => JudgeTimes(diagnosis, cause, faults)),
            .. diagnosis.Incidents.Where(one => SpansDays(diagnosis, one)).Select(one => $"spans days: {one.Title}"),
            .. (diagnosis.State?.Absent ?? [])
                .Where(one => one.Kind is Absence.Down or Absence.Left or Absence.Unreached)
                .Where(one => !Fits(one.Since, faults.FindAll(fault => fault.Members.Contains(NameOf(one.Member)))))
                .Select(one => $"not {one.Since}: {NameOf(one.Member)} is {one.Kind}"),
            .. diagnosis.Verdict == DiagnosisVerdict.Healthy && faults.Exists(fault => fault.Name != "leave")
                ? ["healthy"] : Array.Empty<string>(),
        ];
        var missed = faults.Where(fault => !IsNamed(fault)).Select(fault => fault.Line);
        return new SituationScore(faults.Count, [.. missed], wrong);

        bool IsNamed(Fault fault) => fault.Name == "leave"
            ? absent.GetValueOrDefault(fault.Members[0]) == Absence.Left
            : fault.Members.All(member => claims.Exists(one => fault.Overlaps(one.Cause.Period)
                && (fault.IsOtherSideOf(one.Cause) || (one.Member == member && fault.Is(one.Cause.Kind)))));
    }

    // Each fault of an earlier day was repaired on that day.
    private static bool SpansDays(ClusterDiagnosis diagnosis, LikelyCause incident) =>
        (incident.Period.Until ?? incident.Period.LastSeen ?? diagnosis.State?.At) - incident.Period.From
            is { TotalHours: > 1 };

    private static IEnumerable<string> JudgeTimes(ClusterDiagnosis diagnosis, LikelyCause cause, List<Fault> faults)
    {
        var names = cause.Members.Select(member => diagnosis.Log.Members[member].Name).ToList();
        var own = faults.FindAll(fault => names.Exists(name => fault.Allows(cause, name)));
        if (own.Count == 0 || cause.Kind == FaultKind.FailoverBlocked)
        {
            yield break;
        }

        if (!Fits(cause.Period.Start, own))
        {
            yield return $"not {cause.Period.Start}: {cause.Title}";
        }

        foreach (var name in cause.Affected.Select(member => diagnosis.Log.Members[member].Name))
        {
            if (!cause.Period.IsFlagHeld
                && !faults.Exists(fault => fault.Lasts && (fault.Members.Contains(name) || fault.Allows(cause, name))))
            {
                yield return $"is over for {name}: {cause.Title}";
            }
        }
    }

    // The faults have only the time of day.
    private static bool Fits(StatedTime stated, List<Fault> faults) => faults.Count == 0
        || TimeJudge.Fits(stated, faults.Select(fault => fault.From + TimeSpan.FromDays(stated.At.Days)));

    private sealed record Fault(string Line, string Name, string[] Members, TimeSpan From, TimeSpan? Until)
    {
        /// <summary>The members that run at its start, and that it does not name.</summary>
        public string[] OtherSide { get; init; } = [];

        public bool Lasts => Until is null;

        public bool IsDown => Lasts && Name is "crash" or "freeze" or "leave";

        public static Fault Read(string line) => line.Split(' ') is [var name, var members, var from, var until]
            ? new Fault(line, name, members.Split(','), TimeSpan.Parse(from, CultureInfo.InvariantCulture),
                ReadEnd(until))
            : throw new FormatException($"{line}: must be a fault, its members, and two times");

        public Fault WithOtherSide(List<string> names, List<Fault> all)
        {
            var gone = all.Where(other => other.IsDown && other.From < From).SelectMany(other => other.Members);
            return this with { OtherSide = [.. names.Except(Members).Except(gone)] };
        }

        public bool Overlaps(IncidentPeriod period)
        {
            var day = TimeSpan.FromDays(period.From.Days);
            return !(period.From > day + Until + Notice) && !((period.Until ?? period.LastSeen) < day + From);
        }

        public bool Is(FaultKind kind) => (Name, kind) switch
        {
            ("crash" or "crash-restart", FaultKind.StoppedProcess or FaultKind.MassRestart) => true,
            ("crash" or "freeze", FaultKind.StoppedOrHung) => Lasts,
            ("crash-loop", FaultKind.CrashLoop) or ("freeze", FaultKind.FrozenProcess) => true,
            ("cut-off" or "partition", FaultKind.Partition) => true,
            ("shutdown-restart" or "leave", FaultKind.Shutdown) => true,
            ("udp", FaultKind.BlockedUdp) or ("tcp", FaultKind.BlockedTcp) or ("wan", FaultKind.SecondPool) => true,
            ("large-packets", FaultKind.LargePackets) or ("failover", FaultKind.PlannedFailover) => true,
            ("password", FaultKind.ReplicationBroken) or ("address", FaultKind.WrongAddress) => true,
            _ => false,
        };

        // A replica says itself that it cannot take over, and a problem between two servers names both.
        public bool Allows(LikelyCause cause, string member) => cause.Kind == FaultKind.FailoverBlocked
            || IsOtherSideOf(cause)
            || (Is(cause.Kind) && (Members.Contains(member) || cause.Kind == FaultKind.SecondPool));

        // Of two sides of equal size, either can be named first. Earlier faults can make the other side the smaller.
        public bool IsOtherSideOf(LikelyCause cause)
        {
            var names = string.Join(" and ", Members.Order(StringComparer.Ordinal));
            var isAlone = OtherSide is [var only]
                && cause.Title.StartsWith($"{only} was cut off from all others.", StringComparison.Ordinal);
            return Is(cause.Kind)
                && (isAlone || cause.Title.Contains($"side, {names} on the other.", StringComparison.Ordinal));
        }

        private static TimeSpan? ReadEnd(string text) =>
            text == "lasts" ? null : TimeSpan.Parse(text, CultureInfo.InvariantCulture);
    }
}

/// <summary>How a diagnosis agrees with the faults of a situation.</summary>
/// <param name="Faults">Number of faults.</param>
/// <param name="Missed">The faults that are not named with their cause.</param>
/// <param name="Wrong">What the diagnosis says and is false, and members that are down but not named.</param>
public sealed record SituationScore(int Faults, IReadOnlyList<string> Missed, IReadOnlyList<string> Wrong);
