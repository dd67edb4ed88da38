using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using GossipLab.Analysis.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Cli.Challenges;

/// <summary>Maelstrom's command <c>test</c>, with its options and their defaults (core.clj of version 0.2).</summary>
internal sealed class TestCommand
{
    private const int MaxRequests = 200_000;
    private const string Transactions = "txn-rw-register";

    // The challenge that has the rule of each workload.
    private static readonly Dictionary<string, string> Workloads = new()
    {
        ["echo"] = "echo",
        ["unique-ids"] = "unique-ids",
        ["broadcast"] = "3c",
        ["g-set"] = "g-set",
        ["g-counter"] = "g-counter",
        ["pn-counter"] = "pn-counter",
        ["kafka"] = "5b",
        [Transactions] = "6b",
        ["lin-kv"] = "lin-kv",
    };

    private readonly Option<string?> _workload = Choice("--workload", "The requests. Default: lin-kv", Workloads.Keys);

    private readonly Option<string?> _bin =
        new("--bin") { Description = "The program of a node; also a .js or .wasm file", HelpName = "FILE" };

    private readonly Argument<string[]> _arguments = new("arguments") { Description = "Are passed to the program" };

    private readonly Option<int?> _nodes =
        CommandOptions.WholeNumber("--node-count", "Number of nodes. Default: 5", 1, UserNodeOptions.MaxNodes);

    private readonly Option<double?> _timeLimit =
        CommandOptions.Number("--time-limit", "SECONDS", "Time in which clients send requests. Default: 60", 1, 3_600);

    private readonly Option<double?> _rate =
        CommandOptions.Number("--rate", "N", "Requests per second, of all clients together. Default: 5", 0.01, 10_000);

    private readonly Option<double?> _latency =
        CommandOptions.Number("--latency", "MS", "Mean latency. Default: 0, which is 0.5 ms", 0, 10_000);

    private readonly Option<string?> _distribution =
        Choice("--latency-dist", "Its distribution. Default: constant", ["constant", "uniform", "exponential"]);

    private readonly Option<string?> _concurrency = new("--concurrency")
    {
        Description = "Number of clients, such as 10, or 2n for two per node. Default: 1n",
        HelpName = "N",
    };

    private readonly Option<string?> _nemesis = Choice("--nemesis", "The faults. Default: none", ["partition"]);

    private readonly Option<double?> _interval = CommandOptions.Number("--nemesis-interval", "SECONDS",
        "Mean length of a partition. Default: 10 in the first seed; others draw their own", 0.01, 3_600);

    private readonly Option<string?> _topology = Choice("--topology",
        "The neighbors that broadcast nodes are told. Default: grid",
        ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"]);

    private readonly Option<string?> _availability = new("--availability")
    {
        Description = "Share of the requests that must succeed: 0 to 1, or total. Default: 0",
        HelpName = "SHARE",
    };

    private readonly Option<string?> _models = Choice("--consistency-models",
        $"The isolation level of {Transactions}", ["read-uncommitted", "read-committed"]);

    private readonly Option<bool> _logsStderr =
        new("--log-stderr") { Description = "Prints the logs of the nodes in the run that is stored" };

    private readonly Option<string?> _store =
        new("--store") { Description = "The folder for the runs. Default: store", HelpName = "FOLDER" };

    private readonly SearchOptions _search = new("Default: 3 to 20, by the size of a run");
    private readonly Terminal _terminal;

    private TestCommand(Terminal terminal) => _terminal = terminal;

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var self = new TestCommand(terminal);
        self._workload.Aliases.Add("-w");
        var command = new Command("test", "Judges a node with the command line of Maelstrom. Exit code 0 for a pass, 3 "
            + "otherwise. Try: gossiplab test -w echo --bin ./node --node-count 1 --time-limit 10")
        {
            self._workload, self._bin, self._nodes, self._timeLimit, self._rate, self._latency, self._distribution,
            self._concurrency, self._nemesis, self._interval, self._topology, self._availability, self._models,
            self._logsStderr, self._store, self._arguments,
        };
        self._search.AddTo(command);
        command.SetAction((given, interrupt) => Task.FromResult(self.Run(given, interrupt)));
        return command;
    }

