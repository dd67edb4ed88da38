using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>Counts the answers of a class. Every answer is in exactly one bar, or is one of the curves.</summary>
public sealed class AnswerTally
{
    /// <summary>Number of different answers up to which each has a bar of its own.</summary>
    public const int MaxBars = 8;

    private const int MaxOrders = 4;

    private readonly ClassQuestion _question;
    private readonly IReadOnlyList<IReadOnlyList<IReadOnlyList<double>>> _rounds;
    private readonly List<IReadOnlyList<double>> _all;
    private readonly HashSet<string> _frequent = [];
    private readonly (double Low, double High, double Width)? _bins;

    /// <summary>Groups answers. The groups do not depend on the right answer, so they cannot give it away.</summary>
    /// <param name="question">The question.</param>
    /// <param name="rounds">The valid answers of each round; an empty one is "I don't know".</param>
    public AnswerTally(ClassQuestion question, IReadOnlyList<IReadOnlyList<IReadOnlyList<double>>> rounds)
    {
        _question = question;
        _rounds = rounds;
        _all = [.. rounds.SelectMany(round => round).Where(values => values.Count > 0)];
        if (question.Kind is AnswerKind.Node or AnswerKind.Order)
        {
            _frequent = [.. _all.CountBy(question.Format).OrderByDescending(group => group.Value)
                .Take(question.Kind == AnswerKind.Node ? MaxBars : MaxOrders).Select(group => group.Key)];
        }
        else if (question.Kind == AnswerKind.Number && _all.DistinctBy(values => values[0]).Count() > MaxBars)
        {
            _bins = BinsOf([.. _all.Select(values => values[0]).Order()]);
        }
    }

    /// <summary>Returns the label of the bar that has an answer; null for a curve.</summary>
    public string? BarOf(IReadOnlyList<double> values) => Place(values)?.Label;

    /// <summary>Returns the chart.</summary>
    /// <param name="right">The answer of the run; null while it is hidden.</param>
    /// <param name="isCorrect">Returns whether a student with an answer is told that it is correct.</param>
    public AnswerChart ToChart(IReadOnlyList<double>? right, Func<IReadOnlyList<double>, bool> isCorrect)
    {
        var accepted = right is null ? [] : FindAccepted(isCorrect);
        var places = _rounds.Select(round => round.Select(Place).OfType<BarPlace>().ToList()).ToList();
        var ofRight = right is null ? null : Place(right);
        var labels = EmptyBars().Concat(places.SelectMany(round => round)).Append(ofRight).OfType<BarPlace>()
            .OrderBy(place => place.Order).Select(place => place.Label).Distinct();
        var bars = labels.Select(label => new AnswerBar(
            label, [.. places.Select(round => round.Count(place => place.Label == label))], label == ofRight?.Label)
        {
            IsAccepted = accepted.Contains(label),
        });
        var isCurve = _question.Kind == AnswerKind.Curve;
        return new AnswerChart([.. bars], [.. _rounds.Select(round => round.Count)])
        {
            Middle = isCurve ? MiddleOf([.. _rounds[^1].Where(values => values.Count > 0)]) : [],
            Run = isCurve ? right ?? [] : [],
            Correct = right is null ? [] : [.. _rounds.Select(round => round.Count(isCorrect))],
        };
    }

    private List<string?> FindAccepted(Func<IReadOnlyList<double>, bool> isCorrect) =>
        [.. _all.GroupBy(BarOf).Where(bar => bar.All(isCorrect)).Select(bar => bar.Key)];

    // Options and ranges that nobody chose are a part of the picture.
    private IEnumerable<BarPlace?> EmptyBars()
    {
        if (_bins is var (low, high, width))
        {
            var count = (int)Math.Round((high - low) / width);
            return Enumerable.Range(0, count).Select(bin => Place([low + (bin + 0.5) * width]));
        }

        return _question.Kind == AnswerKind.Choice ? _question.Options.Select((_, index) => Place([index])) : [];
    }

    private BarPlace? Place(IReadOnlyList<double> values) => (values, _question.Kind) switch
    {
        ([], _) => new(double.PositiveInfinity, LessonText.NoIdea),
        (_, AnswerKind.Curve) => null,
        ([var number], AnswerKind.Number) when _bins is { } bins => BinOf(number, bins),
        ([var number], AnswerKind.Number or AnswerKind.Choice) => new(number, _question.Format(values)),
        _ => _question.Format(values) is var label && (_frequent.Contains(label) || _frequent.Count < MaxOrders)
            ? new(values[0], label) : new(double.MaxValue, ClassText.OtherAnswers),
    };

    private BarPlace BinOf(double number, (double Low, double High, double Width) bins)
    {
        var (low, high, width) = bins;
        var from = low + Math.Floor((number - low) / width + 1e-9) * width;
        if (number < low)
        {
            return new(double.MinValue, ClassText.Below(_question.Format([low])));
        }

        return from + width / 2 > high
            ? new(high, ClassText.AtLeast(_question.Format([high])))
            : new(from, ClassText.Between(Phrase.FormatNumber(from), _question.Format([from + width])));
    }

    // Ranges of a round width around the middle 80 %, so that one absurd answer does not squeeze the others together.
    private static (double Low, double High, double Width) BinsOf(double[] sorted)
    {
        var low = sorted[sorted.Length / 10];
        var high = sorted[^(1 + Math.Max(1, sorted.Length / 10))];
        var least = Math.Max((high - low) / (MaxBars - 2), sorted.All(double.IsInteger) ? 1 : 0.01);
        var power = Math.Pow(10, Math.Floor(Math.Log10(least)));
        int[] factors = [1, 2, 5];
        var width = power * factors.FirstOrDefault(factor => least <= factor * power, defaultValue: 10);
        return (Math.Floor(low / width) * width, (Math.Floor(high / width) + 1) * width, width);
    }

    private List<IReadOnlyList<double>> MiddleOf(List<IReadOnlyList<double>> curves) => curves.Count == 0 ? [] :
    [
        .. from point in Enumerable.Range(0, _question.Options.Count)
           let heights = curves.Select(curve => curve[point]).Order().ToList()
           select (IReadOnlyList<double>)[heights[heights.Count / 4], heights[^(1 + heights.Count / 4)]],
    ];

    private sealed record BarPlace(double Order, string Label);
}

/// <summary>The distribution of the answers of a class.</summary>
/// <param name="Bars">The groups of answers; for a curve only that of "I don't know".</param>
/// <param name="Totals">Number of answers in each round.</param>
public sealed record AnswerChart(IReadOnlyList<AnswerBar> Bars, IReadOnlyList<int> Totals)
{
    /// <summary>For each point of a curve, the lower and the upper quartile of the last round.</summary>
    public IReadOnlyList<IReadOnlyList<double>> Middle { get; init; } = [];

    /// <summary>The curve of the run; empty while it is hidden.</summary>
    public IReadOnlyList<double> Run { get; init; } = [];

    /// <summary>Number of answers in each round that count as correct; empty while the run is hidden.</summary>
    public IReadOnlyList<int> Correct { get; init; } = [];
}

/// <summary>A group of answers, their number in each round, and whether the answer of the run belongs to it.</summary>
public sealed record AnswerBar(string Label, IReadOnlyList<int> Counts, bool IsRight)
{
    /// <summary>Whether it has answers and all count as correct, as an estimate near that of the run does.</summary>
    public bool IsAccepted { get; init; }
}
