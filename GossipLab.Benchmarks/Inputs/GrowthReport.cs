using static System.FormattableString;

namespace GossipLab.Benchmarks.Inputs;

/// <summary>Checks that 500 KB of any input cost at most 20 times as much as 50 KB.</summary>
internal static class GrowthReport
{
    private const int SmallLength = 50_000;
    private const int LargeLength = 500_000;
    private const double MaxRatio = 20;
    private const int MinRounds = 2;
    private const int MaxRounds = 12;

    /// <summary>Prints a line for each shape and a summary for each page.</summary>
    /// <param name="only">Part of the name of a page or shape; empty for all.</param>
    /// <param name="output">Receives the lines.</param>
    /// <returns>Whether all ratios are within the limit.</returns>
    public static bool Print(string only, TextWriter output)
    {
        output.WriteLine(Invariant($"page | 50 KB (ms) | 500 KB (ms) | ratio (limit {MaxRatio}) | input"));
        var results = new List<(string Page, InputGrowth Growth)>();
        foreach (var input in HostileInput.All)
        {
            foreach (var shape in input.Shapes.Where(one =>
                $"{input.Page} {one.Name}".Contains(only, StringComparison.OrdinalIgnoreCase)))
            {
                var growth = InputGrowth.Rounds(
                        input.Read, shape.Make(SmallLength), shape.Make(LargeLength), LargeLength / SmallLength)
                    .Where((one, round) => round + 1 >= (one.Ratio <= MaxRatio ? MinRounds : MaxRounds)).First();
                var small = growth.Small.TotalMilliseconds;
                var large = growth.Large.TotalMilliseconds;
                output.WriteLine(
                    Invariant($"{input.Page} | {small:0.000} | {large:0.000} | {growth.Ratio:0.0} | {shape.Name}"));
                results.Add((input.Page, growth));
            }
        }

        foreach (var page in results.GroupBy(result => result.Page, result => result.Growth))
        {
            var ratio = page.Max(one => one.Ratio);
            var time = page.Max(one => one.Large).TotalMilliseconds;
            output.WriteLine(Invariant(
                $"{page.Key}: {page.Count()} shapes, ratio up to {ratio:0.0}, up to {time:0} ms {ThreadClock.Name}"));
        }

        return results.Count > 0 && results.TrueForAll(result => result.Growth.Ratio <= MaxRatio);
    }
}
