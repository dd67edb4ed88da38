namespace GossipLab.Benchmarks.Walk;

/// <summary>The kinds of action of a visitor.</summary>
public enum WalkActionKind
{
    /// <summary>Loads the address in the text.</summary>
    Open,

    /// <summary>Reloads the page.</summary>
    Reload,

    /// <summary>Presses the browser's back button.</summary>
    Back,

    /// <summary>Presses the key in the text; with a control, after moving the focus there.</summary>
    Key,

    /// <summary>Clicks a point of a control.</summary>
    Click,

    /// <summary>Clicks a point of a control twice. The text is the time between the clicks in milliseconds.</summary>
    DoubleClick,

    /// <summary>Reloads the page, and clicks one of its buttons without waiting until it is interactive.</summary>
    EarlyClick,

    /// <summary>Clicks a point of a control with the right button.</summary>
    RightClick,

    /// <summary>Drags from a point of a control by 120 pixels to the right and 60 down.</summary>
    Drag,

    /// <summary>Replaces the text of a field and presses Enter.</summary>
    Type,

    /// <summary>Chooses an option of a list.</summary>
    Choose,

    /// <summary>Pauses the runs of the page on the server, so that their pictures can be compared with them.</summary>
    Pause,
}

/// <summary>One action of a visitor. It names its control, so that it can be repeated in another visit.</summary>
/// <param name="Kind">The kind of action.</param>
/// <param name="Control">The name of the control; empty for actions on the page.</param>
/// <param name="Text">The address, the key or the typed text.</param>
public sealed record WalkAction(WalkActionKind Kind, string Control = "", string Text = "")
{
    /// <summary>Position from the left edge of the control, or in a list of choices; 0 to 1. Default 0.5.</summary>
    public double Across { get; init; } = 0.5;

    /// <summary>Position from the upper edge of the control; 0 to 1. Default 0.5.</summary>
    public double Down { get; init; } = 0.5;

    /// <inheritdoc/>
    public override string ToString() => string.Join(' ', new[]
    {
        $"{Kind}", Control.Length > 0 ? $"[{Control}]" : null,
        Text.Length > 0 || Kind == WalkActionKind.Type ? $"\"{Text}\"" : null,
        (Across, Down) == (0.5, 0.5) ? null : FormattableString.Invariant($"at {Across:0.00}, {Down:0.00}"),
    }.OfType<string>());
}
