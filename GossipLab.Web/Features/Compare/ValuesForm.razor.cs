using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Compare;

/// <summary>A form that compares a run with two values of one parameter.</summary>
public sealed partial class ValuesForm
{
    private string _scenario = "hello";
    private string _parameter = "FanOut";
    private int _first = 1;
    private int _second = 3;
    private string? _error;

    /// <summary>Raised when the visitor submits a valid comparison.</summary>
    [Parameter]
    public EventCallback<ComparePair> PairChosen { get; set; }

    private static IEnumerable<LibraryScenario> Runs =>
        ScenarioLibrary.All.Where(entry => entry.Scenario.Nodes <= ComparePair.MaxNodes);

    private RunSetting<Scenario> Parameter => SweepAxis.Parameters.First(setting => $"{setting}" == _parameter);

    // Words are selected by their index, which no number that was entered before is.
    private void Reset()
    {
        if (Parameter.Choices.Count > 0)
        {
            _first = 0;
            _second = 1;
        }
    }

    private async Task SubmitAsync()
    {
        var scenario = Runs.First(entry => entry.Name == _scenario).Scenario;
        var axis = new SweepAxis(_parameter, [Math.Min(_first, _second), Math.Max(_first, _second)]);
        _error = ComparePair.FindError(scenario, axis);
        if (_error is null)
        {
            await PairChosen.InvokeAsync(ComparePair.OfValues(scenario, axis));
        }
    }
}