    /// <summary>Creates the answer to Maelstrom's other command, which says where the results are here.</summary>
    public static Command CreateServe()
    {
        var command = new Command("serve") { Hidden = true, TreatUnmatchedTokensAsErrors = false };
        command.SetAction(int (_) => throw new FormatException("serve: the results of the last test are in the folder "
            + "store/latest; open its failure.gossiplab.json on the page /build of the dashboard"));
        return command;
    }

    private static Option<string?> Choice(string name, string description, IEnumerable<string> values)
    {
        string[] allowed = [.. values];
        var option = new Option<string?>(name) { Description = description, HelpName = string.Join('|', allowed) };
        option.Validators.Add(given =>
        {
            if (given.Tokens is [var token] && !allowed.Contains(token.Value))
            {
                given.AddError($"{name}: {token.Value} is not supported; it must be {string.Join(" or ", allowed)}");
            }
        });
        return option;
    }

    private static int ClientsPerNode(string text, int nodes)
    {
        var isPerNode = text.EndsWith('n');
        int.TryParse(isPerNode ? text[..^1] : text, NumberStyles.None, CultureInfo.InvariantCulture, out var count);
        var perNode = isPerNode ? count : (int)Math.Ceiling((double)count / nodes);
        return perNode is >= 1 and <= UserNodeOptions.MaxClientsPerNode ? perNode : throw new FormatException(
            $"--concurrency: must be a number such as 10 or 2n, from 1 to {UserNodeOptions.MaxClientsPerNode}n");
    }

