using System.Globalization;
using System.Text;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Views.Links;
using GossipLab.Web.Server;

namespace GossipLab.Web.Pages.Operate;

/// <summary>Handles links of a parameter search: from a figure to its run, and to the results as a table.</summary>
internal static class TuneLinks
{
    // The lab opens 2 s before the event in question.
    private static readonly TimeSpan Before = TimeSpan.FromSeconds(2);

    /// <summary>Redirects to the lab with a run, shortly before its crash or its first false death.</summary>
    public static IResult Open([AsParameters] RunRoute route, TuningService service, LabDirectory labs, Visitor visitor)
    {
        var (id, point, run) = route;
        if (service.Find(id) is not { } search || search.Runner.Read(ledger => ledger.FindTrial(point)) is not { } trial
            || search.Runner.Read(ledger => ledger.Result(new(point, run))) is not { } result)
        {
            return Results.NotFound();
        }

        var scenario = search.Plan.Simulation.ScenarioOf(trial, run);
        var at = trial.Kind == TrialKind.Steady && result.FirstFalseDeathAt is { } death
            ? death : search.Plan.Simulation.WarmUp(trial);
        var standAt = at > Before ? at - Before : TimeSpan.Zero;
        if (LabLinkWriter.Share(scenario, Instant.Zero + standAt) is { } link)
        {
            return Results.Redirect(link);
        }

        // The scenario is too long for a link, so the lab is opened here and addressed by its identifier.
        var own = new PageLab(labs, visitor);
        return own.Open(new Scene(scenario) { Start = Instant.Zero + standAt }, LabStart.Paused) is { } lab
            ? Results.Redirect(string.Create(CultureInfo.InvariantCulture, $"{PageRoutes.Lab}?lab={lab.Id}"))
            : Results.Text(own.Problem, statusCode: StatusCodes.Status503ServiceUnavailable);
    }

    /// <summary>Returns the results of a search as a CSV file.</summary>
    public static async Task<IResult> GetTableAsync(
        string id, TuningService service, VisitorRuns runs, HttpContext request)
    {
        if (service.Find(id) is not { } search)
        {
            return Results.NotFound();
        }

        var text = await runs.AnswerAsync(_ => search.Runner.Read(TuningText.Csv), request.RequestAborted);
        return await Downloads.SendAsync(request, Encoding.UTF8.GetBytes(text), "text/csv", $"tune-{id}.csv");
    }

    /// <summary>The parts of the address of a run.</summary>
    /// <param name="Id">The id of the search.</param>
    /// <param name="Point">The point of the ledger: a candidate and a kind of run.</param>
    /// <param name="Run">The index of the run.</param>
    internal sealed record RunRoute(string Id, int Point, int Run);
}
