using System.Globalization;
using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds out which logs, names and addresses belong to the same member.</summary>
/// <param name="names">The names in the lines.</param>
/// <param name="addresses">The addresses in the lines.</param>
/// <param name="events">The events as <see cref="ClusterLogBuilder"/> collects them.</param>
/// <param name="sources">The logs.</param>
/// <param name="listed">The rows of lists of members.</param>
internal sealed partial class MemberLinks(
    IReadOnlyList<string> names, IReadOnlyList<string> addresses, List<LogEvent> events,
    IReadOnlyList<LogSource> sources, IReadOnlyList<MemberListRow> listed)
{
    private const int MaxSiblings = 16;

    private readonly HashSet<string> _known = [.. names];
    private readonly NameSearch _search = new(names);
    private readonly Dictionary<string, string> _aliases = []; // The member for a name that changes with each start.
    private readonly HashSet<string> _anonymous = [];
    private readonly HashSet<string> _inferred = [];
    private readonly List<string> _foreign = [];
    private readonly List<string> _moves = [];
    private readonly List<(string Log, string Member)> _guesses = [];
    private readonly ILookup<string, string> _byStem =
        names.Where(name => LogName.WithoutSuffix(name) != name).ToLookup(LogName.WithoutSuffix);

    private readonly (string Name, string Address)[] _announced =
    [
        .. events.Where(found => found.IsAnnouncement
                || found is { IsConnectionError: true, Subject: >= 0, Address: >= 0 })
            .Select(found => (found.Subject, found.Address)).Distinct()
            .Select(one => (names[one.Subject], addresses[one.Address])),
    ];

    /// <summary>Whether a line is known to be that of a replica.</summary>
    public required Func<LogEvent, bool> IsOfReplica { get; init; }

    /// <summary>Whether a line is known to be about the return of a replica.</summary>
    public required Func<LogEvent, bool> IsReturnOfReplica { get; init; }

    /// <summary>For a node id, the address or name that the lines give with it.</summary>
    public required IReadOnlyDictionary<string, string> Labels { get; init; }

    /// <summary>By host, the name under which a member that starts remembers it.</summary>
    public required IReadOnlyDictionary<string, string> FormerNames { get; init; }

    /// <summary>Returns the members, and the events with their indexes in the order of time.</summary>
    public ClusterLog Build()
    {
        var authors = FindAuthors();
        var subjects = names.Select(MemberOf).ToArray();
        var owners = FindOwners(authors);
        string[] members =
            [.. subjects.Concat(authors.OfType<string>()).Distinct().OrderBy(Padded, StringComparer.Ordinal)];
        string[] others =
        [
            .. events.Where(found => found.Subject is < 0 and not ClusterLogBuilder.Itself)
                .Select(found => ~found.Subject).Distinct().Select(address => owners[address]).Except(members)
                .OrderBy(Padded, StringComparer.Ordinal),
        ];
        var places = members.Concat(others).Index().ToDictionary(one => one.Item, one => one.Index);
        int[] PlacesOf(string?[] all) =>
            [.. all.Select(name => name is null ? -1 : places.GetValueOrDefault(name, -1))];
        var ofSource = PlacesOf(authors);
        var ofName = PlacesOf(subjects);
        var ofAddress = PlacesOf(owners);
        var written = sources.ToLookup(source => authors[source.Index]);
        var announced = _announced.ToLookup(one => MemberOf(one.Name), one => one.Address);
        var oldIds = written.SelectMany(own => own.OrderBy(log => log.Last).SelectMany(log => log.OwnNames)
            .Where(LogName.IsNodeId).Reverse().Distinct().Skip(1))
            .Except(sources.Select(log => log.CopiedId?.Id)).ToHashSet();
        return new ClusterLog
        {
            Members =
            [
                .. members.Select(name => Describe(name, [.. written[name]]) with
                {
                    Addresses = [.. announced[name].Distinct().Order(StringComparer.Ordinal)],
                    CopyStart = written[name].Select(log => log.CopiedId).FirstOrDefault(copied => copied is not null)
                        is { } copy && MemberOf(copy.Id) != name ? (places[MemberOf(copy.Id)], copy.At) : null,
                }),
                .. others.Select(name => new LogMember(name) { IsAddress = true }),
            ],
            Addresses = addresses,
            Assumptions = [.. DescribeGuesses()],
            Events = LogClocks.InOrder(WithoutCopies(ofSource).Select(found => found with
            {
                Author = ofSource[found.Author],
                IsOfOldId = oldIds.Count > 0 && found.Subject >= 0 && oldIds.Contains(names[found.Subject]),
                Subject = found.Subject switch
                {
                    ClusterLogBuilder.Itself => ofSource[found.Author],
                    < 0 => ofAddress[~found.Subject],
                    _ => ofName[found.Subject],
                },
            })),
        };
    }

    private IEnumerable<string> DescribeGuesses()
    {
        if (_foreign.Count > 0)
        {
            yield return $"Not counted as a member, as no known line is about a cluster: {LogFacts.List(_foreign)}.";
        }

        if (_moves.Count > 0)
        {
            yield return $"Logs with the same id count for one node, named after the latest: {LogFacts.List(_moves)}. "
                + "If a node has moved, do not start it from the files at its old place.";
        }

        if (_guesses.Count > 0)
        {
            var guesses = LogFacts.List([.. _guesses.Select(guess => $"{guess.Member} for \"{guess.Log}\"")]);
            yield return $"The first member that a log lists was taken for its author: {guesses}. That is wrong if "
                + "the log begins in the middle of a start; then name the file after its member.";
        }
    }

    // A log can be given twice, or as two copies of different length.
    private List<LogEvent> WithoutCopies(int[] ofSource)
    {
        var copied = sources.Where(source => source.HasTimes).GroupBy(source => ofSource[source.Index])
            .Where(own => Overlap([.. own.OrderBy(source => source.First)])).Select(own => own.Key).ToHashSet();
        if (copied.Count == 0)
        {
            return events;
        }

        var firstSources = new Dictionary<(int Member, TimeSpan At, LogEventKind Kind, int Subject), int>();
        return events.FindAll(found => !copied.Contains(ofSource[found.Author]) || IsOfFirstSource(found));

        static bool Overlap(LogSource[] logs) =>
            logs.Zip(logs.Skip(1)).Any(pair => pair.Second.First < pair.First.Last);

        bool IsOfFirstSource(LogEvent found)
        {
            var key = (ofSource[found.Author], found.At, found.Kind, found.Subject);
            return firstSources.TryAdd(key, found.Author) || firstSources[key] == found.Author;
        }
    }

    // Old versions of Consul do not name the pool, only the member with its data center.
    private string MemberOf(string name)
    {
        if (_aliases.TryGetValue(name, out var member))
        {
            return member;
        }

        return name.LastIndexOf('.') is > 0 and var dot && _known.Contains(name[..dot]) ? name[..dot] : name;
    }

    // Returns the member for each source; null if the source is no log.
    private string?[] FindAuthors()
    {
        var authors = new string?[sources.Count];
        var logs = sources.Where(source => source.HasTimes || source.HasEmptyFile).ToList();
        var parts = logs.ToLookup(log => log.Path);
        var labels = logs.DistinctBy(log => log.Path).GroupBy(log => log.Name, log => log.Path)
            .SelectMany(namesakes => LogPaths.Label([.. namesakes])).ToDictionary();
        string LabelOf(LogSource log) => labels[log.Path];
        var formerIds = new FormerIds(names, addresses, events, logs, Labels).Find();
        formerIds.ForEach(former => former.Log.AddFormerName(former.Id));

        // A node that has moved is named after its latest log, so that the answer does not point to its old files.
        foreach (var log in logs.Where(log => log.OwnNames.Count > 0).OrderByDescending(log => log.Last))
        {
            var label = parts[log.Path].Count() == 1 ? LabelOf(log) : null;
            authors[log.Index] = log.CopiedId is null ? FromOwnNames(log, label) : NameCopy(log, LabelOf(log));
        }

        _inferred.UnionWith(formerIds.Where(former => former.IsInferred).Select(former => MemberOf(former.Id)));

        var accused = events.Where(found => found.Subject >= 0
            && (found.Kind == LogEventKind.Suspicion || found.IsFailure))
            .Select(found => (found.Author, found.Subject)).Distinct()
            .Select(one => (one.Author, names[one.Subject])).ToHashSet();
        var byHost = _announced.ToLookup(one => LogAddress.Host(one.Address), one => one.Name);
        var shared = CommonFolderOf(logs);
        foreach (var log in logs.Where(log => log.OwnNames.Count == 0))
        {
            bool CanBe(string name) => !accused.Contains((log.Index, name)); // No member accuses itself.
            authors[log.Index] = FromFileName(log, log.Path[shared.Length..], CanBe) ?? FromList(log, CanBe)
                ?? (byHost[log.OwnHost ?? log.Name].Select(MemberOf).Distinct().Take(2).ToList() is [var only]
                    && CanBe(only) ? only : null);
        }

        // A guess takes no name that another log has.
        var taken = authors.OfType<string>().ToHashSet();
        foreach (var log in logs.Where(log => authors[log.Index] is null))
        {
            if (log.LikelyName is { } name && !accused.Contains((log.Index, name)) && !taken.Contains(MemberOf(name))
                && !IsServerOf(log, name))
            {
                authors[log.Index] = MemberOf(name);
                _guesses.Add((LabelOf(log), MemberOf(name)));
            }
        }

        // A folder of logs can have those of other programs.
        var isFormKnown = logs.Exists(log => log.HasKnownForm);
        var foreign = logs.FindAll(log => authors[log.Index] is null && events.Count > 0
            && parts[log.Path].All(part => part.SeemsForeign || (isFormKnown && part.HasOnlyOtherForms)));
        _foreign.AddRange(foreign.Select(LabelOf).Distinct());
        logs = [.. logs.Except(foreign)];
        parts = logs.ToLookup(log => log.Path);

        var unnamed = logs.FindAll(log => authors[log.Index] is null && parts[log.Path].Count() == 1);
        var clues = new UnnamedLogs.Clues(
            _aliases.ContainsKey, IsOfReplica, IsReturnOfReplica, HasHostOf, HasAddressOf);
        foreach (var (id, log) in UnnamedLogs.Match(names, events, unnamed, clues))
        {
            authors[log.Index] = LabelOf(log);
            _aliases[id] = LabelOf(log);
            _inferred.Add(LabelOf(log));
        }

        // Parts of one file that follow each other in time are one log. Parts of the same time are several.
        foreach (var (number, log) in parts.SelectMany(same => same.Index())
            .Where(one => authors[one.Item.Index] is null))
        {
            var apart = parts[log.Path].Take(MaxSiblings)
                .Where(other => other != log && authors[other.Index] is not null)
                .GroupBy(other => authors[other.Index])
                .FirstOrDefault(same => same.All(other => other.Last < log.First || other.First > log.Last));
            var label = number == 0 ? LabelOf(log)
                : string.Create(CultureInfo.InvariantCulture, $"{LabelOf(log)} (part {number + 1})");
            authors[log.Index] = apart?.Key ?? label;
            _anonymous.Add(label);
        }

        return authors;
    }

    // A client adds each server that it lists, and is none of them.
    private bool IsServerOf(LogSource log, string name)
    {
        var hosts = _announced.Where(one => one.Name == name).Select(one => LogAddress.Host(one.Address)).ToHashSet();
        return events.Exists(found => found is { Kind: LogEventKind.ServerFound, Address: >= 0 }
            && found.Author == log.Index && hosts.Contains(LogAddress.Host(addresses[found.Address])));
    }

    private bool HasAddressOf(LogEvent line, string id) =>
        line.Address >= 0 && Labels.TryGetValue(id, out var address) && addresses[line.Address] == address;

    private bool HasHostOf(LogSource log, string id) => Labels.TryGetValue(id, out var address)
        && events.Exists(found => found is { Kind: LogEventKind.OwnHost, Address: >= 0 } && found.Author == log.Index
            && addresses[found.Address] == LogAddress.Host(address));

    // A random name tells nothing, so the member gets the name of its log.
    private string FromOwnNames(LogSource log, string? label)
    {
        var own = log.OwnNames[0];
        var stem = LogName.WithoutSuffix(log.OwnNames[0]);
        var isLabeled = label is not (null or "log") && !label.Contains(' ') && !_known.Contains(label);
        var withoutSuffix = stem == log.Name || log.OwnNames.Count > 1 ? stem : null;
        var shortName = LogName.IsRandom(own) && isLabeled ? label : withoutSuffix;
        var member = _aliases.GetValueOrDefault(own) ?? shortName ?? MemberOf(own);
        if (LogName.IsNodeId(own) && isLabeled && label?.Contains(member, StringComparison.Ordinal) == false)
        {
            _moves.Add($"\"{label}\" is also {member}");
        }

        foreach (var name in log.OwnNames)
        {
            _aliases.TryAdd(name, member);
        }

        return member;
    }

    private string NameCopy(LogSource log, string label)
    {
        foreach (var name in log.OwnNames.Where(name => name != log.CopiedId?.Id))
        {
            _aliases.TryAdd(name, label);
        }

        return label;
    }

    // A folder that holds several logs, and all of them, tells nothing about the author of any one.
    private static string CommonFolderOf(List<LogSource> logs)
    {
        var paths = logs.Select(log => log.Path).Distinct().ToList();
        if (paths.Count < 2)
        {
            return "";
        }

        var common = paths[0][..paths.Min(path => path.AsSpan().CommonPrefixLength(paths[0]))];
        return common[..(common.LastIndexOfAny(['/', '\\']) + 1)];
    }

    // A file n1.log, or one whose own part of the path contains a single known name, is the log of that member.
    private string? FromFileName(LogSource log, string ownPath, Func<string, bool> canBe)
    {
        if (_known.Contains(log.Name) && canBe(log.Name))
        {
            return MemberOf(log.Name);
        }

        if (_byStem[log.Name].Where(name => canBe(name) && !_aliases.ContainsKey(name)).ToList() is [_, ..] suffixed)
        {
            suffixed.ForEach(name => _aliases[name] = log.Name);
            return log.Name;
        }

        return Contained(log.Name) ?? Contained(ownPath);

        string? Contained(string text)
        {
            var found = _search.FindIn(text).Where(canBe).OrderByDescending(name => name.Length).Take(2).ToArray();
            if (found is [var id] && LogName.IsNodeId(id))
            {
                _aliases.TryAdd(id, log.Name);
            }

            return found is [_] || (found is [var longest, var next] && longest.Contains(next))
                ? MemberOf(found[0]) : null;
        }
    }

    // A log that is named after a machine, or connects from it, is that of the only member that a list has there.
    private string? FromList(LogSource log, Func<string, bool> canBe)
    {
        var there = listed.Where(row => row.HostName == log.Name || row.HostName.Split('.')[0] == log.Name
            || (row.Address.Length > 0 && LogAddress.Host(row.Address) == (log.OwnHost ?? log.Name)));
        if (there.Select(row => row.Name).Distinct().Take(2).ToList() is not [var name] || !canBe(name))
        {
            return null;
        }

        if (LogName.IsNodeId(name))
        {
            _aliases.TryAdd(name, log.Name);
        }

        return MemberOf(name);
    }

    // Returns for each address its only member. Otherwise its host, or the address if members share the host.
    private string[] FindOwners(string?[] authors)
    {
        var announced = _announced.Select(one => (Member: MemberOf(one.Name), one.Address)).Distinct().ToList();

        // A server that was started in a wrong data center has a second name, but is still the owner of its host.
        var hosts = announced.Select(one => (one.Member, LogAddress.Host(one.Address))).ToHashSet();
        announced.RemoveAll(one => DataCenterNames.Split(one.Member) is var (server, _)
            && hosts.Contains((server, LogAddress.Host(one.Address))));
        var named = announced.Select(one => (string?)one.Member).ToHashSet();
        var exact = announced.ToLookup(one => one.Address, one => one.Member);
        var byHost = announced.Select(one => (one.Member, Host: LogAddress.Host(one.Address)))
            .Concat(from log in sources
                    let host = log.OwnHost ?? (named.Contains(authors[log.Index]) ? null : log.GreetedHost)
                    where host is not null && authors[log.Index] is not null
                    select (Member: authors[log.Index], Host: host))
            .Distinct().ToLookup(one => one.Host, one => one.Member);

        // Members on one machine differ in their ports, unless each has a loopback address of its own.
        var local = announced.FindAll(one => LogAddress.IsLocal(one.Address));
        var hasLocalPorts = local.Exists(one => LogAddress.Port(one.Address).Length > 0)
            && local.DistinctBy(one => LogAddress.Host(one.Address)).Count() == 1;
        return [.. addresses.Select(OwnerOf)];

        string OwnerOf(string address)
        {
            var host = LogAddress.Host(address);
            var isLocal = LogAddress.IsLocal(address);
            if (exact[address].Count() == 1 && address != host)
            {
                return exact[address].First();
            }

            if (byHost[host].Count() == 1 && !(isLocal && hasLocalPorts))
            {
                return byHost[host].First();
            }

            if (byHost[host].Any() || isLocal)
            {
                return address;
            }

            var isKnown = FormerNames.TryGetValue(host, out var former) && _known.Contains(former);
            return isKnown && announced.TrueForAll(one => one.Member != former) ? MemberOf(former!) : host;
        }
    }

    private LogMember Describe(string name, LogSource[] logs) => logs.Length == 0 ? new(name) : new(name)
    {
        HasFile = true,
        Sources = [.. logs.Select(log => log.Index)],
        Paths = [.. logs.Select(log => log.Path)],
        SecondLog = FindSecondLog(logs),
        Namesake = logs.Select(log => log.Namesake).FirstOrDefault(namesake => namesake is not null),
        OwnNames = [.. logs.SelectMany(log => log.OwnNames)],
        IsRenamed = logs.SelectMany(log => log.OwnNames).Distinct().Count() > 1,
        SignOfOthers = logs.Select(log => log.Trail.Sign).FirstOrDefault(sign => sign is not null),
        NewProcesses = [.. logs.SelectMany(log => log.Trail.NewProcesses, (log, at) => at + log.Shift)],
        IsInferred = _inferred.Contains(name),
        First = logs.Min(log => log.HasTimes ? log.First : (TimeSpan?)null),
        Last = logs.Max(log => log.HasTimes ? log.Last : (TimeSpan?)null),
        Silences = [.. logs.SelectMany(log => log.Silences).OrderBy(silence => silence.From)],
        IsVerbose = logs.Any(log => log.IsVerbose),
        GossipPort = logs.MaxBy(log => log.Last)?.GossipPort,
        NodeId = logs.MaxBy(log => log.Last)?.NodeId,
        Rejection = logs.Select(log => log.HasTimes ? null : log.Rejection).FirstOrDefault(line => line is not null),
        IsUnfiltered = logs.Any(log => log.Filter.HasOtherLine),
        Shift = logs.MaxBy(log => log.Last)!.Shift,
        Saved = logs.MaxBy(log => log.Last)?.Saved,
        Warnings =
        [
            .. from log in logs
               from warning in log.Warnings.All
               select warning with { First = warning.First + log.Shift, Last = warning.Last + log.Shift },
        ],
        Unexplained =
            [.. logs.SelectMany(log => log.Unexplained.All, (log, line) => line with { At = line.At + log.Shift })],
        IsAnonymous = _anonymous.Contains(name) && !_known.Contains(name),
    };

    // Both have a start of their own. The margin allows for clocks that differ.
    private static SecondLog? FindSecondLog(LogSource[] logs)
    {
        var margin = TimeSpan.FromSeconds(8);
        var started = logs.Where(log => log is { HasTimes: true, OwnNames: [_, ..] }).OrderBy(log => log.First);
        return started.ToList() is [var older, var newer] && older.Path != newer.Path
            && newer.First - older.First > margin
            ? new SecondLog(newer.Path, newer.First, Overlaps: older.Last - newer.First > margin) : null;
    }

    // So that n10 follows n9.
    private static string Padded(string name) => Digits().Replace(name, number => number.Value.PadLeft(12, '0'));

    [GeneratedRegex("[0-9]+", RegexOptions.NonBacktracking)]
    private static partial Regex Digits();
}
