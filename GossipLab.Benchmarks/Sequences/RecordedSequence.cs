using System.Globalization;
using System.Text.Json;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>The logs of a real cluster, and the steps that were played on it.</summary>
/// <param name="Program">The program.</param>
/// <param name="Seed">The seed from which the steps were drawn.</param>
/// <param name="Steps">The steps; the last is the end of the recording.</param>
/// <param name="Logs">The lines of each member.</param>
internal sealed record RecordedSequence(
    RecordedProgram Program, int Seed, IReadOnlyList<SequenceStep> Steps, IReadOnlyList<string[]> Logs)
{
    private const string StepsFile = "steps.json";
    private const int TailOfFew = 30;
    private const int TailOfPair = 20;
    private static readonly int[] TailLengths = [5, 10, 15, 20, 30, 50];

    private static readonly LineFilter[] Filters =
    [
        new("warnings", ["[WARN]", "[ERROR]", " # "]),
        new("fail", ["fail"]),
        new("gossip", ["memberlist", "serf", "Cluster state", "FAIL ", "failing", "Failover"]),
    ];

    public string Name => $"{Program.Name}-{Seed}";

    /// <summary>Reads the recordings in a folder, by name.</summary>
    public static IEnumerable<RecordedSequence> In(string folder) => Directory.GetDirectories(folder)
        .Where(one => File.Exists(Path.Combine(one, StepsFile))).Order(StringComparer.Ordinal).Select(Read);

    /// <summary>Writes the recording to a folder of its own, below another one.</summary>
    public void Save(string parent)
    {
        var folder = Directory.CreateDirectory(Path.Combine(parent, Name)).FullName;
        foreach (var (member, lines) in Logs.Index())
        {
            File.WriteAllLines(LogPath(folder, member), lines);
        }

        File.WriteAllText(Path.Combine(folder, StepsFile), JsonSerializer.Serialize(Steps));
    }

    /// <summary>
    /// Returns what an operator may have: all logs up to each step, the logs from each step on, those of only some
    /// members, and the views of <see cref="ViewsOf"/> before each step.
    /// </summary>
    public IEnumerable<LogExcerpt> Excerpts()
    {
        int[] all = [.. Enumerable.Range(0, Logs.Count)];
        var end = Steps.Count - 1;
        var early = Enumerable.Range(1, end).Select(until => new LogExcerpt(null, until, all));
        var late = Enumerable.Range(0, end).Select(from => new LogExcerpt(from, end, all));
        int[][] groups = [.. all.Select(one => all.Except([one]).ToArray()), all[..3], all[3..], [0, 4], [1]];
        var some = groups.Select(group => new LogExcerpt(null, end, group));
        return early.Concat(late).Concat(some).Concat(early.SelectMany(ViewsOf)).DistinctBy(excerpt => $"{excerpt}");
    }

    /// <summary>Returns an excerpt as one text, with a heading for each log.</summary>
    public string TextOf(LogExcerpt excerpt) => string.Join('\n', excerpt.Members.SelectMany(member =>
    {
        var first = excerpt.From is { } from ? Steps[from].Lines[member] : 0;
        var until = excerpt.CopiedEarlier.Contains(member) ? excerpt.Until - 1 : excerpt.Until;
        var end = Steps[until].Lines[member];
        return Logs[member][first..end].Where(line => excerpt.Filter?.Keeps(line) ?? true)
            .TakeLast(excerpt.Tail ?? end).Prepend($"==> {SequenceStep.NameOf(member)} <==");
    }).Append(""));

    /// <summary>Diagnoses an excerpt without the simulation, which can only withdraw a cause.</summary>
    public ClusterDiagnosis Diagnose(LogExcerpt excerpt)
    {
        var reader = new ClusterLogReader();
        reader.Append(TextOf(excerpt));
        return ClusterDiagnosis.Of(reader.Finish());
    }

    /// <summary>
    /// Returns the last lines of all logs, their filtered lines, those since the step before, each log alone, each
    /// pair, half of the logs, and all logs with half of them copied a step earlier.
    /// </summary>
    private static IEnumerable<LogExcerpt> ViewsOf(LogExcerpt whole)
    {
        foreach (var length in TailLengths)
        {
            yield return whole with { Tail = length };
        }

        foreach (var filter in Filters)
        {
            yield return whole with { Filter = filter };
        }

        yield return whole with { From = whole.Until - 1 };
        foreach (var member in whole.Members)
        {
            yield return whole with { Members = [member] };
            yield return whole with { Members = [member], Tail = TailOfFew };
        }

        var pairs = whole.Members.SelectMany(one => whole.Members.Where(other => other > one)
            .Select(other => whole with { Members = [one, other], IsPair = true }));
        foreach (var pair in pairs)
        {
            yield return pair;
            yield return pair with { Tail = TailOfPair };
        }

        foreach (var half in whole.Members.GroupBy(member => member % 2))
        {
            yield return whole with { Members = [.. half] };
            yield return whole with { Members = [.. half], Tail = TailOfFew };
            yield return whole with { CopiedEarlier = [.. half] };
        }
    }

    private static RecordedSequence Read(string folder)
    {
        var name = Path.GetFileName(folder).Split('-');
        var steps = JsonSerializer.Deserialize<SequenceStep[]>(File.ReadAllText(Path.Combine(folder, StepsFile))) ?? [];
        var logs = Enumerable.Range(0, SequencePlan.Members)
            .Select(member => File.ReadAllLines(LogPath(folder, member)));
        var program = RecordedProgram.All.Single(one => one.Name == name[0]);
        return new RecordedSequence(program, int.Parse(name[1], CultureInfo.InvariantCulture), steps, [.. logs]);
    }

    private static string LogPath(string folder, int member) =>
        Path.Combine(folder, $"{SequenceStep.NameOf(member)}.log");
}

