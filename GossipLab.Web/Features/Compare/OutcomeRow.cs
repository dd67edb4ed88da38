using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Compare;

/// <summary>A row of the table of results.</summary>
/// <param name="Name">The name of the measurement.</param>
/// <param name="First">The result of the run on the left.</param>
/// <param name="Second">The result of the run on the right.</param>
/// <param name="Change">The change from the left result to the right one, in percent.</param>
internal sealed record OutcomeRow(string Name, string First, string Second, string Change)
{
    /// <summary>
    /// Returns the rows for two results. Omits measurements of a value or a crash that neither run had.
    /// </summary>
    public static IReadOnlyList<OutcomeRow> Of(RunResult first, RunResult second)
    {
        var rows = new List<OutcomeRow>();
        if (first.HasValue || second.HasValue)
        {
            rows.Add(Of(CompareText.ToHalf, first.ToHalf, second.ToHalf));
            rows.Add(Of(CompareText.ToMost, first.ToMost, second.ToMost));
            rows.Add(Of(CompareText.ToAll, first.ToAll, second.ToAll));
        }

        rows.Add(new OutcomeRow(CompareText.Messages, Numbers.Of(first.Messages), Numbers.Of(second.Messages),
            ChangeOf(first.Messages, second.Messages)));
        rows.Add(new OutcomeRow(CompareText.Bytes, Numbers.Bytes(first.Bytes), Numbers.Bytes(second.Bytes),
            ChangeOf(first.Bytes, second.Bytes)));
        rows.Add(Of(CompareText.FalseSuspicions, first.FalseSuspicions, second.FalseSuspicions));
        rows.Add(Of(CompareText.FalseDeaths, first.FalseDeaths, second.FalseDeaths));
        if (first.Items is { } left && second.Items is { } right)
        {
            rows.Add(Of(CompareText.LostWrites, left.Lost, right.Lost));
            rows.Add(Of(CompareText.ReturnedKeys, left.Returned, right.Returned));
        }

        if (first.HasCrash || second.HasCrash)
        {
            rows.Add(Of(CompareText.FirstDetection, first.ToFirstDetection, second.ToFirstDetection));
            rows.Add(Of(CompareText.AllDetections, first.ToAllDetections, second.ToAllDetections));
        }

        return rows;
    }

    private static OutcomeRow Of(string name, TimeSpan? first, TimeSpan? second) => new(
        name, first is { } one ? TimeText.Of(one) : CompareText.Never,
        second is { } other ? TimeText.Of(other) : CompareText.Never,
        first is { } left && second is { } right ? ChangeOf(left.TotalSeconds, right.TotalSeconds) : "");

    private static OutcomeRow Of(string name, long first, long second) =>
        new(name, Numbers.Of(first), Numbers.Of(second), ChangeOf(first, second));

    private static string ChangeOf(double first, double second)
    {
        if (first == second)
        {
            return "=";
        }

        return first == 0
            ? ""
            : string.Create(CultureInfo.InvariantCulture, $"{100 * (second - first) / first:+0;−0;±0} %");
    }
}
