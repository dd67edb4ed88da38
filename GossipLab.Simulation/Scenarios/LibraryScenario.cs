namespace GossipLab.Simulation.Scenarios;

/// <summary>A built-in scenario with its title and description for menus.</summary>
public sealed record LibraryScenario
{
    /// <summary>The scenario to run.</summary>
    public required Scenario Scenario { get; init; }

    /// <summary>Title of the scenario in menus.</summary>
    public required string Title { get; init; }

    /// <summary>Description of what happens, in one sentence.</summary>
    public required string Description { get; init; }

    /// <summary>
    /// Playback speed in virtual seconds per real second. Null selects "watchable": slow enough to follow single
    /// messages.
    /// </summary>
    public double? Speed { get; init; }

    /// <summary>Name of the scenario in links.</summary>
    public string Name => Scenario.Name;
}
