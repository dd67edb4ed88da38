using System.Text.RegularExpressions;
using Bunit;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Shell;
using MudBlazor;

namespace GossipLab.Tests.Web;

/// <summary>The colors of both themes.</summary>
public sealed partial class ThemeTests : MudContext
{
    private static readonly Tokens[] Themes = [Tokens.Light, Tokens.Dark];

    private string WrittenByMudBlazor =>
        Render<MudThemeProvider>(provider => provider.Add(one => one.Theme, LabTheme.Create())).Markup;

    [Fact]
    public void The_dark_theme_defines_every_color_of_the_light_theme() =>
        Assert.Equal(Tokens.Light.ColorNames.Order(), Tokens.Dark.ColorNames.Order());

    [Fact]
    public void Every_color_of_MudBlazor_is_replaced()
    {
        var mapped = Repository.Read("wwwroot-assets", "css", "mud.css");

        var written = PaletteVariables().Matches(WrittenByMudBlazor).Select(match => match.Value).ToList();

        Assert.Contains("--mud-palette-primary", written);
        Faults.AssertNone(written.Where(name => !mapped.Contains($"  {name}:")));
    }

    [Fact]
    public void The_colors_of_MudBlazor_have_no_specificity() => Assert.Contains(":where(:root){", WrittenByMudBlazor);

    [Fact]
    public void RGB_channel_tokens_match_their_color()
    {
        var wrong = from theme in Themes
                    from name in theme.ColorNames
                    where name.EndsWith("-rgb")
                    let channels = string.Join(", ", theme.ChannelsOf(name[..^"-rgb".Length]))
                    where theme[name] != channels
                    select $"{name}: {theme[name]} should be {channels}";

        Faults.AssertNone(wrong);
    }

    [Theory]
    [InlineData("^--(text|text-secondary|accent|ok|warn|error)$", 4.5)]
    [InlineData("^--(line-strong|data-.|data-none|health-.*|fault-.*)$", 3)]
    public void Marks_have_enough_contrast_on_every_surface(string marks, double contrast)
    {
        var faint = from theme in Themes
                    from mark in theme.ColorNames.Where(name => Regex.IsMatch(name, marks))
                    from surface in (string[])["--surface", "--page"]
                    let found = theme.ContrastOf(mark, surface)
                    where found < contrast
                    select $"{mark} {theme[mark]} on {surface} {theme[surface]}: {found:0.00}";

        Faults.AssertNone(faint);
    }

    [Fact]
    public void Labels_have_enough_contrast_on_their_fill()
    {
        var faint = from theme in Themes
                    from label in theme.ColorNames.Where(name => name.StartsWith("--on-data-"))
                    let found = theme.ContrastOf(label, label.Replace("--on-", "--"))
                    where found < 4.5
                    select $"{label} {theme[label]}: {found:0.00}";

        Faults.AssertNone(faint);
    }

    [GeneratedRegex(@"--mud-palette-[\w-]+(?=:)")]
    private static partial Regex PaletteVariables();
}
