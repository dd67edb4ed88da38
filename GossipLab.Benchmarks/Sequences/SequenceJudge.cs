using System.Net;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>
/// Compares the diagnosis of an excerpt with the steps that were played. A cautious answer is not wrong, and neither is
/// one that lags behind by the time in which the program notices a change.
/// </summary>
internal sealed class SequenceJudge
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // Serf tries a failed member every 30 s, and draws which.
    private static readonly TimeSpan Reconnection = TimeSpan.FromMinutes(2);

    private readonly RecordedSequence _sequence;
    private readonly LogExcerpt _excerpt;
    private readonly List<PlayedFault> _faults;
    private readonly TimeSpan _end;
    private readonly TimeSpan _notice;

    public SequenceJudge(RecordedSequence sequence, LogExcerpt excerpt)
    {
        _sequence = sequence;
        _excerpt = excerpt;
        _faults = PlayedFault.Of([.. sequence.Steps.Take(excerpt.Until)]);
        _end = sequence.Steps[excerpt.Until].At;
        _notice = 2 * sequence.Program.Detection;
        Diagnosis = sequence.Diagnose(excerpt);
    }

    public ClusterDiagnosis Diagnosis { get; }

    /// <summary>The faults that lasted long enough to be noticed.</summary>
    public IEnumerable<PlayedFault> Noticeable => _faults
        .Where(fault => (fault.Until ?? _end) - fault.Step.At > _notice)
        .Where(fault => !fault.Step.IsCut || !fault.Step.Members.All(member => IsStoppedDuring(member, fault)));

    private IReadOnlyList<AbsentMember> Absent => Diagnosis.State?.Absent ?? [];

    /// <summary>Returns whether an incident names the cause of a fault, or the state at the end a leave.</summary>
    public bool IsNamed(PlayedFault fault) => Diagnosis.Causes.Any(cause => FaultsOf(cause).Contains(fault))
        || (fault.Step.Kind is FaultAction.ShutDown or FaultAction.Remove
            && Absent.Any(one => one.Kind is Absence.Left or Absence.Down && fault.Stops(MemberOf(one.Member))));

    /// <summary>Returns the members that the state at the end names wrongly.</summary>
    public List<string> FindWrongAtEnd() =>
    [
        .. Absent.Select(JudgeAbsence).OfType<string>(),
        .. new EndStateJudge(Diagnosis, _faults, MemberOf).FindWrong(),
    ];

    /// <summary>Returns what is false in the diagnosis, and the members that it should have named as missing.</summary>
    public List<string> FindWrong()
    {
        var wrong = Diagnosis.Causes.Select(JudgeCause).OfType<string>().Concat(FindWrongAtEnd()).ToList();
        wrong.AddRange(Diagnosis.Incidents.Select(JudgeStart).Concat(Absent.Select(JudgeStart)).OfType<string>());
        wrong.AddRange(Diagnosis.Incidents.SelectMany(JudgeAffected));
        wrong.AddRange(Diagnosis.Incidents.SelectMany(JudgeEnd));
        wrong.AddRange(Diagnosis.Others.SelectMany(JudgeReturn));
        wrong.AddRange(FindReversedPeriods());
        wrong.AddRange(new SentenceJudge(Diagnosis, _faults, _notice).FindWrong());
        wrong.AddRange(new InferenceJudge(Diagnosis, _faults, MemberOf).FindWrong());
        wrong.AddRange(new ServiceJudge(_sequence, _excerpt, Diagnosis).FindWrong());
        wrong.AddRange(new TimelineJudge(Diagnosis, _faults, MemberOf, _notice).FindWrong(_excerpt.IsComplete));
        if (!_excerpt.IsComplete)
        {
            return wrong;
        }

        wrong.AddRange(new LastingCutJudge(Diagnosis, _faults, MemberOf).FindWrong(_end - _notice));
        var lasting = Noticeable.Where(fault => fault is { Until: null, Step.IsCut: false }).ToList();
        if (Diagnosis.State?.MayLackMembers != true)
        {
            wrong.AddRange(lasting.Where(fault => !Absent.Any(one => fault.Stops(MemberOf(one.Member))))
                .Select(fault => $"not named at the end: {fault.Step}"));
        }

        if (Diagnosis.Verdict == DiagnosisVerdict.Healthy
            && Noticeable.Any(fault => fault.Step.Kind is not (FaultAction.Remove or FaultAction.ShutDown)))
        {
            wrong.Add("healthy");
        }

        return wrong;
    }

    private static bool CanCause(FaultAction step, FaultKind kind) => kind switch
    {
        FaultKind.FrozenProcess => step is FaultAction.Freeze,
        FaultKind.CrashLoop => step is FaultAction.Kill,
        FaultKind.Shutdown => step is FaultAction.ShutDown or FaultAction.Remove,
        FaultKind.StoppedProcess => step is FaultAction.Kill or FaultAction.ShutDown or FaultAction.Remove,
        FaultKind.StoppedOrHung or FaultKind.MassRestart =>
            step is FaultAction.Kill or FaultAction.ShutDown or FaultAction.Remove or FaultAction.Freeze,
        FaultKind.Partition => step is FaultAction.Divide or FaultAction.DropIncoming or FaultAction.DropOutgoing,
        FaultKind.FaultyLink => step is FaultAction.CutLink,
        _ => false,
    };

    private string? JudgeCause(LikelyCause cause)
    {
        if (cause.Kind == FaultKind.FailoverBlocked)
        {
            return null; // The replica says so itself.
        }

        if (cause.Kind == FaultKind.NeverJoined && cause.Members.All(one => CouldNotJoin(MemberOf(one), cause.Period)))
        {
            return null;
        }

        if (cause.Kind == FaultKind.SecondPool && !cause.Title.StartsWith("Only", StringComparison.Ordinal)
            && _faults.Exists(fault => fault.Step.IsCut && fault.Overlaps(cause.From - _notice, cause.To)))
        {
            return null; // A cut makes the WAN pool fail too.
        }

        var faults = FaultsOf(cause);
        var isCovered = cause.Kind is FaultKind.Partition or FaultKind.FaultyLink
            || cause.Members.All(member => faults.Exists(fault => fault.Stops(MemberOf(member))));
        if ((faults.Count == 0 || !isCovered) && !IsExcused(cause))
        {
            return $"no such fault: {cause.Title}";
        }

        if (cause.Kind == FaultKind.CrashLoop || !_excerpt.IsComplete)
        {
            return null;
        }

        var lag = cause.Kind == FaultKind.Partition && Diagnosis.Log.Program.ReportsProbes ? Reconnection : _notice;
        var isOver = cause.Members.All(member => !_faults.Exists(fault =>
            (faults.Contains(fault) || fault.Stops(MemberOf(member))) && fault.Overlaps(_end - lag, _end)));
        var lasts = faults.TrueForAll(fault => fault.Until is null) && !_faults.Except(faults)
            .Any(fault => fault.Step.IsExit && cause.Members.Select(MemberOf).Any(fault.Stops));
        return cause.Period.Until switch
        {
            null when isOver => $"is over: {cause.Title}",
            not null when lasts => $"is not over: {cause.Title}",
            _ => null,
        };
    }

    // A log that was copied before a fault looks like that of a process that writes no more. The answer has to say so.
    private bool IsExcused(LikelyCause cause) => cause.Members.Select(MemberOf).Any(_excerpt.CopiedEarlier.Contains)
        && cause.Against.Any(doubt => doubt.Text.Contains("copied before", StringComparison.Ordinal));

    private bool IsExcused(AbsentMember absent) => _excerpt.CopiedEarlier.Contains(MemberOf(absent.Member))
        && Diagnosis.State?.Text.Contains("copied before", StringComparison.Ordinal) == true;

    private bool IsHiddenByCut(int member) =>
        (!_excerpt.Members.Contains(member) || _excerpt.CopiedEarlier.Contains(member))
        && _faults.Exists(fault => fault.Step.IsCut)
        && Diagnosis.Notes.Any(note => note.Contains("behind a cut", StringComparison.Ordinal)
            && note.Contains(SequenceStep.NameOf(member), StringComparison.Ordinal));

    // Any fault of a member can make it missed. A cause without its fault is already wrong for that reason.
    private string? JudgeStart(LikelyCause incident)
    {
        var faults = incident.Kind != FaultKind.Unknown && incident.Period.Basis != TimeBasis.Missed
            ? FaultsOf(incident)
            : _faults.FindAll(fault => fault.Step.IsCut || incident.Members.Select(MemberOf).Any(fault.Stops));
        return faults.Count == 0 || TimeJudge.Fits(incident.Period.Start, faults.Select(fault => fault.Step.At))
            ? null : $"not {incident.Period.Start}: {incident.Title}";
    }

    private string? JudgeStart(AbsentMember absent)
    {
        var member = MemberOf(absent.Member);
        var faults = _faults.FindAll(fault => absent.Kind switch
        {
            Absence.Down or Absence.Left => fault.Stops(member),
            Absence.Unreached or Absence.ListedAsFailed or Absence.LeftOrRemoved =>
                fault.Stops(member) || fault.Step.IsCut,
            _ => false,
        });
        return faults.Count == 0 || TimeJudge.Fits(absent.Since, faults.Select(fault => fault.Step.At))
            ? null : $"not {absent.Since}: {Diagnosis.Log.Members[absent.Member].Name} is {absent.Kind}";
    }

    // The claim is about the time of the last line. A member that others have seen back gets no allowance for a cut.
    private IEnumerable<string> JudgeAffected(LikelyCause cause)
    {
        if (cause.Period.IsFlagHeld || cause.Kind == FaultKind.FailoverBlocked)
        {
            return [];
        }

        var at = Diagnosis.State?.At ?? _end;
        return cause.Affected.Where(member => !IsAffected(member))
            .Select(member => $"is over for {Diagnosis.Log.Members[member].Name}: {cause.Title}");

        bool IsAffected(int member)
        {
            var isBack = Diagnosis.Outages.LastOrDefault(outage => outage.Member == member)
                is { IsFailed: true, IsOpen: false };
            var lag = Diagnosis.Log.Program.ReportsProbes && !isBack ? Reconnection : _notice;
            return _faults.Exists(fault => fault.Step.IsCut ? fault.Overlaps(at - lag, _end)
                : fault.Stops(MemberOf(member)) && fault.Overlaps(at - _notice, _end));
        }
    }

    private IEnumerable<string> FindReversedPeriods() => Diagnosis.Incidents
        .Where(one => (one.Period.Until ?? one.Period.LastSeen) < one.Period.From).Select(one => one.Title)
        .Concat(Diagnosis.Interruptions.Where(one => one.Until < one.From).Select(one => one.Text))
        .Select(text => $"ends before its start: {text}");

    // A member that has not run since before the incident began cannot be back.
    private IEnumerable<string> JudgeEnd(LikelyCause incident)
    {
        if (incident.Period.Until is not { } until || incident.IsHarmless || incident.Kind == FaultKind.FailoverBlocked)
        {
            return [];
        }

        return incident.Members
            .Where(member => _faults.Exists(fault => fault.Stops(MemberOf(member))
                && fault.Step.At < incident.Period.From && (fault.Until ?? _end) > until + _notice))
            .Select(member => $"is not over for {Diagnosis.Log.Members[member].Name}: {incident.Title}");
    }

    // A failure cannot end while a cut still lies between the member and all that have listed it as failed.
    private IEnumerable<string> JudgeReturn(LikelyCause incident) =>
        from outage in Diagnosis.Outages
        where incident.Members.Contains(outage.Member) && outage.IsFailed && outage.End == incident.Period.Until
        let member = MemberOf(outage.Member)
        where _faults.Exists(cut => cut.Step.At < outage.From && (cut.Until ?? _end) > outage.End + Moment
            && outage.Listers.All(lister => cut.Separates(member, MemberOf(lister))))
        select $"is still cut off at {incident.Period}: {incident.Title}";

    // It was started without a contact in reach, and still had none when the answer last claims that.
    private bool CouldNotJoin(int member, IncidentPeriod period)
    {
        var start = _sequence.Steps.Take(_excerpt.Until).LastOrDefault(step =>
            step.Kind == FaultAction.Start && step.Members[0] == member && step.At <= period.From + Moment);
        if (start is null)
        {
            return false;
        }

        var last = (period.Until ?? period.LastSeen ?? _end) - _notice;
        return HasNoContact(member, start.At) && (last < start.At || HasNoContact(member, last));
    }

    private bool HasNoContact(int member, TimeSpan at) => Enumerable.Range(0, RecordedProgram.Servers).All(server =>
        server == member
        || _faults.Exists(fault => fault.Overlaps(at, at) && (fault.Stops(server) || fault.Separates(member, server))));

    private List<PlayedFault> FaultsOf(LikelyCause cause)
    {
        int[] members = [.. cause.Members.Select(MemberOf)];
        var from = cause.Period.From - _notice;
        var to = (cause.Period.Until ?? _end) + Moment;
        return _faults.FindAll(fault => CanCause(fault.Step.Kind, cause.Kind) && fault.Overlaps(from, to)
            && Concerns(fault));

        bool Concerns(PlayedFault fault) => fault.Step switch
        {
            { Kind: FaultAction.CutLink } => members.Order().SequenceEqual(fault.Step.Members.Order()),
            { IsCut: true } => AreOneSide(fault, members),
            _ => members.Any(fault.Stops),
        };
    }

    // The members must be on one side. An answer from probes claims both sides, so it may leave out only members that
    // did not run or have no log.
    private bool AreOneSide(PlayedFault cut, int[] members) => Enumerable.Range(0, SequencePlan.Members).All(member =>
        members.Contains(member) ? !cut.Separates(member, members[0])
            : cut.Separates(member, members[0]) || !_excerpt.Members.Contains(member)
                || !Diagnosis.Log.Program.ReportsProbes || _excerpt.CopiedEarlier.Contains(member)
                || _faults.Exists(fault => fault.Stops(member) && fault.Overlaps(cut.Step.At, cut.Until ?? _end)));

    private bool IsStoppedDuring(int member, PlayedFault cut) => _faults.Exists(fault => fault.Stops(member)
        && fault.Step.At < cut.Step.At + _notice && (fault.Until ?? _end) >= (cut.Until ?? _end));

    private string? JudgeAbsence(AbsentMember absent)
    {
        var member = MemberOf(absent.Member);
        var at = Diagnosis.State?.At ?? _end;
        var isTrue = absent.Kind switch
        {
            Absence.Left when !_faults.Exists(fault =>
                fault.Stops(member) && fault.Step.Kind is FaultAction.ShutDown or FaultAction.Remove) => false,
            Absence.Down or Absence.Left when IsExcused(absent) || IsHiddenByCut(member) => true,
            Absence.Down when _excerpt.IsComplete
                && !_faults.Exists(fault => fault.Stops(member) && fault.Step.At <= absent.Since.At + Moment) => false,
            Absence.Down => _faults.Exists(fault => fault.Stops(member) && fault.Overlaps(at - Moment, _end)),
            Absence.Left => _faults.Exists(fault =>
                fault.Stops(member) && fault.Step.IsExit && fault.Overlaps(at - Moment, _end)),
            Absence.Unreached => _faults.Exists(fault => fault.Step.IsCut && fault.Overlaps(at - Reconnection, _end)),
            Absence.Silent when _excerpt.CopiedEarlier.Contains(member) => true,
            _ => _faults.Exists(fault => fault.Step.IsCut || fault.Stops(member)),
        };
        return isTrue ? null : $"not {absent.Kind}: {Diagnosis.Log.Members[absent.Member].Name}";
    }

    // Without its log, a node of Redis is known only by the start of its id.
    private int MemberOf(int index)
    {
        var name = Diagnosis.Log.Members[index].Name.Split(' ')[0];
        if (IPEndPoint.TryParse(name, out var endPoint) && Diagnosis.Log.Members[index].IsAddress)
        {
            return endPoint.Address.GetAddressBytes()[^1] - 1;
        }

        return Enumerable.Range(0, SequencePlan.Members).FirstOrDefault(member => SequenceStep.NameOf(member) == name
            || _sequence.Logs[member].Any(line => line.Contains($"I'm {name}", StringComparison.Ordinal)), -1);
    }
}