/// <summary>Selects lines as "grep -i" does.</summary>
/// <param name="Name">Its name in that of an excerpt.</param>
/// <param name="Words">The texts of which a line needs one.</param>
internal sealed record LineFilter(string Name, string[] Words)
{
    public bool Keeps(string line) => Words.Any(word => line.Contains(word, StringComparison.OrdinalIgnoreCase));
}

/// <summary>A part of the logs of a sequence.</summary>
/// <param name="From">The step at which the logs begin; null if they have their start.</param>
/// <param name="Until">The step before which they end.</param>
/// <param name="Members">The members whose logs it has.</param>
internal sealed record LogExcerpt(int? From, int Until, IReadOnlyList<int> Members)
{
    /// <summary>The number of last lines that it has of each log; null for all.</summary>
    public int? Tail { get; init; }

    /// <summary>What selects its lines; null for all.</summary>
    public LineFilter? Filter { get; init; }

    /// <summary>The members whose logs end a step before the others.</summary>
    public IReadOnlyList<int> CopiedEarlier { get; init; } = [];

    /// <summary>Whether it is one of all pairs of logs, of which by default only the end state is judged.</summary>
    public bool IsPair { get; init; }

    /// <summary>Whether it has the logs of all members from before the first fault.</summary>
    public bool IsComplete => From is null or 0 && Tail is null && Members.Count == SequencePlan.Members
        && Filter is null && CopiedEarlier.Count == 0;

    /// <summary>The kind of logs under which its answer is counted.</summary>
    public string Kind => this switch
    {
        { Filter: not null } => "filtered",
        { CopiedEarlier.Count: > 0 } => "unevenly copied",
        { Members.Count: 1 } => "single",
        { IsPair: true } => "pairs of",
        { Tail: not null } => "tails of",
        { IsComplete: true } => "complete",
        _ => "incomplete",
    };

    public override string ToString()
    {
        string?[] parts =
        [
            Members.Count < SequencePlan.Members ? $"only-{NamesOf(Members)}" : null,
            CopiedEarlier.Count > 0 ? $"earlier-{NamesOf(CopiedEarlier)}" : null,
            Filter?.Name,
            Tail is null ? null : $"tail-{Tail}",
            From is null ? null : $"from-{From}",
            $"until-{Until}",
        ];
        return string.Join('-', parts.OfType<string>());
    }

    private static string NamesOf(IEnumerable<int> members) => string.Concat(members.Select(SequenceStep.NameOf));
}
