using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Compare;

/// <summary>A situation in which three protocols are compared.</summary>
/// <param name="Key">The identifier in links.</param>
/// <param name="Label">The text of its button.</param>
/// <param name="Description">What happens, in whole sentences.</param>
/// <param name="Scenario">The run, with any of the protocols.</param>
public sealed record RaceCase(string Key, string Label, string Description, Scenario Scenario)
{
    /// <summary>Why the results differ, with any seed; empty for no explanation.</summary>
    public string Explanation { get; init; } = "";
}

/// <summary>One number of each protocol of a race.</summary>
/// <param name="Title">The name of the number.</param>
/// <param name="Bars">The numbers with their labels and texts.</param>
public sealed record RaceChart(string Title, IReadOnlyList<(string Label, double Number, string Text)> Bars)
{
    /// <summary>The number of a full bar, unless one of the bars is longer. Default 0.</summary>
    public double Full { get; init; }
}

/// <summary>The measured runs of one case.</summary>
public interface IMeasuredRace
{
    /// <summary>The runs with their labels.</summary>
    IEnumerable<(string Name, Scenario Scenario)> Runs { get; }

    /// <summary>The first moment that is shown.</summary>
    Instant Start { get; }

    /// <summary>A moment shortly after the slowest run is done.</summary>
    Instant End { get; }

    /// <summary>Returns the numbers, which tell of nothing later than the stages.</summary>
    /// <param name="views">What the stage of each run shows; null while it shows nothing.</param>
    IReadOnlyList<RaceChart> ChartsAt(IReadOnlyList<LabView?> views);
}

/// <summary>A comparison of three protocols side by side.</summary>
/// <param name="Key">The identifier in links.</param>
/// <param name="Title">Its name in the list of comparisons.</param>
/// <param name="Question">What it asks.</param>
/// <param name="Cases">The cases, in the order of their buttons.</param>
/// <param name="Run">Simulates a case with a seed.</param>
public sealed record RaceOfThree(
    string Key, string Title, string Question, IReadOnlyList<RaceCase> Cases, Func<RaceCase, ulong, IMeasuredRace> Run)
{
    /// <summary>The exchanges of many keys.</summary>
    public static RaceOfThree Exchanges { get; } =
        new("exchanges", CompareText.Exchanges, CompareText.ExchangesQuestion, ExchangeRace.Cases, ExchangeRace.Run);

    /// <summary>Flood, tree and mesh.</summary>
    public static RaceOfThree Broadcasts { get; } = new(
        "broadcasts", CompareText.Broadcasts, CompareText.BroadcastsQuestion, BroadcastRace.Cases, BroadcastRace.Run);

    /// <summary>All of these comparisons.</summary>
    public static IReadOnlyList<RaceOfThree> All { get; } = [Exchanges, Broadcasts];

    /// <summary>Returns the comparison with a key; null if there is none.</summary>
    public static RaceOfThree? Find(string? key) => All.FirstOrDefault(race => race.Key == key);

    /// <summary>Returns the case with a key, or the first one if there is none.</summary>
    public RaceCase FindCase(string? key) => Cases.FirstOrDefault(one => one.Key == key) ?? Cases[0];
}
