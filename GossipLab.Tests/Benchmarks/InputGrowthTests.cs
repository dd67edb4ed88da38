using GossipLab.Benchmarks.Inputs;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Benchmarks;

/// <summary>
/// The cost of hostile input grows with its length, not with the square. The tests compare processor times of one
/// thread. <c>GossipLab.Benchmarks -- growth</c> measures longer texts against a narrower limit.
/// </summary>
public sealed class InputGrowthTests
{
    private const int SmallLength = 2_000;
    private const int LargeLength = 32_000;

    // Linear growth gives 16, quadratic growth 256.
    private const double MaxRatio = 64;
    private const int MaxRounds = 10;

    // Shorter times show the caches of the processor more than the algorithm.
    private static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(2);

    [Theory]
    [InlineData("/tune")]
    [InlineData("/diagnose")]
    [InlineData("/design")]
    public void No_shape_of_input_costs_more_than_linear_time(string page) => Faults.AssertNone(
        from input in HostileInput.All
        where input.Page == page
        from shape in input.Shapes
        let error = FindError(shape, input.Read)
        where error is not null
        select error);

    [Fact]
    public void A_reader_that_searches_the_text_for_each_word_is_found() => Assert.NotNull(FindError(
        InputShape.Of("", "word § " + new string(' ', 100)),
        text => _ = text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Sum(_ => text.Count(char.IsDigit))));

    /// <summary>Returns the times of a shape whose cost grows too fast; otherwise null.</summary>
    internal static string? FindError(InputShape shape, Action<string> read)
    {
        var growth = InputGrowth.Rounds(read, shape.Make(SmallLength), shape.Make(LargeLength))
            .Where((one, round) => IsLinear(one) || round + 1 == MaxRounds).First();
        return IsLinear(growth) ? null : $"{growth.Ratio:0} times the time for 16 times the text: {shape.Name}";
    }

    private static bool IsLinear(InputGrowth growth) => growth.Ratio <= MaxRatio || growth.Large < Resolution;
}
