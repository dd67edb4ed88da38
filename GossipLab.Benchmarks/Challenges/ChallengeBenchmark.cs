using System.CommandLine;
using GossipLab.Analysis.Challenges;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Scripts;
using static System.FormattableString;

namespace GossipLab.Benchmarks.Challenges;

/// <summary>Checks that the challenges catch typical bugs, and pass their solutions with many seeds.</summary>
public static class ChallengeBenchmark
{
    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var seeds = new Option<int>("--seeds") { Description = "Seeds per solution", DefaultValueFactory = _ => 200 };
        var only = new Option<string[]>("--only") { Description = "A challenge; can be repeated" };
        var command = new Command("challenges", "Runs nodes with typical bugs and the solutions of all challenges. "
            + "Exits with code 1 if a verdict is wrong, or a failure has more than 3 or 4 requests, or 2 faults.")
        {
            seeds, only,
        };
        command.SetAction(given => Print(given.GetValue(seeds), given.GetValue(only) ?? []) ? 0 : 1);
        return command;
    }

    /// <summary>Checks a script as the command line does.</summary>
    public static ChallengeReport Check(Challenge challenge, string script, CheckOptions? options = null)
    {
        using var host = new ScriptHost(script);
        using var check = new ChallengeCheck(
            challenge, () => new RememberedCode(host, long.MaxValue), options ?? new CheckOptions());
        check.Continue(static () => true);
        return check.Report;
    }

    private static bool Print(int seeds, string[] only)
    {
        var holds = true;
        foreach (var challenge in ChallengeCatalog.All.Where(one => only.Length == 0 || only.Contains(one.Name)))
        {
            foreach (var node in BuggyNode.All.Concat(PlantedBugs.All).Where(node => node.Challenge == challenge.Name))
            {
                var (found, time) = Measure(challenge, node.Script, null);
                var size = found.Run is { } run ? RunExtent.Of(run.Scenario) : null;
                holds &= found.Failure?.Kind == node.Kind
                    && size is { Faults: <= 2 } && size.Requests <= node.MaxRequests;
                Console.WriteLine(Invariant($"{challenge.Name}, {node.Bug}: {found.Failure?.Kind} in seed ")
                    + Invariant($"{found.PassedSeeds + 1}, from {found.Found} to {size}; {time:0.0} s of CPU time"));
            }

            var (report, seconds) = Measure(challenge, ExampleNodes.SolutionOf(challenge.Name), seeds);
            holds &= report.IsPassed;
            Console.WriteLine(Invariant($"{challenge.Name}, solution: {report.PassedSeeds} of {seeds} seeds passed; ")
                + Invariant($"{seconds / seeds:0.00} s of CPU time per seed {report.Failure?.Text}"));
        }

        return holds;
    }

    private static (ChallengeReport Report, double Seconds) Measure(Challenge challenge, string script, int? seeds)
    {
        var before = Environment.CpuUsage.TotalTime;
        var report = Check(challenge, script, new CheckOptions { Seeds = seeds });
        return (report, (Environment.CpuUsage.TotalTime - before).TotalSeconds);
    }
}
