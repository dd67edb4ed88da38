using GossipLab.Analysis.Runs;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// The rates of the whole cluster, from the steady runs of its sample. Accusations by overloaded nodes grow with the
/// number of these nodes, and failed probes between healthy nodes with the number of those.
/// </summary>
internal sealed class SteadyState
{
    // From this number on, a count of events is more exact than a formula.
    private const int EnoughEvents = 10;

    // Factors by which the formula for false deaths may be wrong; see docs/reference/TUNING.md. In a tiny cluster,
    // each single node matters.
    private const double ModelError = 2;
    private const double TinyModelError = 10;

    // A node that misses a refutation listens for longer than the others, and so hears more confirmations. Fitted.
    private const double LongerListening = 1.5;

    // Runs with few suspicions do not show how many are confirmed. The usual share counts as so many suspicions.
    private const double UsualConfirmed = 0.1;
    private const double AssumedSuspicions = 5;

    private const double SecondsPerDay = 86_400;

    // Above this use of the gossip packets, updates wait for each other.
    private const double MaxLoad = 0.5;

    private readonly TuningCluster _cluster;
    private readonly TuningCluster _sample;
    private readonly MembershipOptions _options;
    private readonly IReadOnlyList<TuningRun> _runs;
    private readonly GossipFormulas _formulas;
    private readonly GossipFormulas _ofSample;
    private readonly double _days;
    private readonly double _sampleSuspicions;
    private readonly double _sampleFailedProbes;

    /// <param name="cluster">The whole cluster.</param>
    /// <param name="options">The settings of the runs.</param>
    /// <param name="runs">The steady runs; at least one.</param>
    public SteadyState(TuningCluster cluster, MembershipOptions options, IReadOnlyList<TuningRun> runs)
    {
        _cluster = cluster;
        _sample = cluster.Sample();
        _options = options;
        _runs = runs;
        _formulas = new(cluster, options);
        _ofSample = new(_sample, options);
        _days = runs.Sum(run => run.Counted.TotalDays);
        var probes = FailedProbes();
        var others = OtherSuspicions();
        var slowScale = (double)cluster.SlowNodes / Math.Max(1, _sample.SlowNodes);
        _sampleFailedProbes = probes.Value;
        _sampleSuspicions = probes.Value + others.Value;
        Suspicions = probes.Times(_formulas.ProbesPerSecond / _ofSample.ProbesPerSecond)
            .Plus(others.Times(Math.Max(1, slowScale)));
        SlowDeaths = Rate(run => run.SlowDeaths).Times(slowScale);
    }

    /// <summary>Refuted suspicions of healthy nodes per day.</summary>
    public Estimate Suspicions { get; }

    /// <summary>Times per day that an overloaded node is believed dead.</summary>
    public Estimate SlowDeaths { get; }

    /// <summary>Bytes per node and second that the whole cluster sends in addition to those of the sample.</summary>
    public double AddedBytes => SteadyTraffic.ExchangedPerSecond(
        GossipNodeOptions.Swim with { Membership = _options }, _cluster.Nodes) + Math.Min(_formulas.Capacity,
        (Suspicions.Value + SlowDeaths.Value - _sampleSuspicions - Rate(run => run.SlowDeaths).Value)
            / SecondsPerDay * _formulas.BytesPerSuspicion);

    /// <summary>Bytes sent per node and second. Push/pull exchanges count with their average cost.</summary>
    public Estimate Bytes => Estimate.OfMean([.. _runs.Select(run => run.DatagramBytes + AddedBytes)]);

    /// <summary>Time by which an update takes longer to reach the whole cluster than the sample.</summary>
    public double AddedSeconds => _cluster.Nodes == _sample.Nodes ? 0
        : Math.Log((double)_cluster.Nodes / _sample.Nodes) / _formulas.Growth;

    private double Error => _cluster.IsTiny ? TinyModelError : ModelError;

