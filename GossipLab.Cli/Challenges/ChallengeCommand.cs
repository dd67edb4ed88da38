using System.CommandLine;
using System.CommandLine.Parsing;
using System.Diagnostics;
using GossipLab.Analysis.Challenges;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;

namespace GossipLab.Cli.Challenges;

/// <summary>Judges a node that a user wrote.</summary>
internal sealed class ChallengeCommand
{
    private const int MaxSeeds = 100_000;
    private static readonly string Names = string.Join(", ", ChallengeCatalog.All.Select(one => one.Name));
    private static readonly TimeSpan ProgressEvery = TimeSpan.FromSeconds(5);

    private readonly Argument<string> _name = new("challenge") { Description = $"One of {Names}" };

    private readonly Argument<string[]> _code = new("node")
    {
        Description = "A .js or .wasm file, or -- and any command. Without it, the task is printed",
    };

    private readonly Option<ulong?> _seed =
        CommandOptions.WholeNumber("--seed", "The first seed. Default: 1", 0UL, (ulong)long.MaxValue);

    private readonly Option<int?> _seeds = CommandOptions.WholeNumber("--seeds",
        "Number of seeds. Default: 2 to 30 by challenge; 1 with --seed and in real time", 1, MaxSeeds);

    private readonly Option<bool> _json = new("--json") { Description = "Prints the verdict as JSON" };

    private readonly Option<string?> _out = CommandOptions.OutputFile(
        "--out", "The file for a failure, which the dashboard opens. Default: CHALLENGE-failure.gossiplab.json");

    private readonly Option<string?> _replay =
        new("--replay") { Description = "Runs the failure of such a file again, in place of seeds", HelpName = "FILE" };

    private readonly Option<NeighborShape?> _topology =
        new("--topology") { Description = "The neighbors that broadcast nodes are told. Default: grid" };

    private readonly Option<bool> _realTime =
        new("--real-time") { Description = "Runs also Node.js and Python in real time, without a shim" };

    private readonly Option<string?> _starter = new Option<string?>("--starter")
    {
        Description = "Prints a node to begin with",
    }.AcceptOnlyFromAmong([.. ExampleNodes.Languages]);

    private readonly Terminal _terminal;

    private ChallengeCommand(Terminal terminal) => _terminal = terminal;

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var self = new ChallengeCommand(terminal);
        var command = new Command("challenge", "Judges a node that you wrote against Maelstrom's protocol. Exit code 0 "
            + "for a pass, 3 otherwise. Try: gossiplab challenge echo --starter js > node.js")
        {
            self._name, self._code, self._seed, self._seeds, self._json, self._out, self._replay, self._topology,
            self._realTime, self._starter,
        };
        command.SetAction((given, interrupt) => Task.FromResult(self.Run(given, interrupt)));
        return command;
    }

    private static Scenario ReadFailure(string file, Challenge challenge)
    {
        if (!ScenarioJson.TryRead(InputFile.Read(file, ScenarioJson.MaxBytes), out var scenario, out var errors))
        {
            throw new FormatException($"--replay: {file}: {errors[0]}");
        }

        if (scenario.UserCode?.Challenge == challenge.Name)
        {
            return scenario;
        }

        throw new FormatException($"--replay: {file}: is no run of the challenge {challenge.Name}");
    }

    // Without a script, the file has the record of the run, or as much of its beginning as fits.
    private static (string Text, bool IsWhole) FileOf(ChallengeReport report, ChallengeRun run, string? script)
    {
        var setup = run.Scenario.UserCode! with { Script = script, Record = null }; // Such a run has user code.
        var scenario = report.Failure is { CanShrink: true } ? report.ToScenario(script).Scenario : run.Scenario;
        for (var turns = run.Turns.Count; ; turns /= 2)
        {
            var record = script is null ? RecordedCode.Write(run.Turns.Take(turns)) : null;
            var text = ScenarioJson.Write(UserNodeProtocol.Attach(scenario, setup with { Record = record }));
            if (script is not null || turns == 0 || (record is not null && text.Length < ScenarioJson.MaxBytes))
            {
                return (text, turns == run.Turns.Count);
            }
        }
    }

    private int Run(ParseResult given, CancellationToken interrupt)
    {
        var name = given.GetRequiredValue(_name);
        var challenge = ChallengeCatalog.Find(name) ?? throw new FormatException($"{name}: must be one of {Names}");
        challenge = challenge with { Topology = given.GetValue(_topology) ?? challenge.Topology };
        if (given.GetValue(_starter) is { } language)
        {
            _terminal.Out.Write(
                ExampleNodes.FindStarterIn(language) ?? ExampleNodes.StarterOf(name, challenge.Continues));
            return ExitCode.Done;
        }

        if (given.GetValue(_code) is not [_, ..] words)
        {
            _terminal.Notes.WriteLine(string.Join("\n\n", [challenge.Title, .. challenge.Task, ""]).TrimEnd());
            throw new FormatException(
                "name a .js or .wasm file, or -- and a command; --starter prints one to begin with");
        }

        var isCommand = given.Tokens.Any(token => token.Type == TokenType.DoubleDash);
        var nodeWords = given.Tokens.Reverse().TakeWhile(token => token.Type != TokenType.DoubleDash).Count();
        var strayWords = isCommand ? words[..^nodeWords] : words[1..];
        if (strayWords is [var unknown, ..])
        {
            throw new FormatException($"{unknown}: unknown option; a command must follow --");
        }

        var replay = given.GetValue(_replay) is { } file ? ReadFailure(file, challenge) : null;
        using var code = isCommand
            ? new UserCodeSource(words, given.GetValue(_realTime))
            : new UserCodeSource(words[0]);
        var isExact = code.MaxDelay is null;
        using var check = new ChallengeCheck(challenge, code.Open, new CheckOptions
        {
            FirstSeed = given.GetValue(_seed) ?? 1,
            Seeds = given.GetValue(_seeds) ?? (given.GetValue(_seed) is null && isExact ? null : 1),
            Replay = replay,
            IsExact = isExact,
        });
        return Play(check, interrupt) ? Report(given, check.Report, code) : ExitCode.Interrupted;
    }

    private bool Play(ChallengeCheck check, CancellationToken interrupt)
    {
        for (var slice = Stopwatch.StartNew();
            !check.Continue(() => !interrupt.IsCancellationRequested && slice.Elapsed < ProgressEvery); slice.Restart())
        {
            if (interrupt.IsCancellationRequested)
            {
                _terminal.Notes.WriteLine("interrupted");
                return false;
            }

            var report = check.Report;
            _terminal.Notes.WriteLine(report.Run is { } run
                ? $"shrinking a failure: {RunExtent.Of(run.Scenario)}"
                : $"running: {report.PassedSeeds} of {report.PlannedSeeds} seeds have passed");
        }

        return true;
    }

    private int Report(ParseResult given, ChallengeReport report, UserCodeSource code)
    {
        var output = new VerdictOutput(report, code.Way, code.MaxDelay);
        if (report.Run is { } run)
        {
            var file = given.GetValue(_out) ?? $"{report.Challenge.Name}-failure.gossiplab.json";
            var (text, isWhole) = FileOf(report, run, code.Script);
            try
            {
                OutputFile.Write(file, text);
                output = output with { File = file, IsFileWhole = isWhole };
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                _terminal.Notes.WriteLine($"warning: the failure was not saved: {error.Message}");
            }
        }

        _terminal.Out.WriteLine(given.GetValue(_json) ? output.ToJson() : output.ToText());
        return output.Verdict == VerdictOutput.Passed ? ExitCode.Done : ExitCode.NotWhole;
    }
}
