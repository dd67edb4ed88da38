using System.CommandLine;
using System.CommandLine.Parsing;
using GossipLab.Analysis.Challenges;
using GossipLab.Simulation.Scenarios;
using GossipLab.UserNodes;

namespace GossipLab.Cli.Challenges;

/// <summary>Judges a node that a user wrote, or all nodes of a course.</summary>
internal sealed class ChallengeCommand
{
    private static readonly string Names = string.Join(", ", ChallengeCatalog.All.Select(
        one => one.Number is { } number && number != one.Name ? $"{one.Name} ({number})" : one.Name));

    private readonly Argument<string> _name = new("challenge") { Description = $"One of {Names}" };

    private readonly Argument<string[]> _code = new("node")
    {
        Description = "A .js or .wasm file, or -- and any command. Without it, the task is printed",
    };

    private readonly Option<string?> _out = CommandOptions.OutputFile(
        "--out", "The file for a failure, which the dashboard opens. Default: CHALLENGE-failure.gossiplab.json");

    private readonly Option<string?> _replay =
        new("--replay") { Description = "Runs the failure of such a file again, in place of seeds", HelpName = "FILE" };

    private readonly Option<string?> _store = new("--store")
    {
        Description = "Leaves the history, the messages and the logs of a run in a new folder within this one",
        HelpName = "FOLDER",
    };

    private readonly Option<NeighborShape?> _topology =
        new("--topology") { Description = "The neighbors that broadcast nodes are told. Default: grid" };

    private readonly Option<string?> _starter = new Option<string?>("--starter")
    {
        Description = "Prints a node to begin with",
    }.AcceptOnlyFromAmong([.. ExampleNodes.Languages]);

    private readonly Option<string?> _grade = new("--grade")
    {
        Description = "Judges each file or folder in this one as a submission, with secret seeds",
        HelpName = "FOLDER",
    };

    private readonly Option<string?> _results =
        new("--results") { Description = "The folder for the grades. Default: CHALLENGE-grades", HelpName = "FOLDER" };

    private readonly Option<TimeSpan?> _limit =
        CommandOptions.Duration("--limit", "Time for one submission. Default: 5m");

    private readonly SearchOptions _search = new("Default: 4 to 30 by challenge");
    private readonly Terminal _terminal;

    private ChallengeCommand(Terminal terminal) => _terminal = terminal;

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var self = new ChallengeCommand(terminal);
        var command = new Command("challenge", "Judges a node that you wrote against Maelstrom's protocol. Exit code 0 "
            + "for a pass, 3 otherwise. Try: gossiplab challenge echo --starter js > node.js")
        {
            self._name, self._code,
        };
        self._search.AddTo(command);
        Option[] options =
        [
            self._out, self._replay, self._store, self._topology, self._starter, self._grade, self._results,
            self._limit,
        ];
        Array.ForEach(options, command.Add);
        command.SetAction((given, interrupt) => Task.FromResult(self.Run(given, interrupt)));
        return command;
    }

    private static Scenario ReadFailure(string file, Challenge challenge)
    {
        if (!ScenarioJson.TryRead(InputFile.Read(file, ScenarioJson.MaxBytes), out var scenario, out var errors))
        {
            throw new FormatException($"--replay: {file}: {errors[0]}");
        }

        var name = scenario.UserCode?.Challenge;
        if (name == challenge.Name)
        {
            return scenario;
        }

        var other = ChallengeCatalog.Find(name) is { } its ? $", but of {its.Name}" : "";
        throw new FormatException($"--replay: {file}: is no run of the challenge {challenge.Name}{other}");
    }

    // A slip of the hand must not replace the source of the node.
    private static void CheckReplaceable(string path)
    {
        if (new FileInfo(path) is { Exists: true, Length: > 0 and var length }
            && (length > ScenarioJson.MaxBytes || !ScenarioJson.TryRead(File.ReadAllText(path), out _, out _)))
        {
            throw new FormatException($"--out: {path}: exists and is no run; name another file");
        }
    }

    private static string? FindGiven(ParseResult given, params Option[] options) =>
        Array.Find(options, option => given.GetResult(option) is { Implicit: false })?.Name;

    private int Run(ParseResult given, CancellationToken interrupt)
    {
        var name = given.GetRequiredValue(_name);
        var stated = ChallengeCatalog.Find(name) ?? throw new FormatException($"{name}: must be one of {Names}");
        var challenge = _search.Apply(given, stated) with { Topology = given.GetValue(_topology) ?? stated.Topology };
        if (given.GetValue(_starter) is { } language)
        {
            _terminal.Out.Write(
                ExampleNodes.FindStarterIn(language) ?? ExampleNodes.StarterOf(challenge.Name, challenge.Continues));
            return ExitCode.Done;
        }

        if (given.GetValue(_grade) is { } submissions)
        {
            return Grade(given, challenge, submissions, interrupt);
        }

        return FindGiven(given, _results, _limit) is { } option
            ? throw new FormatException($"{option}: needs --grade") : Judge(given, challenge, interrupt);
    }

    private int Grade(ParseResult given, Challenge challenge, string submissions, CancellationToken interrupt)
    {
        var unused = given.GetValue(_code)?.FirstOrDefault()
            ?? FindGiven(given, _out, _replay, _store) ?? _search.FindOptionForOne(given);
        if (unused is not null)
        {
            throw new FormatException($"{unused}: cannot be combined with --grade");
        }

        var grader = new CourseGrader(challenge, given.GetValue(_results) ?? $"{challenge.Name}-grades", _terminal)
        {
            Seeds = _search.Read(given).Seeds,
            Limit = given.GetValue(_limit) ?? TimeSpan.FromMinutes(5),
            ForcesRealTime = _search.ForcesRealTime(given),
        };
        return grader.Grade(submissions, interrupt);
    }

    private int Judge(ParseResult given, Challenge challenge, CancellationToken interrupt)
    {
        var replay = given.GetValue(_replay) is { } file ? ReadFailure(file, challenge) : null;
        if (given.GetValue(_out) is { } named)
        {
            CheckReplaceable(named);
        }

        var store = given.GetValue(_store);
        var options = _search.Read(given) with { Replay = replay, KeepsWholeRun = store is not null };
        using var code = OpenCode(given, challenge);
        var folder = store is null ? null : RunFolder.Create(store, challenge.Name, DateTimeOffset.Now);
        try
        {
            var report = new CheckSession(_terminal.Notes, interrupt).Run(challenge, code, options);
            var path = given.GetValue(_out) ?? (folder is null ? $"{challenge.Name}-failure.gossiplab.json" : null);
            return _search.Print(given, _terminal, report, () =>
            {
                var output = new VerdictOutput(report, challenge.Name, code.Way);
                output = folder?.Write(output, code.Script) ?? output;
                return path is null ? output : output.SaveFailure(path, code.Script);
            });
        }
        finally
        {
            folder?.RemoveIfEmpty();
        }
    }

    private UserCodeSource OpenCode(ParseResult given, Challenge challenge)
    {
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

        if (!isCommand && _search.ForcesRealTime(given))
        {
            throw new FormatException("--real-time: needs a command after --, such as: -- node node.js");
        }

        return isCommand
            ? new UserCodeSource(words, _search.ForcesRealTime(given), UserCodeSource.FolderFor(words))
            : new UserCodeSource(words[0]);
    }
}
