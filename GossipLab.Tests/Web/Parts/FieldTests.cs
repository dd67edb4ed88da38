using Bunit;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Parts;
using MudBlazor;

namespace GossipLab.Tests.Web.Parts;

/// <summary>The shared fields, and the reason for the one control that is not MudBlazor's.</summary>
public sealed class FieldTests : MudContext
{
    [Fact]
    public async Task A_number_keeps_its_text_while_it_is_typed()
    {
        var field = Render<NumericField<double>>(parameters => parameters
            .Add(one => one.Label, "Loss").Add(one => one.Value, 2).Add(one => one.IsImmediate, true));

        await field.Find("input").InputAsync("0.0");
        field.Render(parameters => parameters.Add(one => one.Value, 0));

        Assert.Equal("0.0", field.Find("input").GetAttribute("value"));
    }

    [Fact]
    public async Task An_empty_optional_number_is_null()
    {
        double? limit = 2;
        var field = Render<NumericField<double?>>(parameters => parameters
            .Add(one => one.Label, "Limit").Add(one => one.Value, limit)
            .Add(one => one.ValueChanged, value => limit = value));

        await field.Find("input").ChangeAsync("");

        Assert.Null(limit);
    }

    /// <summary>If this fails after an update of MudBlazor, its tooltip can replace hints.mjs.</summary>
    [Fact]
    public void The_tooltip_of_MudBlazor_describes_no_control_and_ignores_Escape()
    {
        var popovers = RenderPopovers();

        var tooltip = Render<MudTooltip>(parameters => parameters
            .Add(one => one.Text, "Hint").Add(one => one.Visible, true).AddChildContent("<button>Step</button>"));

        popovers.WaitForAssertion(() => Assert.Equal("Hint", popovers.Find(".mud-tooltip").TextContent.Trim()));
        Assert.DoesNotMatch("aria-describedby|role=\"tooltip\"|onkeydown", tooltip.Markup + popovers.Markup);
        Assert.DoesNotContain(JSInterop.Invocations, call => call.Identifier.StartsWith("mudKeyInterceptor"));
    }
}
