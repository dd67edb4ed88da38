using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;
using static GossipLab.Labs.Clusters.EstimateSummary;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells how the estimates of an aggregate approach each other. It knows no rule of the payload.</summary>
/// <param name="run">The state of a run whose payload is an aggregate.</param>
/// <param name="round">The time of one round.</param>
internal sealed class EstimateNarrator(RunNarration run, TimeSpan round) : IFigureNarrator
{
    // Time slows for this many messages after the start and after a set.
    private const int MaxWatched = 4;

    // Comparing all estimates after each event would cost more than the run.
    private const int ChecksPerRound = 4;

    // Estimates that have not changed for this many rounds will not come closer.
    private const int MaxStillRounds = 3;

    // For this many rounds, a set or a new epoch explains estimates that differ.
    private const int EarlyRounds = 8;

    // Two lost shares are alike if they differ by at most this part of one.
    private const double MaxShareDifference = 0.02;

    // The loss of this share of the weight is told.
    private const double MostOfWeight = 0.9;

    // After this time of the run, an event is no longer told in the present tense.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(3);

    private Instant _checkAt;
    private Instant _changedAt;
    private Instant? _setAt;
    private string _checked = "";
    private string _ending = "";
    private int _epoch;
    private int _sent;

    public (TraceStamp Stamp, Rule Rule, Tone Tone)? LastRule { get; private set; }

    public double? Speed => run.Now - _changedAt < MaxStillRounds * round ? round.TotalSeconds : null;

    private EstimateSummary Estimates => run.Estimates!; // The payload is an aggregate.

    public IFigureNarrator Copy() => (EstimateNarrator)MemberwiseClone();

    public StateSentence Describe(StateSentence ofValue) => Describe();

