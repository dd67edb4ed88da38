using System.CommandLine;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Cli;

/// <summary>Simulates one run.</summary>
internal static class SimulateCommand
{
    private const long MaxMs = 86_400_000;
    private const long DefaultMs = 600_000;

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var name = new Argument<string>("scenario")
        {
            Description = "A file saved by the dashboard (*.gossiplab.json) or a name, for example hello",
        };
        var until = CommandOptions.WholeNumber("--until",
            "Simulated time in ms at which to stop. Default: when all nodes are informed, at most 600000", 1L, MaxMs);
        var seed = CommandOptions.WholeNumber("--seed", "Random seed. Default: the seed of the file", 0UL,
            ulong.MaxValue);
        var json = CommandOptions.OutputFile("--json", "Also writes the results to a file");
        var settings = new Option<string[]>("--set")
        {
            Description = "Changes a setting of the scenario, for example membership.probeTimeoutMs=200. Can be "
                + "repeated. docs/reference/SCENARIOS.md lists all settings",
            HelpName = "SETTING=VALUE",
        };
        var command = new Command("simulate", "Simulates one run and prints its results and trace hash.")
        {
            name, until, seed, settings, json,
        };
        command.SetAction((given, interrupt) =>
        {
            var scenario = WithSettings(Find(given.GetRequiredValue(name)), given.GetValue(settings) ?? []);
            scenario = scenario with { Seed = given.GetValue(seed) ?? scenario.Seed };
            if (scenario.UserCode is { } code)
            {
                throw new FormatException("the nodes of this file run user code; use gossiplab challenge "
                    + $"{code.Challenge} NODE --replay FILE");
            }

            terminal.WarnOfVersion(scenario);
            return Task.FromResult(Run(scenario, given.GetValue(until), given.GetValue(json), terminal, interrupt));
        });
        return command;
    }

    private static Scenario WithSettings(Scenario scenario, string[] changes)
    {
        foreach (var change in changes)
        {
            var (path, value) = change.Split('=', 2) is [var left, var right] ? (left, right) : (change, "");
            var setting = RunSettings.All.FirstOrDefault(setting => setting.Path == path)
                ?? throw new FormatException($"--set: {path}: unknown setting; docs/reference/SCENARIOS.md lists all");
            scenario = SettingText.Read(setting, scenario, value)
                ?? throw new FormatException($"--set: {path}: must be {SettingText.Allowed(setting)}");
        }

        return ScenarioValidator.Validate(scenario) is [var error, ..]
            ? throw new FormatException($"--set: {error}") : scenario;
    }

    private static int Run(Scenario scenario, long? untilMs, string? file, Terminal terminal,
        CancellationToken interrupt)
    {
        var end = Instant.Zero + TimeSpan.FromMilliseconds(untilMs ?? DefaultMs);
        var hash = new TraceHash();
        var run = new MeasuredRun(scenario, hash);
        if (!Play(run, end, untilMs is not null, interrupt))
        {
            terminal.Notes.WriteLine("interrupted");
            return ExitCode.Interrupted;
        }

        var members = MembersReport.Of(run.Cluster, run.Beliefs);
        var report = RunReport.Write(run, members, hash);
        terminal.Out.Write(report);
        if (file is not null)
        {
            OutputFile.Write(file, report);
        }

        return members is { IsComplete: false } ? ExitCode.NotWhole : ExitCode.Done;
    }

    private static bool Play(MeasuredRun run, Instant end, bool isTimed, CancellationToken interrupt)
    {
        var cluster = run.Cluster;
        var commands = cluster.Scenario.Commands;
        var lastCommand = commands.Count > 0 ? commands[^1].At : Instant.Zero;
        for (var events = 1L; cluster.NextDue <= end; events++)
        {
            if (events % 256 == 0 && interrupt.IsCancellationRequested)
            {
                return false;
            }

            run.Step();
            if (!isTimed && cluster.Now >= lastCommand && cluster.Census.IsConverged
                && cluster.Census.Newest.Number > 0)
            {
                return true;
            }
        }

        cluster.RunUntil(end);
        return true;
    }

    private static Scenario Find(string name)
    {
        var isFileName = name.Contains('.', StringComparison.Ordinal);
        if (!isFileName && ScenarioLibrary.Find(name) is { } entry)
        {
            return entry.Scenario;
        }

        if (!isFileName && !File.Exists(name))
        {
            var names = string.Join(", ", ScenarioLibrary.All.Select(known => known.Name));
            throw new FormatException($"{name}: no such file or run; the library contains {names}");
        }

        return ScenarioJson.TryRead(InputFile.Read(name, ScenarioJson.MaxBytes), out var scenario, out var errors)
            ? scenario : throw new FormatException($"{name}: {errors[0]}");
    }
}
