using System.Buffers;
using System.Runtime.InteropServices;
using GossipLab.Analysis.Diagnosis.Collectors;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Collects the known messages of logs as events.</summary>
internal sealed class ClusterLogBuilder
{
    /// <summary>The subject of an event that is about its author.</summary>
    public const int Itself = int.MinValue;

    // All logs are linked again for each one that is set aside.
    private const int MaxSetAside = 3;

    // Every member reports every join and failure, so their number grows with the square of the cluster's size.
    private const int MaxRepetitions = 16;

    private static readonly TimeSpan RepetitionPeriod = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);

    private static readonly SearchValues<string> SecondPoolMarks = SearchValues.Create(
        [.. ProgramCatalog.Logs.SelectMany(log => log.SecondPoolMarks)], StringComparison.Ordinal);

    private static readonly SearchValues<string> EarlyStartMarks = SearchValues.Create(
        [.. ProgramCatalog.Logs.SelectMany(log => log.EarlyStartMarks)], StringComparison.Ordinal);

    private readonly NameTable _names = new(ClusterLogReader.MaxMembers);
    private readonly NameTable _addresses = new(4 * ClusterLogReader.MaxMembers);
    private readonly DataCenterNames _dataCenters = new();
    private readonly EventStore _store = new();
    private readonly Readmissions _readmissions = new();
    private readonly Dictionary<(bool IsJoin, int Subject, long Period), int> _repetitions = [];
    private readonly Dictionary<string, string> _labels = []; // By id.
    private readonly Dictionary<string, string> _formerNames = []; // By host.
    private long _skipped;
    private long _untimed;

    /// <summary>The rows of the lists of members among the files.</summary>
    public List<MemberListRow> Listed { get; } = [];

    /// <summary>
    /// Adds a message. Until all lines are read, its author is the number of the source, and its subject the number of
    /// a name, the complement of the number of an address, or <see cref="Itself"/>.
    /// </summary>
    public void Add(LogSource source, LogMessage message, ReadOnlySpan<char> line)
    {
        if (source.Now is null && message.Kind == LogEventKind.ConfigurationRejected)
        {
            source.Rejection = line[..Math.Min(line.Length, EventStore.MaxTextLength)].Trim().ToString();
            return;
        }

        if (source.Now is not { } at)
        {
            _untimed++;
            return;
        }

        if (_readmissions.ShowsReturn(source, message))
        {
            message = message with { Kind = LogEventKind.Joined, IsOnce = true };
        }
        else if (message.Kind == LogEventKind.RoleLearned)
        {
            return;
        }

        // dskit reports the address with which the member lists itself in a line without its name.
        if (message is { Kind: LogEventKind.Joined, Form: SubjectForm.Author })
        {
            if (source.OwnNames is not [.., var own])
            {
                return;
            }

            message = message with { Form = SubjectForm.Name, Subject = own };
        }

        var isSecondPool = line.ContainsAny(SecondPoolMarks);
        if (SubjectOf(message, isSecondPool) is not { } subject)
        {
            _skipped++;
            return;
        }

        var found = new LogEvent(at, message.Kind, source.Index, subject, -1)
        {
            Number = message.Number,
            IsJoin = message.IsJoin,
            IsSync = message.IsSync,
            IsSecondPool = isSecondPool,
            DataCenter = isSecondPool && message.Form == SubjectForm.Name
                ? _dataCenters.NumberOf(message.Subject) : default,
            IsLateStart = message.IsLateStart,
            IsForced = message.IsForced,
        };
        KeepLabel(message, subject, isSecondPool);
        if (message.IsOnce || found.Kind is LogEventKind.Started or LogEventKind.Left)
        {
            source.Trail.AddChange(found, message.Subject);
        }

        NoticeOtherName(source, found);
        LearnOwnName(source, found, line);
        var hasOwnEnd = found.IsConnectionError
            || found.Kind is LogEventKind.SendRefused or LogEventKind.RaftRefused or LogEventKind.RaftTimeout;
        if (source.OwnHost is null && hasOwnEnd
            && LogAddress.FindOwnEnd(line) is { Length: > 0 and <= LogName.MaxLength } host
            && !LogAddress.IsLocal(host))
        {
            source.OwnHost = host.ToString();
        }

        KeepOwnHost(found, message.OwnAddress, line);
        if (!IsRepetition(source, found))
        {
            var address = message.Address.Length is > 0 and <= LogName.MaxLength ? _addresses.Add(message.Address) : -1;
            var label = message.Label.Length <= LogName.MaxLength ? message.Label : [];
            _store.Add(found with { Address = address }, line, label);
        }
    }

    /// <summary>Returns the collected events with the members that wrote them.</summary>
    public ClusterLog Build(IReadOnlyList<LogSource> sources, LogProgram program)
    {
        string[] assumptions = [.. NumberedFiles.Unite(sources, _names.Names)];
        var steps = ClockStep.Find(sources);
        _dataCenters.SeparateNamesakes(_store.Events, _names);
        JoinRotated(sources);
        if (CopiedLogs.Unite(sources, _store.Events) is { } copies)
        {
            assumptions = [.. assumptions, copies];
            JoinRotated(sources);
        }

        var single = FindSingleServers(sources, program);
        if (single.Count > 0)
        {
            var names = LogFacts.List([.. single.Select(LogPaths.NameOf).Distinct()]);
            assumptions = [.. assumptions, $"Not counted as a member, as it runs without cluster mode: {names}. If "
                + "it should be one, turn that mode on."];
            _store.Events.RemoveAll(found => single.Contains(sources[found.Author].Path));
            sources = Without(single, sources);
        }

        var log = Link(sources, assumptions, program);
        if (Namesakes.Separate(log, sources, _names, _store.Events)
            || CopiedNodes.Separate(log, sources, _names, _store.Events))
        {
            log = Link(sources, assumptions, program);
        }

        return ClockStep.Check(WithoutUnusableLogs(log, sources, assumptions) ?? log, steps);
    }

    private static LogSource[] Without(HashSet<string> paths, IReadOnlyList<LogSource> sources) =>
        [.. sources.Select(one => paths.Contains(one.Path) ? new LogSource(one.Index, one.Path) : one)];

    // A cache can run on the machines of a cluster. A node that has lost its mode has lines of the cluster before.
    private HashSet<string> FindSingleServers(IReadOnlyList<LogSource> sources, LogProgram program)
    {
        var inCluster = sources.Where(source => source.Programs.Any(one => one.HasCluster)).Select(one => one.Path);
        var single = _store.Events.Where(found => found.Kind == LogEventKind.Standalone && program.HasCluster)
            .Select(found => sources[found.Author].Path);
        return [.. single.Except(inCluster)];
    }

    private void KeepOwnHost(LogEvent found, ReadOnlySpan<char> address, ReadOnlySpan<char> line)
    {
        if (address.Length is > 0 and <= LogName.MaxLength && !LogAddress.IsLocal(address)
            && _addresses.Add(LogAddress.Host(address.ToString())) is >= 0 and var host)
        {
            _store.Add(found with { Kind = LogEventKind.OwnHost, Subject = Itself, Address = host }, line, label: []);
        }
    }

    private void KeepLabel(LogMessage message, int subject, bool isSecondPool)
    {
        if (message.Label.Length is 0 or > LogName.MaxLength)
        {
            return;
        }

        if (message.Kind != LogEventKind.Rejoining)
        {
            _labels[_names.Names[subject]] = message.Label.ToString();
        }
        else if (message.Address.Length <= LogName.MaxLength && _formerNames.Count < ClusterLogReader.MaxMembers)
        {
            var name = WithoutDataCenter(message.Label, isSecondPool);
            _formerNames[LogAddress.Host(message.Address.ToString())] = name.ToString();
        }
    }

    private static ReadOnlySpan<char> WithoutDataCenter(ReadOnlySpan<char> name, bool isSecondPool) =>
        isSecondPool ? DataCenterNames.ServerOf(name) : name;

    // A log with several authors or clocks must not hide what the others tell. Returns null if no usable log remains.
    private ClusterLog? WithoutUnusableLogs(ClusterLog log, IReadOnlyList<LogSource> sources, string[] assumptions)
    {
        var paths = new HashSet<string>();
        var notes = new List<string>();
        while ((MixedAuthors.FindUnusable(log) ?? log.SteppedLog) is { } unusable)
        {
            if (notes.Count == MaxSetAside)
            {
                return null;
            }

            notes.Add(unusable.Note);
            paths.UnionWith(unusable.Paths);
            _store.Events.RemoveAll(found => paths.Contains(sources[found.Author].Path));
            log = Link(Without(paths, sources), assumptions, log.Program);
        }

        return log.Events.Count == 0 ? null : log with { SetAside = notes };
    }

    private ClusterLog FindMembers(IReadOnlyList<LogSource> sources, LogProgram program)
    {
        var texts = _store.CopyTexts();
        var links = new MemberLinks(_names.Names, _addresses.Names, _store.Events, sources, Listed)
        {
            IsOfReplica = found => found.Line >= 0 && program.IsOfReplica?.Invoke(texts[found.Line]) == true,
            IsReturnOfReplica = found =>
                found.Line >= 0 && program.IsReturnOfReplica?.Invoke(texts[found.Line]) == true,
            Labels = _labels,
            FormerNames = _formerNames,
        };
        return links.Build() with { Program = program, Texts = texts };
    }

    // Logs without a name are recognized by their times, so they are linked again once all have the same clock.
    private ClusterLog FindMembersOnOneClock(IReadOnlyList<LogSource> sources, LogProgram program)
    {
        var log = FindMembers(sources, program);
        log = Shift(log, sources, LogClocks.FindShifts(log).Index());
        var proved = CausalOrder.FindSkews(log);
        var skews = new ClockSkewSearch(log).Find().ConvertAll(skew => skew.WithProof(proved));
        var constant = skews.Where(skew => skew.Kind == SkewKind.Constant);
        var shifted = Shift(log, sources, constant.Select(skew => (skew.Author, skew.Shift)));
        return shifted with
        {
            SteppedLog = ClockSkew.FindStepped(log, sources, skews)
                ?? proved.Find(one => !constant.Any(skew => skew.Author == one.Author))?.ToUnusable(log),
            ClockDoubt = ClockSkew.DescribePossible(log, skews),
        };
    }

    private ClusterLog Shift(
        ClusterLog log, IReadOnlyList<LogSource> sources, IEnumerable<(int Member, TimeSpan Shift)> byMember)
    {
        var shifts = byMember.Where(one => one.Shift != TimeSpan.Zero)
            .SelectMany(one => log.Members[one.Member].Sources, (one, source) => (source, one.Shift)).ToDictionary();
        if (shifts.Count == 0)
        {
            return log;
        }

        foreach (var (source, shift) in shifts)
        {
            sources[source].ShiftBy(shift);
        }

        foreach (ref var found in CollectionsMarshal.AsSpan(_store.Events))
        {
            found = found with { At = found.At + shifts.GetValueOrDefault(found.Author) };
        }

        return FindMembers(sources, log.Program);
    }

    private ClusterLog Link(IReadOnlyList<LogSource> sources, string[] assumptions, LogProgram program)
    {
        var log = FindMembersOnOneClock(sources, program);
        log = log with
        {
            Members = [.. log.Members.Select(WithoutDroppedTime).Select(WithLabel)],
            Listed = Listed,
            Assumptions = [.. assumptions, .. log.Assumptions],
            Labels = _store.CopyLabels(),
            FormerNames = _formerNames,
            SkippedEvents = _skipped + _store.Skipped,
            KeptFrom = _store.KeptFrom,
            UntimedEvents = _untimed,
        };
        log = OwnReports.WithCutReports(LateStarts.DateBack(log));
        log = OwnLines.WithoutAbortedShutdowns(OwnLines.WithoutFailedStarts(log));
        log = OwnLines.WithExitsAsStops(log);
        log = KeyMismatches.TieSenders(ReusedAddresses.Resolve(log));
        log = SideEvents.SetApart(LoopbackAddresses.Mark(log));
        log = log with { Times = TimeFormat.For(log.Members) };
        log = LateLeaves.Classify(LateElections.Remove(VoidVerdicts.Remove(log)));
        log = VoidTakeovers.Remove(log);
        log = Resets.Infer(UnseenPromotions.Infer(log));
        log = ReplacedConnections.Remove(log);
        log = LoadFailures.WithoutTheirStarts(log);
        log = StaleJoins.Remove(BlockedStarts.SetApart(log));
        return SecondPool.WithoutEchoes(MajorityLosses.Infer(Removals.Classify(log)));
    }

    // A time without its events would read as one without problems.
    private LogMember WithoutDroppedTime(LogMember member) => _store.KeptFrom switch
    {
        { } from when member.Last < from => member with { First = null, Last = null, Silences = [] },
        { } from when member.First < from =>
            member with { First = from, Silences = [.. member.Silences.Where(silence => silence.To > from)] },
        _ => member,
    };

    // An id alone does not tell the reader where to look.
    private LogMember WithLabel(LogMember member) => !member.HasFile && _labels.TryGetValue(member.Name, out var label)
        ? member with { Name = $"{member.Name} ({label})" } : member;

    // The files of one path come in any order. Those that follow each other in time are one log.
    private void JoinRotated(IReadOnlyList<LogSource> sources)
    {
        int[] owners = [.. sources.Select(source => source.Index)];
        var places = new int[sources.Count];
        foreach (var parts in sources.Where(source => source.HasTimes).ToLookup(source => source.Path))
        {
            var ordered = parts.OrderBy(part => part.First).ThenBy(part => part.Last).ToList();
            if (ordered.Zip(ordered.Skip(1)).Any(pair => pair.Second.First < pair.First.Last))
            {
                continue; // Several members.
            }

            var whole = ordered[0];
            foreach (var (place, part) in ordered.Index().Skip(1))
            {
                if (!whole.TryAppend(part))
                {
                    whole = part;
                }

                owners[part.Index] = whole.Index;
                places[part.Index] = place;
            }
        }

        // An empty file beside a log with lines is no further member.
        var written = sources.Where(source => source.HasTimes).Select(source => source.Path).ToHashSet();
        foreach (var source in sources.Where(source => !source.HasTimes && written.Contains(source.Path)))
        {
            source.HasEmptyFile = false;
        }

        // The lines of one moment can lie on both sides of a rotation.
        var events = CollectionsMarshal.AsSpan(_store.Events);
        if (places.Any(place => place > 0))
        {
            _store.Events.OrderBy(found => places[found.Author]).ToArray().CopyTo(events);
        }

        foreach (ref var found in events)
        {
            found = found with { Author = owners[found.Author] };
        }
    }

    // Returns null if a table is full.
    private int? SubjectOf(LogMessage message, bool isSecondPool)
    {
        if (message.Form == SubjectForm.Author)
        {
            return Itself;
        }

        var name = WithoutDataCenter(message.Subject, isSecondPool && message.Form == SubjectForm.Name);
        var table = message.Form == SubjectForm.Name ? _names : _addresses;
        var index = table.Add(name);
        if (index < 0)
        {
            return null;
        }

        return message.Form == SubjectForm.Name ? index : ~index;
    }

    // The first member that an agent lists after its start is the agent itself. Clients of Consul list it before they
    // report their start.
    private void LearnOwnName(LogSource source, LogEvent found, ReadOnlySpan<char> line)
    {
        var isInSuccession = source.Joins.Last != default && found.At - source.Joins.Last <= StartDuration;
        if (found.Kind == LogEventKind.Started && !found.IsLateStart)
        {
            source.StartingSince = found.At;
        }
        else if (found.IsLateStart && isInSuccession && source is { OwnNames: [], Joins.First: { } first })
        {
            source.LikelyName ??= first;
        }
        else if (found.Kind == LogEventKind.Rejoining && !isInSuccession)
        {
            source.Joins = (null, found.At); // It has listed itself before the log begins.
        }
        else if (found.Kind is LogEventKind.Identified or LogEventKind.Resumed)
        {
            source.StartingSince = null; // It has said who it is, and lists only others.
        }
        else if (found.Kind == LogEventKind.Joined)
        {
            var name = _names.Names[found.Subject];
            if (source.OwnNames is [] && !line.ContainsAny(EarlyStartMarks))
            {
                source.Joins = (isInSuccession ? source.Joins.First : name, found.At);
            }

            if (found.At - source.StartingSince <= StartDuration && (source.OwnNames is [] || LogName.IsRandom(name)))
            {
                source.AddOwnName(name);
            }

            source.StartingSince = null;
        }
    }

    // In JSON an agent prints no greeting with its name.
    private void NoticeOtherName(LogSource source, LogEvent found)
    {
        if (found.Kind == LogEventKind.Joined)
        {
            var name = _names.Names[found.Subject];
            var isOwn = source is { OwnNames: [], LikelyName: null }
                ? source.Path.Contains(name, StringComparison.Ordinal) : !source.IsOfAnother(name);
            source.Listed = (isOwn || source.Listed.HasOwnName, found.At);
        }
        else if (found.IsLateStart)
        {
            var isOther = !source.Listed.HasOwnName && found.At - source.Listed.Last <= StartDuration;
            if (isOther && source is not { OwnNames: [], LikelyName: null })
            {
                source.Trail.AddStartOfAnother(found.At);
            }
            else if (isOther && source.Joins.First is { } first && found.At - source.First > StartDuration
                && _names.Contains(source.Name))
            {
                source.AddOwnName(first);
            }

            source.Listed = default;
        }
    }

    // Each log keeps some of its joins and failures, and each join and failure is kept from some logs.
    private bool IsRepetition(LogSource source, LogEvent found)
    {
        if (found.Kind is not (LogEventKind.Joined or LogEventKind.Removed) && !found.IsFailure)
        {
            return false;
        }

        // Without the counts, only more repetitions are kept.
        if (_repetitions.Count == ClusterLogReader.MaxEvents)
        {
            _repetitions.Clear();
        }

        var isJoin = found.Kind == LogEventKind.Joined;
        ref var count = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _repetitions, (isJoin, found.Subject, found.At.Ticks / RepetitionPeriod.Ticks), out _);
        ref var stored = ref source.LastStored[isJoin ? 0 : 1];
        if (++count > MaxRepetitions && (found.At - stored).Duration() < EventStore.TextInterval)
        {
            return true;
        }

        if (!source.OwnNames.Contains(_names.Names[found.Subject]))
        {
            stored = found.At;
        }

        return false;
    }
}
