using GossipLab.Core.Protocol;
using GossipLab.Screens.Pages;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Parts;

/// <summary>Creates the blocks that most pages have.</summary>
internal static class Blocks
{
    /// <summary>The path of the page that says how to get the dashboard.</summary>
    public const string GetDashboard = "/dashboard";

    private const string LocalDashboard = "http://localhost:5080";

    /// <summary>Returns the blocks that exist. A null stands for one that is not shown now.</summary>
    public static List<PageBlock> Of(params IEnumerable<PageBlock?> blocks) => [.. blocks.OfType<PageBlock>()];

    public static GroupBlock Group(string style, params IEnumerable<PageBlock?> blocks) =>
        new(Of(blocks)) { Style = style };

    public static GroupBlock Fold(string id, string summary, params IEnumerable<PageBlock?> blocks) =>
        new(Of(blocks)) { Id = id, Summary = summary, Style = "stack" };

    /// <summary>Returns the main heading, which gets the focus when the reader comes to another place.</summary>
    public static TextBlock Heading(string text) => new(text) { Level = 1, TakesFocus = true };

    /// <summary>Returns a paragraph; null if it has no words.</summary>
    public static TextBlock? Text(string? text, string? style = null) =>
        string.IsNullOrEmpty(text) ? null : new(text) { Style = style };

    /// <summary>Returns a name and its value in one line.</summary>
    public static TextBlock Fact(string name, string value) =>
        new([new TextPiece($"{name}: ", "muted"), new TextPiece(value, "semibold")]);

    /// <summary>Returns a paragraph whose words have the colors of their marks, and link to the glossary.</summary>
    public static TextBlock Words(string text, bool hasLinks) => new(
    [
        .. from colored in WordColors.Split(text)
           from piece in colored.Class is null && hasLinks ? TermsIn(colored.Text) : [new(colored.Text, colored.Class)]
           where piece.Text.Length > 0
           select piece,
    ]);

    public static ButtonBlock Button(string id, string label, SiteAction action, NodeId? node = null) =>
        new(label, new SiteRequest(action) { Node = node?.Index }) { Id = id };

    /// <summary>Returns a link to another screen, which the running engine shows.</summary>
    public static LinkBlock ToScreen(string label, string address) => new(label, address) { StaysInPage = true };

    /// <summary>Returns the link to the same address in a dashboard on the reader's computer.</summary>
    public static LinkBlock ToDashboard(string address) => new(SiteText.InDashboard, LocalDashboard + address)
    {
        Id = SiteTestIds.InDashboard,
        OpensTab = true,
    };

    private static IEnumerable<TextPiece> TermsIn(string text) => TermFinder.Split(text).Select(
        piece => new TextPiece(piece.Text, Address: piece.Term is { } term ? PageRoutes.Term(term.Anchor) : null));
}
