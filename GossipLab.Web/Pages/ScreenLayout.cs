using System.Text.Json;

namespace GossipLab.Web.Pages;

/// <summary>The panels of which a phone shows one at a time.</summary>
public enum PhonePanel
{
    /// <summary>No panel: the stage fills the screen.</summary>
    None,

    /// <summary>The curve, the traffic or the space-time diagram.</summary>
    Curve,

    /// <summary>The event log.</summary>
    Log,

    /// <summary>The node, or another panel on the right except the log.</summary>
    Node,

    /// <summary>The settings and the network, or a lesson.</summary>
    More,

    /// <summary>The timeline with its branches.</summary>
    Timeline,
}

/// <summary>
/// The open panels of a lab screen: which panel is shown where several share a place, and which are open. At
/// first all are closed.
/// </summary>
public sealed record ScreenLayout
{
    private const string MoreName = "more", TimelineName = "timeline";

    /// <summary>The panel below the stage.</summary>
    public LowerTab Lower { get; init; } = LowerTab.Curve;

    /// <summary>The panel on the right.</summary>
    public RightTab Right { get; init; } = RightTab.Node;

    /// <summary>The panel shown on a phone: the one that was opened last.</summary>
    public PhonePanel PhonePanel { get; init; }

    /// <summary>Whether the settings are open.</summary>
    public bool IsLeftOpen { get; init; }

    /// <summary>Whether the panel on the right is open.</summary>
    public bool IsRightOpen { get; init; }

    /// <summary>Whether the charts are open.</summary>
    public bool IsLowerOpen { get; init; }

    /// <summary>Whether the timeline is open.</summary>
    public bool IsTimelineOpen { get; init; }

    /// <summary>Returns the layout with another panel on the right, which it opens.</summary>
    public ScreenLayout Showing(RightTab tab) => this with
    {
        Right = tab,
        PhonePanel = tab == RightTab.Log ? PhonePanel.Log : PhonePanel.Node,
        IsRightOpen = true,
    };

    /// <summary>Returns the layout with another panel below the stage, which it opens.</summary>
    public ScreenLayout Showing(LowerTab tab) =>
        this with { Lower = tab, PhonePanel = PhonePanel.Curve, IsLowerOpen = true };

    /// <summary>Returns the layout with a panel opened.</summary>
    public ScreenLayout Showing(PhonePanel panel) => panel switch
    {
        PhonePanel.Curve => Showing(Lower),
        PhonePanel.Log => Showing(RightTab.Log),
        PhonePanel.Node => Showing(Right == RightTab.Log ? RightTab.Node : Right),
        PhonePanel.More => this with { PhonePanel = panel, IsLeftOpen = true },
        PhonePanel.Timeline => this with { PhonePanel = panel, IsTimelineOpen = true },
        _ => this with { PhonePanel = panel },
    };

    /// <summary>Returns whether a panel is open on a wide screen.</summary>
    public bool IsOpen(PhonePanel panel) => panel switch
    {
        PhonePanel.Curve => IsLowerOpen,
        PhonePanel.Log or PhonePanel.Node => IsRightOpen,
        PhonePanel.More => IsLeftOpen,
        _ => panel == PhonePanel.Timeline && IsTimelineOpen,
    };

    /// <summary>Returns the layout with a panel closed if it is open, and opened if it is closed.</summary>
    public ScreenLayout Toggling(PhonePanel panel)
    {
        var toggled = panel switch
        {
            PhonePanel.Log or PhonePanel.Node => IsRightOpen ? this with { IsRightOpen = false } : Showing(Right),
            _ when !IsOpen(panel) => Showing(panel),
            PhonePanel.Curve => this with { IsLowerOpen = false },
            PhonePanel.More => this with { IsLeftOpen = false },
            _ => this with { IsTimelineOpen = false },
        };
        return toggled.IsOpen(toggled.PhonePanel) ? toggled : toggled with { PhonePanel = PhonePanel.None };
    }

    /// <summary>The names of the open panels in the format of <see cref="Of"/>; a phone shows the last one.</summary>
    public string Panels => string.Join('.',
        from panel in new (PhonePanel Place, string Name)[]
        {
            (Right == RightTab.Log ? PhonePanel.Log : PhonePanel.Node, NameOf(Right)),
            (PhonePanel.Curve, NameOf(Lower)), (PhonePanel.More, MoreName), (PhonePanel.Timeline, TimelineName),
        }
        where IsOpen(panel.Place)
        orderby panel.Place == PhonePanel
        select panel.Name);

    /// <summary>Returns the layout that a link describes.</summary>
    /// <param name="panels">The names of the open panels, separated by dots, or null.</param>
    public static ScreenLayout Of(string? panels) => (panels ?? "").Split('.').Aggregate(
        new ScreenLayout(),
        (layout, name) => name switch
        {
            _ when Find<RightTab>(name) is { } right => layout.Showing(right),
            _ when Find<LowerTab>(name) is { } lower => layout.Showing(lower),
            MoreName => layout.Showing(PhonePanel.More),
            TimelineName => layout.Showing(PhonePanel.Timeline),
            _ => layout,
        });

    /// <summary>Returns the name of a panel in links, for example "space-time".</summary>
    public static string NameOf<TTab>(TTab tab)
        where TTab : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(tab.ToString());

    private static TTab? Find<TTab>(string name)
        where TTab : struct, Enum =>
        Enum.GetValues<TTab>().Where(tab => NameOf(tab) == name).Cast<TTab?>().FirstOrDefault();
}

/// <summary>The panels below the stage.</summary>
public enum LowerTab
{
    /// <summary>The curve of informed nodes.</summary>
    Curve,

    /// <summary>The traffic measurements.</summary>
    Traffic,

    /// <summary>The space-time diagram.</summary>
    SpaceTime,
}

/// <summary>The panels on the right.</summary>
public enum RightTab
{
    /// <summary>The node inspector.</summary>
    Node,

    /// <summary>The event log.</summary>
    Log,

    /// <summary>The messages in flight.</summary>
    Messages,

    /// <summary>The matrix of beliefs.</summary>
    Matrix,

    /// <summary>The rules.</summary>
    Rules,
}
