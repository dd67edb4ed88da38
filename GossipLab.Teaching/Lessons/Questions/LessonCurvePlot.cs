namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>The learner's curve, the curve of the run and the band of other runs, over the same points.</summary>
/// <param name="Names">The names of the points, from left to right.</param>
/// <param name="Max">The maximum of the vertical axis.</param>
/// <param name="AxisTitle">The title of the horizontal axis.</param>
public sealed record LessonCurvePlot(IReadOnlyList<string> Names, double Max, string AxisTitle)
{
    /// <summary>The unit of the heights.</summary>
    public string Unit { get; init; } = "";

    /// <summary>The learner's curve; empty if none was drawn.</summary>
    public IReadOnlyList<double> Drawn { get; init; } = [];

    /// <summary>The curve of the run; empty before the run.</summary>
    public IReadOnlyList<double> Run { get; init; } = [];

    /// <summary>The range of runs with other seeds at each point; empty before it is known.</summary>
    public IReadOnlyList<AnswerRange> Band { get; init; } = [];

    /// <summary>Returns the number of drawn points within the tolerance of the run or within the band.</summary>
    public int Inside(double tolerance) => Drawn.Index().Count(point =>
        (Run.Count > 0 && Math.Abs(Run[point.Index] - point.Item) <= tolerance)
        || (Band.Count > 0 && point.Item >= Band[point.Index].Low && point.Item <= Band[point.Index].High));
}
