using System.Globalization;
using System.Text.Json.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Labs.Clusters.EstimateSummary;
using static GossipLab.Labs.Playback.Frames.ItemPicture;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>Describes for the stage the estimates of an aggregate, their chart, and where the sum is.</summary>
/// <param name="run">A run whose payload is an aggregate.</param>
/// <param name="recorder">The past estimates of the run.</param>
internal sealed class EstimatePicture(LabRun run, EstimateRecorder recorder) : IStageFigure
{
    // The fills of the frame format. The step of the color is added as a multiple of StepUnit.
    private const byte TooLow = 5, TooHigh = 6, Close = 7, StepUnit = 16, NoEstimate = Close + StepUnit;

    // The chart begins with room for this many rounds, and doubles it.
    private const int MinRounds = 10;

    // A rule that changes the sum by less has only rounded.
    private const double MaxRounding = 1e-6;

    // The chart is enlarged once the estimates have been within this share of the truth for this many rounds.
    private const double MaxEnlargedError = 0.12;
    private const int SettledRounds = 2;

    // Estimates of earlier rounds stretch the chart only up to this multiple of the truth.
    private const double MaxPeak = 4;

    // The errors, as shares of the truth, above which the color takes its first, second and third step.
    private static readonly double[] Steps = [AggregateCensus.Tolerance, 0.05, 0.25];

    private readonly Dictionary<string, string> _parts = [];
    private readonly EstimateSample?[] _written = new EstimateSample?[EstimateRecorder.MaxSamples];
    private (AggregateCensus? Census, long Events, NodeId? Selected) _described;

    private AggregateCensus Census => run.Cluster.Aggregate!; // The payload is an aggregate.

    public string LabelOf(in FlightMark flight) => flight.Body switch
    {
        MassMessage { IsMoved: false } body => $"value {TextOf(body.Mass.SumValue)}",
        MassMessage { Mass.WeightValue: 0 } body => $"add {TextOf(body.Mass.SumValue)}",
        MassMessage body => $"sum {ShareOf(body.Mass.SumValue)}, weight {ShareOf(body.Mass.WeightValue)}",
        _ => "",
    };

    public IReadOnlyDictionary<string, string> Describe()
    {
        var present = (Census, run.Cluster.EventCount, run.Selected);
        if (present == _described)
        {
            return _parts;
        }

        _described = present;
        var now = recorder.Read(Census);
        WriteSamples();
        _parts["now"] = JsonOf(now);
        var balance = run.Cluster.Balance() ?? default;
        _parts["chart"] = ChartOf(now, balance).ToJsonString();
        _parts["balance"] = BalanceOf(balance, Census.WaitingIn(run.Cluster), Census.Running).ToJsonString();
        var labeled = Enumerable.Range(0, Census.NodeCount <= FrameBuilder.MaxLabelled ? Census.NodeCount : 0);
        _parts["texts"] = ListOf(labeled, node => TextOf(Census.EstimateOf(new NodeId(node)))).ToJsonString();
        return _parts;
    }

    public NodeMark Complete(NodeMark mark, NodeId node) =>
        mark with { Fill = (byte)(mark.Fill & NodeMark.ShutDown | FillOf(node)) };

    // A share that is written as 0 would make sum / weight meaningless.
    private static string ShareOf(double share) => share > 0 && TextOf(share) == "0" ? "< 0.001" : TextOf(share);

