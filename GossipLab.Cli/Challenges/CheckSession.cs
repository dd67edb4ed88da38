using System.Diagnostics;
using GossipLab.Analysis.Challenges;
using static System.FormattableString;

namespace GossipLab.Cli.Challenges;

/// <summary>Plays a check to its end, and tells how far it is.</summary>
/// <param name="notes">Receives a line of progress every 5 s.</param>
/// <param name="stop">Ends the check early.</param>
internal sealed class CheckSession(TextWriter notes, CancellationToken stop)
{
    private static readonly TimeSpan ProgressEvery = TimeSpan.FromSeconds(5);

    /// <summary>Returns the report. If the check was ended early, its phase is not <c>Done</c>.</summary>
    /// <exception cref="FormatException">The node cannot be started.</exception>
    public ChallengeReport Run(Challenge challenge, UserCodeSource code, CheckOptions options)
    {
        using var player = new ParallelPlayer(code);
        using var check = new ChallengeCheck(challenge, player, code.Complete(options));
        var slice = Stopwatch.StartNew();
        while (!check.Continue(() => !stop.IsCancellationRequested && slice.Elapsed < ProgressEvery)
            && !stop.IsCancellationRequested)
        {
            notes.WriteLine(Describe(check.Report, player.Playing, isOpenEnded: options.HasTime is not null));
            slice.Restart();
        }

        return check.Report;
    }

    private static string Describe(ChallengeReport report, int playing, bool isOpenEnded)
    {
        var inRealTime = report.IsRealTime ? Invariant($"; {playing} playing in real time") : "";
        var planned = isOpenEnded ? "" : Invariant($" of {report.PlannedSeeds}");
        var next = report.Reached is { } reached ? Invariant($", the next is at {reached.Seconds:0.0} s") : "";
        return report switch
        {
            { Run: { Failure: { } failure } run } =>
                $"failed ({failure.Title}); shrinking: {RunExtent.Of(run.Scenario)}{inRealTime}",
            { Phase: CheckPhase.Confirming } => $"the node is not repeatable; confirming its failure{inRealTime}",
            _ => Invariant($"running: {report.PassedSeeds}{planned} seeds have passed{next}{inRealTime}"),
        };
    }
}
