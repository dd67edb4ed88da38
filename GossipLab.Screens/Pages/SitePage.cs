namespace GossipLab.Screens.Pages;

/// <summary>The arrangements of a page, which css/site/frame.css defines.</summary>
public enum PageLayout
{
    /// <summary>A text in one column.</summary>
    Text,

    /// <summary>The welcome beside a run.</summary>
    Home,

    /// <summary>The text of a step beside its run.</summary>
    Course,

    /// <summary>A run beside its controls.</summary>
    Lab,

    /// <summary>Several runs in rows, and their results.</summary>
    Race,

    /// <summary>A run alone, within the page of another site.</summary>
    Embed,
}

/// <summary>All that a page of the static site shows at one moment, except the frames of its stages.</summary>
/// <param name="Layout">The arrangement of the parts.</param>
/// <param name="Title">The title in the tab of the browser.</param>
public sealed record SitePage(PageLayout Layout, string Title)
{
    /// <summary>The address that shows the same after a reload; null to keep the present one.</summary>
    public string? Address { get; init; }

    /// <summary>
    /// The request that brings back what <see cref="Address"/> leaves out, such as the moves of a game; null for none.
    /// The browser keeps it with its history, so it is no part of a link.
    /// </summary>
    public SiteRequest? Restore { get; init; }

    /// <summary>Names what the text is about. When it changes, the reader starts at the top again.</summary>
    public string Place { get; init; } = "";

    /// <summary>The phase of a step or of the game, in lowercase; empty on other pages.</summary>
    public string Phase { get; init; } = "";

    /// <summary>Why the last request has changed nothing; empty if it was carried out.</summary>
    public string Alert { get; init; } = "";

    /// <summary>The step that the browser is to remember as answered; null for none.</summary>
    public CourseStep? Finished { get; init; }

    /// <summary>The bar above the other parts.</summary>
    public IReadOnlyList<PageBlock> Top { get; init; } = [];

    /// <summary>The stages, with what belongs directly above and below them.</summary>
    public IReadOnlyList<PageBlock> Run { get; init; } = [];

    /// <summary>The text, which scrolls.</summary>
    public IReadOnlyList<PageBlock> Side { get; init; } = [];

    /// <summary>The buttons that stay below the text.</summary>
    public IReadOnlyList<PageBlock> Footer { get; init; } = [];

    /// <summary>Returns all blocks, also those within groups.</summary>
    public IEnumerable<PageBlock> ListBlocks() => Top.Concat(Run).Concat(Side).Concat(Footer).SelectMany(Flatten);

    private static IEnumerable<PageBlock> Flatten(PageBlock block) =>
        block is GroupBlock group ? group.Blocks.SelectMany(Flatten).Prepend(block) : [block];
}

/// <summary>A step of a lesson or story, by the slug and the index from 0.</summary>
public sealed record CourseStep(string Slug, int Index);
