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
    private void Reset() => (_first, _second) = Parameter.Choices.Count > 0 ? (0, 1) : (_first, _second);

    private Task SubmitAsync()
    {
        var axis = new SweepAxis(_parameter, [Math.Min(_first, _second), Math.Max(_first, _second)]);
        _error = axis.FindError() ?? ErrorOf(axis);
        return _error is null && ScenarioLibrary.Find(_scenario) is { } run
            ? PairChosen.InvokeAsync(ComparePair.OfValues(run.Scenario, axis)) : Task.CompletedTask;
    }

    private string? ErrorOf(SweepAxis axis) =>
        axis.Parameter == RunSettings.Nodes && axis.Values[1] > ComparePair.MaxNodes
            ? CompareText.TooMany(ComparePair.MaxNodes)
        : ScenarioLibrary.Find(_scenario) is not { } run ? null
        : axis.Values.Index().Select(value => ScenarioValidator.Validate(axis.Apply(run.Scenario, value.Index)))
            .FirstOrDefault(errors => errors.Count > 0)?[0].ToString();
}
