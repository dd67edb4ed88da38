using GossipLab.Core.Primitives;
using GossipLab.Web.Features.Faults;
using GossipLab.Web.Resources;

namespace GossipLab.Tests.Web.Parts;

/// <summary>All fields read numbers in the same way, with a point or a comma.</summary>
public sealed class TypedNumberTests
{
    [Theory]
    [InlineData("1.5", 1.5)]
    [InlineData(" 1,5 ", 1.5)]
    [InlineData("0,125", 0.125)]
    [InlineData("-12,25", -12.25)]
    [InlineData("1,000", 1_000)]
    [InlineData("1,000,000.5", 1_000_000.5)]
    public void A_comma_separates_decimals_unless_it_stands_before_groups_of_three(string text, double expected)
    {
        Assert.True(TypedNumber.TryRead(text, out var number));
        Assert.Equal(expected, (double)number);
    }

    [Theory]
    [InlineData("")]
    [InlineData("1,2,3")]
    [InlineData("1.000,5")]
    [InlineData("NaN")]
    public void Malformed_numbers_are_rejected(string text) => Assert.False(TypedNumber.TryRead(text, out _));

    [Fact]
    public void A_loss_of_half_a_percent_with_a_comma_is_not_five_percent() =>
        Assert.Equal(new Ratio(1, 200), ActionPrompts.ReadLoss("0,5"));
}