    /// <summary>Returns the false deaths: counted if possible, otherwise from the formula.</summary>
    public FalseDeathRate FalseDeaths()
    {
        var events = _runs.Sum(run => run.FalseDeaths);
        var scale = CountScale(events);
        var counted = Rate(run => run.FalseDeaths).Times(scale);
        var model = Model();
        var basis = BasisOf(events, counted, model);

        // The formula weighs as much as the number of events that would be as exact (a gamma prior). It never lowers
        // the bounds below the deaths that were counted.
        var weight = Math.Pow(Estimate.Normal / Math.Log(Error), 2);
        var value = (weight + events) / (weight / model.Value + _days / scale);

        // Two ranges that barely overlap are no exact result: a formula that is shown too high gives no lower bound,
        // and one that is shown too low gives no upper bound.
        var low = model.Value > counted.High ? counted.Low : Math.Max(model.Low, counted.Low);
        var high = model.Value < counted.Low ? counted.High : Math.Clamp(model.High, counted.Value, counted.High);
        var perDay = basis == FalseDeathBasis.Model ? new Estimate(Math.Clamp(value, low, high), low, high) : counted;
        return new FalseDeathRate(perDay, basis, events, TimeSpan.FromDays(_days))
        {
            Copies = _formulas.Copies,
            MissChance = _formulas.Miss(),
            ConfirmedChance = Confirmed(),
        };
    }

    private FalseDeathBasis BasisOf(long events, Estimate counted, Estimate model)
    {
        if (events >= EnoughEvents)
        {
            return FalseDeathBasis.Counted;
        }

        if (Suspicions.Value / SecondsPerDay * _formulas.BytesPerSuspicion > MaxLoad * _formulas.Capacity)
        {
            return FalseDeathBasis.GossipIsCongested;
        }

        if (Suspicions.High > 0 && !_formulas.IsRefutationInTime)
        {
            return FalseDeathBasis.RefutationsAreLate;
        }

        var disagrees = counted.Low > model.High || counted.High < model.Low;
        return disagrees ? FalseDeathBasis.CountDisagrees : FalseDeathBasis.Model;
    }

    // A false death is a suspicion of which one node misses every copy of the refutation, and is not rescued in time.
    private Estimate Model()
    {
        var ofOne = _formulas.Miss() * _formulas.NoRescue(Confirmed(), Suspicions.Value / SecondsPerDay);
        return Suspicions.Times(AnyOf(ofOne, _formulas.Observers)).Widen(Error);
    }

    // Most confirmations come from exchanges that carry a suspicion while it spreads; a larger cluster has more of
    // them. A node that misses the refutation also confirms if its own probe fails.
    private double Confirmed()
    {
        var assumed = AssumedSuspicions * _ofSample.Observers;
        var share = Math.Min(1, (_runs.Sum(run => (double)run.ConfirmedSuspicions) + UsualConfirmed * assumed)
            / (_runs.Sum(run => (double)run.HeardSuspicions) + assumed));
        var ownFailures = _sampleFailedProbes / SecondsPerDay / _ofSample.ProbesPerSecond
            * (_options.SuspicionTime(_cluster.Nodes, 0) / _options.ProbeInterval) / (_cluster.Nodes - 1);
        return 1 - Math.Pow(1 - share, LongerListening * _cluster.Nodes / _sample.Nodes) * Math.Exp(-ownFailures);
    }

    // The whole cluster has more suspicions, and more nodes that can miss each refutation.
    private double CountScale(int events)
    {
        var observers = (double)_formulas.Observers / _ofSample.Observers;
        if (_sampleSuspicions == 0)
        {
            return observers;
        }

        var fatal = Math.Min(1, events / _days / _sampleSuspicions);
        return Suspicions.Value / _sampleSuspicions * (events > 0 ? AnyOf(fatal, observers) / fatal : observers);
    }

    // Where few probes fail, a formula gives their rate, as far as the count allows it.
    private Estimate FailedProbes()
    {
        if (_runs.Sum(run => run.FailedProbes) >= EnoughEvents)
        {
            return Rate(run => Math.Min(run.FailedProbes, run.Refutations));
        }

        var counted = Rate(run => run.FailedProbes);
        return new Estimate(At(_cluster.MaxLatency), At(_cluster.Latency.Base), At(_cluster.MaxLatency));

        double At(TimeSpan latency) => Math.Clamp(
            _ofSample.ProbesPerSecond * SecondsPerDay * _ofSample.ProbeFailure(latency), counted.Low, counted.High);
    }

    private Estimate OtherSuspicions() =>
        _sample.SlowNodes == 0 && _runs.All(run => run.Refutations <= run.FailedProbes)
            ? new Estimate(0, 0, 0) : Rate(run => Math.Max(0, run.Refutations - run.FailedProbes));

    private Estimate Rate(Func<TuningRun, int> count) => Estimate.OfRate([.. _runs.Select(count)], _days);

    // Returns the probability of at least one event in several tries, also for tiny chances.
    private static double AnyOf(double chance, double tries) =>
        chance * tries < 1e-6 ? chance * tries : 1 - Math.Pow(1 - chance, tries);
}
