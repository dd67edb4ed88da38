using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>
/// Selects the lines of the members from a journal or from syslog. Other programs write there too, and their lines do
/// not show that a member runs. The lines of a program are held back until one of them is about a cluster.
/// </summary>
/// <param name="read">Reads the line of a member, given the number of its path and its time.</param>
internal sealed class SystemLog(Action<int, TimeSpan, ReadOnlySpan<char>> read)
{
    /// <summary>Maximum number of characters that are held back.</summary>
    public const int MaxHeld = 8_000_000;

    /// <summary>Maximum number of other programs, each counted once for each host. Members get as many.</summary>
    public const int MaxServices = 4_000;

    private const int MaxUntimed = 100;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly string[] Roles = ["server", "agent", "client", "cluster", "node", "service"];
    private static readonly PhraseSearch Libraries = new(MessageCounter.Libraries);
    private static readonly PhraseSearch Marks =
        new(LogProgram.All.Where(program => program.HasCluster).SelectMany(program => program.Marks));

    private readonly OrderedDictionary<(int Path, string Program), HostService> _services = [];
    private readonly HashSet<string> _memberPrograms = [];
    private readonly Dictionary<string, List<ServiceLine>> _held = []; // By program.
    private readonly Dictionary<string, HeaderClock?> _clocks = []; // By program, from any host.
    private readonly List<ServiceLine> _untimed = [];
    private readonly Dictionary<int, SupervisorReport> _latestReports = []; // By path.
    private int _heldLength;
    private int? _latestPath;
    private bool _isAfterBoot;

    /// <summary>The hosts that the lines have named.</summary>
    public NameTable Hosts { get; } = new(ClusterLogReader.MaxMembers);

    /// <summary>Whether a member's lines all lack their time and level, as they do if it logs to syslog.</summary>
    public bool LacksLevels => Writers.Any(service => IsMember(service) && !_clocks.ContainsKey(service.Program));

    /// <summary>Whether systemd reports starts or stops, which a filter for trouble would have dropped.</summary>
    public bool HasStarts { get; private set; }

    /// <summary>Number of lines about a cluster whose program had no room.</summary>
    public long Skipped { get; private set; }

    /// <summary>The boots before which systemd has not reported the end of a member, on its clock.</summary>
    public IEnumerable<(int Path, TimeSpan At)> Resets => Writers.Where(one => one.Path >= 0 && IsMember(one))
        .SelectMany(service => service.Resets, (service, at) => (service.Path, at));

    private IEnumerable<HostService> Writers => _services.Values.Where(service => service.HasLines);

    /// <summary>Reads a remark of journalctl.</summary>
    public void AddRemark(ReadOnlySpan<char> line) =>
        _isAfterBoot = line.StartsWith("-- Boot ") || line is "-- Reboot --";

    /// <summary>Reads a line, or holds it back.</summary>
    public void Add(int path, SyslogLine line)
    {
        NoticeBoot(path, line.At);
        if (!line.Host.IsEmpty)
        {
            Hosts.Add(line.Host);
        }

        if (SupervisorLines.HaveTag(line.Tag))
        {
            if (SupervisorLines.Read(line) is { } report)
            {
                ServiceOf(path, ProgramOf(report.Unit))?.Add(report);
                _latestReports[path] = report;
                HasStarts |= report.Kind is SupervisorEvent.Started or SupervisorEvent.Stopping;
            }

            return;
        }

        if (WriterOf(path, line) is not { } service)
        {
            if (IsAboutCluster(line.Message))
            {
                Skipped++;
            }

            return;
        }

        if (_untimed.Count == MaxUntimed)
        {
            Flush();
        }

        var time = service.Clock?.TimeOf(line.At) ?? line.At;
        var own = new ServiceLine(service, time, line.Text.ToString(), line.Message.Length);
        if (service.Add(line) is not { } at)
        {
            service.HasCopies |= own.RepeatsLastMessage;
            _untimed.Add(own);
            return;
        }

        _clocks[service.Program] = service.Clock;
        service.HasCopies |= _untimed.Exists(one => one.Service == service && one.RepeatsLastMessage);
        Flush();
        Pass(own with { At = at });
    }

    /// <summary>Passes on the lines without a time of their own. They wait, since a copy can come first.</summary>
    public void Flush()
    {
        foreach (var line in _untimed.Where(line => !(line.Service.HasCopies && SyslogLine.CanBeCopy(line.Message))))
        {
            Pass(line);
        }

        _untimed.Clear();
    }

    /// <summary>Decides on the lines that are still held back, and returns the exits that systemd reports.</summary>
    public List<ServiceExit> Finish()
    {
        ReleaseLikely();
        return
        [
            .. from service in _services.Values.Where(service => service.Path >= 0)
               from exit in service.FindExits(_clocks.GetValueOrDefault(service.Program))
               select exit with { IsOfMember = IsMember(service) && service.HasOneUnit },
        ];
    }

    /// <summary>Returns a note on the programs whose lines were left out; null if there are none.</summary>
    public string? DescribeOthers()
    {
        var others = Writers.Where(service => !IsMember(service))
            .OrderByDescending(service => service.MayBeMember).Select(service => service.Program).Distinct().ToList();
        return others.Count == 0 ? null : $"The lines of other programs were not used: {LogFacts.List(others)}.";
    }

