using GossipLab.Analysis.Diagnosis.Collectors;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>The end of a process, as systemd reports it.</summary>
/// <param name="Path">The number of the path that stands for its host.</param>
/// <param name="Program">The name of its program.</param>
/// <param name="At">Its time, on the clock of the lines of that program.</param>
/// <param name="Report">The line.</param>
/// <param name="Reason">The line before it that tells why it has ended; null if there is none.</param>
internal sealed record ServiceExit(
    int Path, string Program, TimeSpan At, SupervisorReport Report, SupervisorReport? Reason)
{
    private const int MaxUntied = 3;

    /// <summary>Whether the members write to the journal, and this is the only such service of its host.</summary>
    public bool IsOfMember { get; init; }

    /// <summary>The time until the next process; null if the journal shows none.</summary>
    public TimeSpan? Downtime { get; init; }

    /// <summary>Whether somebody had told systemd to stop it.</summary>
    public bool IsRequested => Reason?.Kind == SupervisorEvent.Stopping;

    /// <summary>The time since the start of the process; null if the journal does not have that.</summary>
    public TimeSpan? Uptime { get; init; }

    /// <summary>What happened, as in "n1 ended with exit code 1".</summary>
    public string Outcome => Reason?.Kind switch
    {
        SupervisorEvent.OutOfMemory => $"{Report.Outcome} for lack of memory",
        SupervisorEvent.StopTimedOut => $"did not stop on request, and {Report.Outcome}",
        SupervisorEvent.StartTimedOut => "did not report in time that it was ready, and got stopped",
        SupervisorEvent.NotExecuted => "could not be executed",
        SupervisorEvent.Stopping => "stopped on request",
        _ => Report.Outcome,
    };

    /// <summary>The lines that show it.</summary>
    public string[] Lines => Reason is null ? [Report.Text] : [Reason.Text, Report.Text];

    /// <summary>Gives each exit to the member with the log of its host. The others are quoted in a note.</summary>
    /// <param name="log">The log.</param>
    /// <param name="exits">The exits of all services.</param>
    /// <param name="paths">The paths, by their number.</param>
    /// <param name="hasStarts">False if a filter may have dropped the start that follows an exit.</param>
    public static ClusterLog AddTo(ClusterLog log, List<ServiceExit> exits, IReadOnlyList<string> paths, bool hasStarts)
    {
        var owners = log.Members.SelectMany(member => member.Paths.Distinct().Select(path => (path, member.Name)))
            .ToLookup(one => one.path, one => one.Name);
        var byMember = exits.Where(exit => exit.IsOfMember || IsOfProgram(exit)).OrderBy(exit => exit.At)
            .ToLookup(OwnerOf);
        var untied = byMember[null].Where(exit => !exit.IsRequested || exit.Downtime is null).Reverse()
            .DistinctBy(exit => exit.Path).Take(MaxUntied);
        var notes = untied.Select(exit =>
            $"A process {exit.Outcome}, which the rest of this answer does not take into account: "
            + $"\"{exit.Report.Text}\". Look whether that service runs.");
        return log with { Members = [.. log.Members.Select(WithExits)], Omissions = [.. notes] };

        bool IsOfProgram(ServiceExit exit) => ProgramCatalog.Find(exit.Program)?.Log is { } own
            && (log.Events.Count == 0 || own.Programs.Any(one => one.Name == log.Program.Name));

        string? OwnerOf(ServiceExit exit) => exit.IsOfMember && hasStarts
            && owners[paths[exit.Path]].ToList() is [var only] ? only : null;

        LogMember WithExits(LogMember member) => member with
        {
            Exits = [.. byMember[member.Name].Select(exit => exit with { At = exit.At + member.Shift })],
        };
    }
}
