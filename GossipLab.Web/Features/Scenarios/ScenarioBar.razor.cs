using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Scenarios;

/// <summary>Shows the current run, and offers scenarios, links and files for another run.</summary>
public sealed partial class ScenarioBar
{
    /// <summary>The scenario of the current run.</summary>
    [Parameter, EditorRequired]
    public Scenario Scenario { get; set; } = null!;

    /// <summary>Returns the scenario with the commands of all branches, to be saved.</summary>
    [Parameter, EditorRequired]
    public Func<ValueTask<Scenario>> Current { get; set; } = null!;

    [Parameter]
    public EventCallback<LibraryScenario> ScenarioChosen { get; set; }

    [Parameter]
    public EventCallback ShareWanted { get; set; }

    /// <summary>Raised when a valid scenario file was opened.</summary>
    [Parameter]
    public EventCallback<Scenario> FileRead { get; set; }

    /// <summary>The address of the topology editor with this run; null to offer no editor.</summary>
    [Parameter]
    public string? EditAddress { get; set; }

    /// <summary>Further items of the menu for files.</summary>
    [Parameter]
    public RenderFragment? ChildContent { get; set; }

    private string Title => LibraryText.TitleOf(Scenario);
}