    // The tag "redis-server" and the unit "redis@6379.service" name one program, and "redis-exporter" another.
    private static string ProgramOf(ReadOnlySpan<char> name)
    {
        var words = name[..Math.Min(name.Length, LogName.MaxLength)].ToString().Split('@')[0].Split('-', '_', '.');
        var telling = words.Skip(1).Where(word => !Roles.Contains(word) && !word.All(char.IsAsciiDigit));
        return string.Join('-', telling.Prepend(words[0]));
    }

    private static bool IsAboutCluster(ReadOnlySpan<char> message) =>
        (Marks.IsIn(message) || Libraries.IsIn(message)) && KnownPhrases.TryFind(message, out _);

    // Merged journals have that remark wherever the host changes.
    private void NoticeBoot(int path, TimeSpan at)
    {
        if (_isAfterBoot && path == _latestPath)
        {
            foreach (var service in Writers.Where(one => one.Path == path))
            {
                service.AddBoot(at);
            }
        }

        _isAfterBoot = false;
        _latestPath = path;
    }

    private bool IsMember(HostService service) => _memberPrograms.Contains(service.Program);

    // A cache beside a member has the same tag. It begins to write when a unit such as "redis-cache" starts or stops.
    private HostService? WriterOf(int path, SyslogLine line)
    {
        var program = ProgramOf(line.Tag);
        var service = ServiceOf(path, program);
        var second = $"{program} (process {line.Process})";
        var isSecond = service?.MemberProcess is { } process && !line.Process.SequenceEqual(process)
            && _latestReports.TryGetValue(path, out var report) && (line.At - report.At).Duration() <= Moment
            && ProgramOf(report.Unit).StartsWith($"{program}-", StringComparison.Ordinal);
        if (isSecond || _services.ContainsKey((path, second)))
        {
            return ServiceOf(path, second);
        }

        if (service is not null && !line.Process.SequenceEqual(service.MemberProcess) && IsAboutCluster(line.Message))
        {
            service.MemberProcess = line.Process.ToString();
        }

        return service;
    }

    private HostService? ServiceOf(int path, string program)
    {
        if (_services.TryGetValue((path, program), out var service))
        {
            return service;
        }

        var isKnown = ProgramCatalog.Find(program) is not null;
        var limit = isKnown || _memberPrograms.Contains(program) ? 2 * MaxServices : MaxServices;
        if (_services.Count < limit)
        {
            service = new HostService(path, program) { MayBeMember = isKnown };
            _services.Add((path, program), service);
        }

        return service;
    }

    private void Pass(ServiceLine line)
    {
        if (!IsMember(line.Service) && IsAboutCluster(line.Message))
        {
            Release(line.Service.Program);
        }

        if (IsMember(line.Service))
        {
            Read(line);
        }
        else
        {
            Hold(line);
        }
    }

    // The tail of a log can have only lines without a year, such as a stack trace.
    private void Read(ServiceLine line)
    {
        var clock = line.Service.Clock ?? _clocks.GetValueOrDefault(line.Service.Program);
        var at = LogTime.HasYear(line.At) ? null : clock?.TimeOf(line.At);
        read(line.Service.Path, at ?? line.At, line.Text);
    }

    private void Hold(ServiceLine line)
    {
        var service = line.Service;
        service.MayBeMember = service.MayBeMember || LogForms.IsKnown(line.Message)
            || Marks.IsIn(line.Message) || (Libraries.IsIn(line.Message) && MessageGuide.Find(line.Message) >= 0)
            || (KnownPhrases.TryFind(line.Message, out var message) && message.Form == SubjectForm.Name);
        _held.TryAdd(service.Program, []);
        _held[service.Program].Add(line);
        _heldLength += line.Text.Length;
        if (_heldLength > MaxHeld)
        {
            ReleaseLikely();
            _held.Clear();
            _heldLength = 0;
        }
    }

    // A stable cluster writes no line about its members for weeks.
    private void ReleaseLikely()
    {
        var withMember = Writers.Where(IsMember).Select(service => service.Path).ToHashSet();
        var known = _memberPrograms.Select(ProgramCatalog.Find).OfType<ProgramDefinition>().ToHashSet();
        foreach (var service in Writers.Where(one => one.MayBeMember && !withMember.Contains(one.Path)))
        {
            if (known.Count == 0 || ProgramCatalog.Find(service.Program) is not { } own || known.Contains(own))
            {
                Release(service.Program);
            }
        }
    }

    private void Release(string program)
    {
        _memberPrograms.Add(program);
        _held.Remove(program, out var lines);
        foreach (var line in lines ?? [])
        {
            Read(line);
            _heldLength -= line.Text.Length;
        }
    }

    private readonly record struct ServiceLine(HostService Service, TimeSpan At, string Text, int MessageLength)
    {
        public ReadOnlySpan<char> Message => Text.AsSpan(^MessageLength);

        public bool RepeatsLastMessage => Service.LastMessage.AsSpan().EndsWith(Message)
            && SyslogLine.CanBeCopy(Message);
    }
}
