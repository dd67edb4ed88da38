using System.CommandLine;
using System.Diagnostics;
using GossipLab.Analysis.Challenges;

namespace GossipLab.Cli.Challenges;

/// <summary>The options that <c>challenge</c> and <c>test</c> share: which runs are played, and the output.</summary>
/// <param name="defaultSeeds">The sentence in the help that gives the default number of seeds.</param>
internal sealed class SearchOptions(string defaultSeeds)
{
    private const int MaxSeeds = 100_000;

    private readonly Option<ulong?> _seed =
        CommandOptions.WholeNumber("--seed", "The first seed. Default: 1", 0UL, (ulong)long.MaxValue);

    private readonly Option<int?> _seeds =
        CommandOptions.WholeNumber("--seeds", $"Number of seeds. {defaultSeeds}; 1 with --seed", 1, MaxSeeds);

    private readonly Option<TimeSpan?> _for =
        CommandOptions.Duration("--for", "Plays seeds until this time is over, such as 10m, in place of --seeds");

    private readonly Option<bool> _hard =
        new("--hard") { Description = "Adds duplicates, pauses and clock skew, and one-way cuts to partitions" };

    private readonly Option<bool> _realTime =
        new("--real-time") { Description = "Runs also Node.js and Python in real time, without a shim" };

    private readonly Option<bool> _json = new("--json") { Description = "Prints the verdict as JSON" };

    public void AddTo(Command command)
    {
        _seeds.Aliases.Add("--test-count");
        Option[] options = [_seed, _seeds, _for, _hard, _realTime, _json];
        Array.ForEach(options, command.Add);
    }

    public bool ForcesRealTime(ParseResult given) => given.GetValue(_realTime);

    /// <summary>Returns a given option that only suits the check of one node; null if there is none.</summary>
    public string? FindOptionForOne(ParseResult given) => new Option[] { _seed, _for, _json }
        .FirstOrDefault(option => given.GetResult(option) is { Implicit: false })?.Name;

    /// <summary>Returns a challenge with the faults that the options add.</summary>
    public Challenge Apply(ParseResult given, Challenge challenge) => challenge with { IsHard = given.GetValue(_hard) };

    /// <summary>Returns the seeds to play. The time of <c>--for</c> counts from now.</summary>
    /// <exception cref="FormatException">The options contradict each other.</exception>
    public CheckOptions Read(ParseResult given)
    {
        var seed = given.GetValue(_seed);
        var options = new CheckOptions { SeedOf = place => (seed ?? 1) + (ulong)place };
        if (given.GetValue(_for) is not { } length)
        {
            return options with { Seeds = given.GetValue(_seeds) ?? (seed is null ? null : 1) };
        }

        var clock = Stopwatch.StartNew();
        return given.GetValue(_seeds) is null
            ? options with { HasTime = () => clock.Elapsed < length }
            : throw new FormatException("--for: cannot be combined with --seeds");
    }

    /// <summary>Prints a verdict. After an interrupt, only a failure is one.</summary>
    /// <param name="given">The command line.</param>
    /// <param name="terminal">Receives the verdict.</param>
    /// <param name="report">The check.</param>
    /// <param name="save">Writes the files, and returns what is printed.</param>
    /// <returns>The exit code.</returns>
    public int Print(ParseResult given, Terminal terminal, ChallengeReport report, Func<VerdictOutput> save)
    {
        var isInterrupted = report.Phase != CheckPhase.Done;
        if (isInterrupted)
        {
            terminal.Notes.WriteLine($"interrupted; {report.PassedSeeds} seeds had passed");
        }

        // Ctrl+C also reaches the nodes, so one that has stopped shows nothing.
        if (isInterrupted && report is not { Verdict: Verdict.Failed, Failure.Crash: null })
        {
            return ExitCode.Interrupted;
        }

        var output = save();
        terminal.Out.WriteLine(given.GetValue(_json) ? output.ToJson() : output.ToText());
        return isInterrupted ? ExitCode.Interrupted : output.Code;
    }
}
