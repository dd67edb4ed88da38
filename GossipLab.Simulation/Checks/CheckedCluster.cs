using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>A cluster whose invariants are checked after every step.</summary>
public sealed class CheckedCluster
{
    private readonly ICheck[] _checks;

    /// <summary>Starts a scenario with all checks.</summary>
    /// <param name="scenario">The scenario to run.</param>
    /// <param name="observers">Further observers of the cluster.</param>
    public CheckedCluster(Scenario scenario, params IClusterObserver[] observers)
        : this(scenario, All(scenario), observers)
    {
    }

    /// <summary>Starts a scenario with selected checks.</summary>
    /// <param name="scenario">The scenario to run.</param>
    /// <param name="checks">The checks; they must be new objects.</param>
    /// <param name="observers">Further observers of the cluster.</param>
    public CheckedCluster(Scenario scenario, IReadOnlyList<ICheck> checks, params IClusterObserver[] observers)
    {
        _checks = [.. checks];
        Cluster = new SimulatedCluster(scenario, [.. _checks, .. observers]);
        foreach (var check in _checks)
        {
            check.OnStarted(Cluster);
        }
    }

    /// <summary>The cluster that is checked.</summary>
    public SimulatedCluster Cluster { get; }

    /// <summary>The checks of this cluster.</summary>
    public IReadOnlyList<ICheck> Checks => _checks;

    /// <summary>The first check that is violated, or null.</summary>
    public ICheck? ViolatedCheck => Array.Find(_checks, check => check.Violation is not null);

    /// <summary>Returns new checks of all invariants that can be checked step by step.</summary>
    /// <param name="scenario">The scenario that they will check.</param>
    public static ICheck[] All(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return
        [
            new GenerationNeverFalls(),
            new ValuesAreNotInvented(scenario.Node.Value),
            new OnlyOwnerRaisesIncarnation(),
            new RecordedIncarnationNeverFalls(),
            new RumorsAreSentWithinLimit(scenario.Node.Membership),
            new MessagesAreConserved(),
            new PeersComeFromOwnView(),
            .. scenario.Protocols.Invariants.Select(invariant => invariant.Copy()),
        ];
    }

    /// <summary>Returns the names of all checks, including those of every protocol of the catalog.</summary>
    public static string[] Names() =>
    [
        .. ExpectedToBreak().Concat(All(new Scenario()))
            .Concat(ProtocolCatalog.Layers.SelectMany(protocol => protocol.Invariants))
            .Select(check => check.Name).Distinct(),
    ];

    /// <summary>
    /// Returns new checks of properties that newcomers expect, but that do not always hold: by design, by chance or
    /// because of a fault. Their violations are worth a look.
    /// </summary>
    public static ICheck[] ExpectedToBreak() =>
        [new EqualGenerationEqualValue(), new LiveNodeIsNotBelievedDead(), new AcceptedWriteIsVisible()];

    /// <summary>Handles the next event and runs the checks.</summary>
    /// <returns>Whether there was an event and all invariants hold.</returns>
    public bool Step()
    {
        if (!Cluster.Step())
        {
            return false;
        }

        var holds = true;
        foreach (var check in _checks)
        {
            check.OnStepped();
            holds &= check.Violation is null;
        }

        return holds;
    }

    /// <summary>
    /// Handles everything due up to and including the given time, and advances the clock to it. Stops early if an
    /// invariant is violated.
    /// </summary>
    /// <param name="end">The time to run to.</param>
    /// <returns>Whether all invariants hold.</returns>
    public bool RunUntil(Instant end)
    {
        while (Cluster.NextDue <= end)
        {
            if (!Step())
            {
                return false;
            }
        }

        return Cluster.RunUntil(end);
    }
}
