using System.Globalization;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Services.Labs;
using GossipLab.Services.Tuning;
using GossipLab.Services.Visitors;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Pages;

/// <summary>Handles links of a parameter search: from a figure to its run, and to the results as a table.</summary>
internal static class TuneLinks
{
    // The lab opens 2 s before the event in question.
    private static readonly TimeSpan Before = TimeSpan.FromSeconds(2);

    /// <summary>Redirects to the lab with a run, shortly before its crash or its first false death.</summary>
    public static IResult Open([AsParameters] RunRoute route, TuningService service, LabDirectory labs, Visitor visitor)
    {
        var (id, candidate, run) = route;
        if (service.Find(id) is not { } search || candidate < 0 || run < 0 || run >= search.Plan.Runs
            || search.Runner.Read(ledger => candidate < ledger.Candidates.Count) is false)
        {
            return Results.NotFound();
        }

        var (options, finding) = search.Runner.Read(
            ledger => (ledger.Candidates[candidate].Options, ledger.Find(candidate)));
        var scenario = search.Plan.ScenarioOf(options, run);
        var crash = search.Plan.CountingStart(options);
        var standAt = (finding?.WorstRun == run && finding.WorstAt is { } death ? death : crash) - Before;
        if (LabLinkWriter.Share(scenario, Instant.Zero + standAt) is { } link)
        {
            return Results.Redirect(link);
        }

        try
        {
            // The scenario is too long for a link, so the lab is opened here and addressed by its identifier.
            var lab = labs.Open(scenario, new LabStart { PauseAt = Instant.Zero + standAt }, visitor);
            return Results.Redirect(string.Create(CultureInfo.InvariantCulture, $"{PageRoutes.Lab}?lab={lab.Id}"));
        }
        catch (LabLimitException limit)
        {
            return Results.Text(limit.Message, statusCode: StatusCodes.Status503ServiceUnavailable);
        }
    }

    /// <summary>Returns the results of a search as a CSV file.</summary>
    public static IResult GetTable(string id, TuningService service) => service.Find(id) is { } search
        ? Results.File(Encoding.UTF8.GetBytes(search.Runner.Read(TuningText.Csv)), "text/csv", $"tune-{id}.csv")
        : Results.NotFound();

    /// <summary>The parts of the address of a run.</summary>
    /// <param name="Id">The id of the search.</param>
    /// <param name="Candidate">The index of the candidate.</param>
    /// <param name="Run">The index of the candidate's run.</param>
    internal sealed record RunRoute(string Id, int Candidate, int Run);
}
