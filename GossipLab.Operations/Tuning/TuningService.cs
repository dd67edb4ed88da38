using System.Security.Cryptography;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;

namespace GossipLab.Operations.Tuning;

/// <summary>
/// The searches of this server, stored in memory. The oldest finished searches are removed when the limit is reached.
/// </summary>
/// <param name="scheduler">The scheduler that measures the runs.</param>
/// <param name="time">The clock for forecasts.</param>
public sealed class TuningService(RunScheduler scheduler, TimeProvider time)
{
    /// <summary>Maximum number of finished searches that are stored.</summary>
    public const int MaxFinished = 50;

    private const int IdBytes = 6;

    // Circuits share the service. They hold the lock only briefly.
    private readonly Lock _turn = new();
    private readonly List<TuningSearch> _searches = [];

    /// <summary>Starts a search.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="configuration">A valid configuration, in whose format the result is written.</param>
    /// <param name="owner">The visitor who starts the search.</param>
    /// <param name="refusal">The reason why the search cannot be started; otherwise null.</param>
    public TuningSearch? Start(
        TuningPlan plan, GossipConfiguration configuration, VisitorId owner, out string? refusal)
    {
        ArgumentNullException.ThrowIfNull(plan);
        refusal = plan.FindError();
        if (refusal is not null)
        {
            return null;
        }

        var id = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes));
        var search = new TuningSearch(id, new(new TuningLedger(plan), time), configuration, owner);
        if (scheduler.Submit(owner, search.Runner, out refusal) is null)
        {
            return null;
        }

        lock (_turn)
        {
            _searches.Add(search);
            var finished = _searches.Where(other => scheduler.Find(other.Runner, owner) is null).ToList();
            finished.Take(finished.Count - MaxFinished).ToList().ForEach(oldest => _searches.Remove(oldest));
        }

        return search;
    }

    /// <summary>Returns a search, or null.</summary>
    /// <param name="id">The id of the search.</param>
    public TuningSearch? Find(string? id)
    {
        lock (_turn)
        {
            return _searches.Find(search => search.Id == id);
        }
    }

    /// <summary>Returns the searches that a visitor started, the newest first.</summary>
    /// <param name="owner">The visitor.</param>
    public IReadOnlyList<TuningSearch> Of(VisitorId owner)
    {
        lock (_turn)
        {
            return [.. _searches.Where(search => search.Owner == owner).Reverse()];
        }
    }
}

/// <summary>A finished or unfinished search of this server.</summary>
/// <param name="Id">The id of the search in URLs.</param>
/// <param name="Runner">The runs of the search.</param>
/// <param name="Configuration">
/// The configuration that the search started from. The result is written in its format.
/// </param>
/// <param name="Owner">The visitor who started it.</param>
public sealed record TuningSearch(
    string Id, LedgerRunner<TuningLedger, TuningRun> Runner, GossipConfiguration Configuration, VisitorId Owner)
{
    private ConfigurationChange? _last; // Pages ask at each render, and writing parses the text several times.

    /// <summary>The plan of the search.</summary>
    public TuningPlan Plan { get; } = Runner.Read(static ledger => ledger.Plan);

    /// <summary>Returns whether this search answers a request.</summary>
    /// <param name="plan">The plan of the request. Its lists follow from the configuration.</param>
    /// <param name="configuration">The configuration of the request.</param>
    public bool IsFor(TuningPlan plan, GossipConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(configuration);
        return configuration.Text == Configuration.Text && configuration.Pool == Configuration.Pool
            && configuration.Chosen == Configuration.Chosen
            && plan with { Changeable = Plan.Changeable, Profiles = Plan.Profiles } == Plan;
    }

    /// <summary>Returns the change from the given configuration to other settings.</summary>
    /// <param name="options">The other settings.</param>
    public ConfigurationChange ChangeTo(MembershipOptions options)
    {
        if (_last is not { } change || change.Options != options)
        {
            change = ConfigurationChange.Of(Configuration, options);
            _last = change;
        }

        return change;
    }
}