    private static Ratio AvailabilityOf(string text)
    {
        if (text == "total")
        {
            return Ratio.One;
        }

        return decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var share)
            && share <= 1
            ? Ratio.FromDecimal(Math.Round(share, 6))
            : throw new FormatException("--availability: must be total, or a number from 0 to 1");
    }

    private static LatencyOptions LatencyOf(double meanMs, string? distribution)
    {
        var mean = TimeSpan.FromMicroseconds(Math.Round(meanMs * 1_000));
        var least = RunMix.Loopback.Base;
        return distribution switch
        {
            _ when meanMs < 1 => RunMix.Loopback,
            "uniform" => new() { Base = least, Spread = 2 * (mean - least) },
            "exponential" => new() { Kind = LatencyKind.Exponential, Base = least, Spread = mean - least },
            _ => RunMix.Loopback with { Base = mean },
        };
    }

    private static int SeedsFor(Challenge challenge)
    {
        var size = challenge.Rate * challenge.Duration.TotalSeconds * Math.Max(1, challenge.Nodes / 5);
        return size switch
        {
            _ when challenge.Nodes == 1 => 3,
            <= 1_000 => 20,
            <= 5_000 => 10,
            _ => 3,
        };
    }

    // Maelstrom executes the file. A script that cannot be executed, and a module, are run by GossipLab itself.
    private static UserCodeSource Open(string file, string[] arguments, bool forcesRealTime)
    {
        if (!File.Exists(file))
        {
            throw new FormatException($"--bin: {file}: file not found");
        }

        var extension = Path.GetExtension(file);
        if (extension != ".wasm" && (extension is not (".js" or ".cjs") || Submission.IsExecutable(file)))
        {
            string[] words = [file, .. arguments];
            return new UserCodeSource(words, forcesRealTime, UserCodeSource.FolderFor(words));
        }

        return arguments is [var first, ..]
            ? throw new FormatException($"{first}: only an executable takes arguments") : new UserCodeSource(file);
    }

    private static Challenge RuleOf(string workload, string? model)
    {
        var name = (workload, model) switch
        {
            (Transactions, "read-committed") => "6c",
            (Transactions, null) => throw new FormatException("--consistency-models: must be given as read-uncommitted "
                + "or read-committed; Maelstrom's default, strict-serializable, is not supported"),
            _ => Workloads[workload],
        };
        return ChallengeCatalog.Find(name) ?? throw new System.Diagnostics.UnreachableException(name);
    }

    private Challenge ChallengeOf(ParseResult given, string workload)
    {
        var rule = RuleOf(workload, given.GetValue(_models));
        var nodes = given.GetValue(_nodes) ?? 5;
        var interval = given.GetValue(_interval);
        var topology = given.GetValue(_topology) ?? "grid";
        var challenge = new Challenge(rule.Name, workload, rule.Workload, nodes)
        {
            Duration = TimeSpan.FromMilliseconds(Math.Round(1_000 * (given.GetValue(_timeLimit) ?? 60))),
            Rate = given.GetValue(_rate) ?? 5,
            ClientsPerNode = ClientsPerNode(given.GetValue(_concurrency) ?? "1n", nodes),
            Availability = AvailabilityOf(given.GetValue(_availability) ?? "0"),
            Latency = LatencyOf(given.GetValue(_latency) ?? 0, given.GetValue(_distribution)),
            Faults = given.GetValue(_nemesis) is null ? ChallengeFaults.None : ChallengeFaults.Partitions,
            MaxPartition = TimeSpan.FromSeconds(2 * (interval ?? 10)),
            Mix = interval is null ? new RunMix { MaxPartitions = RunMix.AllPartitions, ChangesFigures = false } : null,
            Topology = topology == "tree" ? NeighborShape.Tree2 : Enum.Parse<NeighborShape>(topology, ignoreCase: true),
            HasServices = rule.HasServices,
            Maelstrom = "gossiplab challenge NAME also varies the settings, and judges the figures.",
        };
        if (challenge.Rate * challenge.Duration.TotalSeconds > MaxRequests)
        {
            throw new FormatException("--rate times --time-limit: must be at most 200,000 requests");
        }

        return _search.Apply(given, challenge with { Seeds = SeedsFor(challenge) });
    }

    private int Run(ParseResult given, CancellationToken interrupt)
    {
        var beforeDashes = given.Tokens.TakeWhile(token => token.Type != TokenType.DoubleDash);
        var arguments = given.GetValue(_arguments) ?? [];
        if (beforeDashes.Select(token => token.Value).Intersect(arguments).FirstOrDefault(word => word is ['-', ..])
            is { } unknown)
        {
            throw new FormatException($"{unknown.Split('=')[0]}: this option is not supported; try --help");
        }

        // Commands that were copied from a web page have this. Maelstrom says nothing, and makes no partitions.
        var lookalike = Array.Find(arguments, word => word is ['\u2013' or '\u2014', ..]) is { } odd
            ? $"Warning: {odd} begins with a typographic dash, so it is an argument of the program and no option."
            : null;
        if (lookalike is not null)
        {
            _terminal.Notes.WriteLine(lookalike);
        }

        var workload = given.GetValue(_workload) ?? "lin-kv";
        var challenge = ChallengeOf(given, workload);
        var options = _search.Read(given) with { KeepsWholeRun = true };
        var file = given.GetValue(_bin) ?? throw new FormatException("--bin: name the program of a node");
        using var code = Open(file, arguments, _search.ForcesRealTime(given));
        var folder = RunFolder.Create(given.GetValue(_store) ?? "store", workload, DateTimeOffset.Now);
        try
        {
            var report = new CheckSession(_terminal.Notes, interrupt).Run(challenge, code, options);
            var logged = given.GetValue(_logsStderr) ? report.WholeRun : null;
            foreach (var (node, text) in logged is null ? [] : RunFolder.LogOf(logged))
            {
                _terminal.Notes.WriteLine($"{node} {text}");
            }

            string[] notes = lookalike is null ? [] : [lookalike];
            var output = new VerdictOutput(report, workload, code.Way) { MoreNotes = notes };
            return _search.Print(given, _terminal, report, () => folder.Write(output, code.Script));
        }
        finally
        {
            folder.RemoveIfEmpty();
        }
    }
}