    // The estimates of a count begin between 1 and billions, and would leave no room for the truth.
    private static (double Low, double High) RangeOf(List<EstimateSummary> shown, List<EstimateSummary> recent)
    {
        var highestTruth = shown.Max(summary => summary.Truth) ?? 1;
        if (shown[^1].Function == AggregateFunction.Count)
        {
            return (0, 2 * highestTruth);
        }

        // An old peak leaves the chart, or it would flatten all that follows it.
        var reach = MaxPeak * shown.Max(summary => Math.Abs(summary.Truth ?? 0));
        var past = shown.SelectMany(summary => new[] { summary.Truth, summary.Lowest, summary.Highest })
            .OfType<double>().Select(number => Math.Clamp(number, -reach, reach));
        var numbers = recent.SelectMany(summary => new[] { summary.Lowest, summary.Highest }).OfType<double>()
            .Concat(past).ToList();

        // Round ends do not move with every sample. With the origin, a tiny difference does not look large.
        var low = numbers.Append(0).Min();
        var high = numbers.Append(0).Max();
        var unit = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(1, high - low)))) / 2;
        return (Math.Floor(low / unit) * unit, Math.Max(low + 1, Math.Ceiling(high / unit) * unit));
    }

    // A step of the truth by 5 %, or an error of that size, is a few pixels on an axis that begins at 0.
    private static (double Low, double High)? EnlargedRangeOf(
        List<EstimateSummary> shown, List<EstimateSummary> recent, MassBalance balance)
    {
        if (shown[^1].Truth is not { } truth || truth == 0)
        {
            return null;
        }

        var reach = MaxEnlargedError * Math.Abs(truth);
        bool IsNear(double? number) => Math.Abs(number.GetValueOrDefault(truth) - truth) <= reach;
        var isDisturbed = shown.Exists(summary => summary.Truth != truth) || balance.Lost != default
            || balance.Duplicated != default || Math.Abs(balance.Unexplained.SumValue) > MaxRounding;
        if (!isDisturbed || !shown.TrueForAll(summary => IsNear(summary.Truth))
            || !recent.TrueForAll(summary => IsNear(summary.Lowest) && IsNear(summary.Highest)))
        {
            return null;
        }

        var unit = Math.Pow(10, Math.Floor(Math.Log10(reach)));
        return (Math.Floor((truth - reach) / unit) * unit, Math.Ceiling((truth + reach) / unit) * unit);
    }

    private static string JsonOf(EstimateSample sample)
    {
        var summary = sample.Summary;
        double?[] numbers = [summary.Truth, summary.Lowest, summary.Highest, .. sample.Lines];
        var texts = numbers.Select(number => number?.ToString("G5", CultureInfo.InvariantCulture) ?? "null");
        return FormattableString.Invariant($"[{sample.At.Milliseconds},{string.Join(',', texts)}]");
    }

    private static JsonObject BalanceOf(MassBalance balance, Mass waiting, int running)
    {
        var parts = new JsonArray(
            PartOf("held", balance.Held.SumValue), PartOf("in flight", (balance.InFlight - waiting).SumValue),
            PartOf("lost", balance.Lost.SumValue));
        if (waiting.Sum != 0)
        {
            parts.Add(PartOf("queued", waiting.SumValue));
        }

        var copies = balance.Duplicated.Sum == 0 ? "" : $", duplicated {TextOf(balance.Duplicated.SumValue)}";

        // Each node puts in the weight 1. A sum of other nodes than the running ones does not fit the truth.
        var givers = (int)Math.Round(balance.Start.WeightValue);
        var name = givers == running ? "Sum put in" : $"Sum of {Quantity.Of(givers, "node")}";
        return new JsonObject
        {
            ["title"] = $"{name}: {TextOf(balance.Start.SumValue)}{copies}",
            ["due"] = (balance.Start + balance.Duplicated).SumValue,
            ["parts"] = parts,
            ["change"] = ChangeOf(balance),
        };

        static JsonNode PartOf(string name, double amount) => new JsonArray($"{name} {TextOf(amount)}", amount);
    }

    private static string ChangeOf(MassBalance balance)
    {
        return balance.Unexplained.SumValue switch
        {
            < -MaxRounding and var amount => $"the exchanges destroyed {SizeOf(amount)}",
            > MaxRounding and var amount => $"the exchanges created {SizeOf(amount)}",
            _ when balance.Lost.SumValue < 0 => "it grew: negative amounts were lost",
            _ when balance.Lost.Weight <= 0 => "",
            _ when balance.Lost.Weight >= balance.Start.Weight => "all weight is lost too",
            _ when 2 * balance.Lost.WeightValue > balance.Start.WeightValue =>
                $"weight left: {SizeOf(balance.Start.WeightValue - balance.Lost.WeightValue)} of "
                + TextOf(balance.Start.WeightValue),
            _ => $"weight lost too: {SizeOf(balance.Lost.WeightValue)} of {TextOf(balance.Start.WeightValue)}",
        };

        static string SizeOf(double amount) => TextOf(Math.Abs(amount)) is not "0" and var text ? text : "a trace";
    }

    private byte FillOf(NodeId node)
    {
        if (Census.EstimateOf(node) is not { } estimate || Census.Truth is not { } truth)
        {
            return NoEstimate;
        }

        var step = 0;
        while (step < Steps.Length && Math.Abs(estimate - truth) > Steps[step] * Math.Abs(truth))
        {
            step++;
        }

        var side = estimate < truth ? TooLow : TooHigh;
        return step == 0 ? Close : (byte)(side + step * StepUnit);
    }

    // A sample keeps its name as long as it is in the chart, so a frame has only the new ones.
    private void WriteSamples()
    {
        var kept = recorder.Samples.ToDictionary(sample => sample.Number % _written.Length);
        for (var place = 0; place < _written.Length; place++)
        {
            var sample = kept.GetValueOrDefault(place);
            if (!ReferenceEquals(sample, _written[place]))
            {
                _written[place] = sample;
                _parts[FormattableString.Invariant($"sample{place}")] = sample is null ? "null" : JsonOf(sample);
            }
        }
    }

    private JsonObject ChartOf(EstimateSample now, MassBalance balance)
    {
        var from = recorder.Samples.FirstOrDefault()?.At ?? Instant.Zero;
        var rounds = MinRounds;
        while (rounds < EstimateRecorder.MaxRounds && from + rounds * recorder.Round < now.At)
        {
            rounds *= 2;
        }

        var to = new[] { from + rounds * recorder.Round, now.At }.Max();
        var samples = recorder.Samples.Add(now);
        var shown = samples.Select(sample => sample.Summary).ToList();
        var recent = samples.Where(sample => now.At - sample.At <= SettledRounds * recorder.Round)
            .Select(sample => sample.Summary).ToList();
        var enlarged = EnlargedRangeOf(shown, recent, balance);
        var (low, high) = enlarged ?? RangeOf(shown, recent);
        var isSampled = now.Lines.Count < Census.NodeCount;
        var what = Census.Function == AggregateFunction.Count ? "Estimated count" : "Estimated average";
        var truth = now.Summary.Truth;
        return new JsonObject
        {
            ["title"] = enlarged is null ? what : $"{what}, zoomed in",
            ["note"] = isSampled ? $"{now.Lines.Count} nodes as lines, all as a band" : "one line for each node",
            ["hasBand"] = isSampled,
            ["times"] = new JsonArray(from.Milliseconds, to.Milliseconds),
            ["timeTexts"] = new JsonArray(TimeOf(from), TimeOf(to)),
            ["range"] = new JsonArray(low, high),
            ["rangeTexts"] = new JsonArray(TextOf(low), TextOf(high)),
            ["truth"] = truth is null ? "" : $"truth {TextOf(truth)}",
            ["agreed"] = now.Summary.Agreed is { } agreed && agreed != TextOf(truth) ? $"all: {agreed}" : "",
            ["steps"] = ListOf(Steps, step => step * Math.Abs(truth ?? 0)),
            ["selected"] = isSampled ? null : run.Selected?.Index,
        };
    }

    private string TimeOf(Instant at) => Math.Round((at - Instant.Zero) / recorder.Round) switch
    {
        0 => "0",
        var rounds => CommandText.Span(rounds * recorder.Round),
    };
}
