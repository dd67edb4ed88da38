using GossipLab.Analysis.Challenges;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Cli.Challenges;

/// <summary>A run as a file that the dashboard opens, and that <c>--replay</c> runs again.</summary>
/// <param name="Text">The content of the file.</param>
/// <param name="IsWhole">Whether its record reaches the end of the run.</param>
internal sealed record FailureFile(string Text, bool IsWhole)
{
    /// <summary>Returns the file of the run that fails; null if none does, or if its requests do not fit.</summary>
    /// <param name="report">The check.</param>
    /// <param name="script">The source code; without it, the file has as much of the record as fits.</param>
    public static FailureFile? Of(ChallengeReport report, string? script)
    {
        if (report.Run is not { Scenario.Commands.Count: <= Scenario.MaxCommands } run)
        {
            return null;
        }

        var scenario = report.Failure is { CanShrink: true } ? report.ToScenario(script).Scenario : run.Scenario;
        var setup = scenario.UserCode!; // Runs of challenges have user code.
        for (var turns = run.Turns.Count; ; turns /= 2)
        {
            var record = script is null ? RecordedCode.Write(run.Turns.Take(turns)) : null;
            var text = ScenarioJson.Write(
                UserNodeProtocol.Attach(scenario, setup with { Script = script, Record = record }));
            if ((script ?? record) is not null && System.Text.Encoding.UTF8.GetByteCount(text) < ScenarioJson.MaxBytes)
            {
                return new FailureFile(text, turns == run.Turns.Count);
            }

            if (script is not null || turns == 0)
            {
                return null;
            }
        }
    }
}