    public void OnCommand(Instant at, ClusterCommand command, RemarkLog log)
    {
        if (command is SetValue { IsOfLoad: true })
        {
            return;
        }

        _changedAt = at;
        _ending = "";
        switch (command)
        {
            case SetValue set:
                _sent = 0;
                _setAt = at;
                var takesPart = run.Aggregate?.StateOf(set.Node)?.Start.Weight > 0;
                var sentence = new StageSentence(
                    Invariant($"A client sets the own value of {set.Node} to {set.Value}."), Tone.Plain,
                    takesPart ? "The node adds the difference to its sum." : "");
                var isNews = RemarkCondition.Until(static later => later is SetValue).And(IsRecent(at));
                log.Add(new Remark(at, RemarkRank.Command, sentence with { Node = set.Node }, isNews),
                    Invariant($"set {set.Value}"));
                break;
            case ApplyLoad load:
                var lead = $"Clients set {Quantity.Of(load.Writes, "value")} in {CommandText.Span(load.Duration)}.";
                log.Add(new Remark(at, RemarkRank.Command, new(lead, Tone.Plain), new(IsRecent(at))), "load");
                break;
        }
    }

    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.EstimateChanged)
        {
            LastRule = (stamp, what.Rule, Tone.Plain);
        }
    }

    public void OnSent(in Flight flight, in Message message)
    {
        if (message.Body is MassMessage && _sent <= MaxWatched)
        {
            _sent++;
        }
    }

    public Relevance? Judge(in Flight flight, in Message message) => message.Body switch
    {
        MassMessage when _sent <= MaxWatched && run.NodeCount <= FrameBuilder.MaxLabelled => Relevance.Decisive,
        MassMessage => Relevance.Related,
        _ => Relevance.None,
    };

    public void Settle(Instant at, RemarkLog log)
    {
        if (run.Aggregate is { Epoch: var epoch } && epoch > _epoch)
        {
            SayEpoch(at, epoch, log);
        }

        // A remark that comes after the caption has shown the agreement would have to be read a second time.
        var hasJustAgreed = run.NodeCount <= FrameBuilder.MaxLabelled && _ending.Length == 0
            && Estimates.Agreed is not null;

        // The remark of this moment stays.
        if ((at < _checkAt && !hasJustAgreed) || at == log.ChangedAt)
        {
            return;
        }

        _checkAt = at + round / ChecksPerRound;
        var sentence = Describe().Sentence;
        var text = sentence.Text;
        if (Estimates.Agreed is { } agreed && sentence.Lead[0].Text != _ending)
        {
            _ending = sentence.Lead[0].Text;
            var stays = new RemarkCondition(_ => Describe().Sentence.Text == text);
            log.Add(new Remark(at, RemarkRank.Essential, sentence, stays), $"agree on {agreed}");
        }
        else if (text != _checked)
        {
            _changedAt = at;
            log.NoteChange(at);
        }

        _checked = text;
    }

    private static Func<IClusterFacts, bool> IsRecent(Instant at) => facts => facts.Now - at <= MaxAge;

    private static string LeadOf(EstimateSummary estimates)
    {
        var lowest = TextOf(estimates.Lowest);
        var highest = TextOf(estimates.Highest);
        var some = $"{Quantity.Of(estimates.Estimating)} of {Quantity.Of(estimates.Running)} nodes";
        var have = estimates.Estimating == 1 ? "has" : "have";
        return estimates switch
        {
            { Estimating: 0 } => "No node has an estimate.",
            { Agreed: { } agreed, Running: 1 } => $"The only node estimates {agreed}.",
            { Agreed: { } agreed, Running: 2 } => $"Both nodes agree on {agreed}.",
            { Agreed: { } agreed } => $"All {Quantity.Of(estimates.Running)} nodes agree on {agreed}.",
            _ when estimates.Estimating == estimates.Running => $"The estimates range from {lowest} to {highest}.",
            _ when lowest == highest => $"{some} {have} an estimate: {lowest}.",
            _ => $"{some} have an estimate, from {lowest} to {highest}.",
        };
    }

    // The nodes are closer to each other than to the truth, so more rounds will not bring them there.
    private static bool AreBesideTruth(EstimateSummary estimates)
    {
        var spread = estimates.Highest - estimates.Lowest;
        var isAbove = estimates.Lowest - estimates.Truth > spread;
        var isBelow = estimates.Truth - estimates.Highest > spread;
        return estimates.Estimating == estimates.Running && (isAbove || isBelow);
    }

    private StateSentence Describe()
    {
        var estimates = Estimates;
        if (estimates.Running == 0)
        {
            return new(new("No node runs.", Tone.Plain), "none");
        }

        var truth = TextOf(estimates.Truth);
        var reason = estimates.Agreed switch
        {
            null when estimates.Estimating == 0 => DescribeLack(),
            null => DescribeDissent(estimates),
            var agreed when agreed == truth => DescribeHarmlessLoss(),
            _ => DescribeLargestBias(),
        };
        var detail = $"The truth is {truth}. {reason}".TrimEnd();
        return new(new(LeadOf(estimates), Tone.Plain, detail), detail);
    }

    private string DescribeLack() => run.Balance is { } balance && balance.Held.Sum + balance.InFlight.Sum == 0
        ? "Nothing of the sum is left." : "";

    // An estimate is a sum divided by a weight.
    private string DescribeDissent(EstimateSummary estimates)
    {
        var beganAt = run.Aggregate?.EpochBeganAt ?? Instant.Zero;
        var isLight = run.Balance is { } balance && balance.Lost.WeightValue > MostOfWeight * balance.Start.WeightValue;
        var truth = estimates.Truth.GetValueOrDefault();
        var spread = estimates.Highest - estimates.Lowest;
        var isFar = spread > Math.Abs(truth) || (_setAt >= beganAt && estimates.Lowest - truth > Math.Abs(truth));
        if (isLight && isFar)
        {
            return "Little weight is left, so a change counts many times.";
        }

        return estimates switch
        {
            _ when run.PartitionSides.Any() => "The network is partitioned.",
            _ when _setAt >= beganAt && run.Now - _setAt <= EarlyRounds * round => "A value has changed.",
            { Epoch: > 0 } when run.Now - beganAt <= EarlyRounds * round => "A new epoch has begun.",
            _ when FindPausedAtEnd(estimates) is { } paused => $"The range includes the paused {paused}.",
            _ when AreBesideTruth(estimates) => DescribeLargestBias(),
            _ => "",
        };
    }

    // The disc of a paused node does not show its estimate.
    private NodeId? FindPausedAtEnd(EstimateSummary estimates) => Enumerable.Range(0, run.NodeCount)
        .Select(index => new NodeId(index))
        .Where(node => run.ProcessOf(node) == ProcessState.Paused && run.Aggregate?.EstimateOf(node) is { } estimate
            && (estimate == estimates.Lowest || estimate == estimates.Highest))
        .Cast<NodeId?>().FirstOrDefault();

    // Without this, a bar that shows a loss would contradict estimates that are right.
    private string DescribeHarmlessLoss()
    {
        if (run.Balance is not { Lost.WeightValue: > 0, Start.SumValue: > 0 } balance)
        {
            return "";
        }

        var ofSum = balance.Lost.SumValue / balance.Start.SumValue;
        var ofWeight = balance.Lost.WeightValue / balance.Start.WeightValue;
        var isAlike = Math.Abs(ofSum - ofWeight) <= MaxShareDifference * ofWeight;
        return isAlike ? "Sum and weight fell alike, and only their ratio counts." : "";
    }

    private string DescribeLargestBias()
    {
        if (run is not { Aggregate: { } census, Balance: { } balance })
        {
            return "";
        }

        return EstimateBias.Of(census, balance).Select(bias => (BiasSource?)bias.Source).FirstOrDefault() switch
        {
            BiasSource.OldValue => "This computation has the old value of a restarted node.",
            BiasSource.StoppedNode => "A stopped node took part in this computation.",
            BiasSource.MissingNode => "A running node missed the start of this computation.",
            BiasSource.Loss => "Lost shares have moved the result.",
            BiasSource.Duplication => "Duplicated messages were counted twice.",
            BiasSource.Exchange => "The exchanges have changed the sum.",
            _ => "",
        };
    }

    private void SayEpoch(Instant at, int epoch, RemarkLog log)
    {
        _epoch = epoch;
        _ending = "";
        _changedAt = at;
        var sentence = new StageSentence(
            Invariant($"Epoch {epoch} begins."), Tone.Plain, "A node that enters it starts anew from its own value.");
        var isNewest = new RemarkCondition(IsRecent(at)).And(facts => facts.Aggregate?.Epoch == epoch);
        log.Add(new Remark(at, RemarkRank.Notable, sentence, isNewest), Invariant($"epoch {epoch}"));
    }
}
