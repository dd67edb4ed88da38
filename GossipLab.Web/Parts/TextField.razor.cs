using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Parts;

/// <summary>MudBlazor's text field in the look of this site. Other attributes go to its input element.</summary>
public sealed partial class TextField
{
    private object? _drawn;

    /// <summary>The text. A changed value replaces what was typed; the same value leaves it.</summary>
    [Parameter]
    public string? Value { get; set; }

    /// <summary>Raised when the visitor leaves the field or presses Enter.</summary>
    [Parameter]
    public EventCallback<string> ValueChanged { get; set; }

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    /// <summary>Whether only screen readers get the label, as in a table with a header.</summary>
    [Parameter]
    public bool IsLabelHidden { get; set; }

    /// <summary>Whether each key raises <see cref="ValueChanged"/>.</summary>
    [Parameter]
    public bool IsImmediate { get; set; }

    /// <summary>Whether the text is marked as wrong. The owner of the field shows the reason.</summary>
    [Parameter]
    public bool IsInvalid { get; set; }

    [Parameter]
    public bool IsReadOnly { get; set; }

    /// <summary>Whether the browser refuses to submit the form while the field is empty.</summary>
    [Parameter]
    public bool IsRequired { get; set; }

    [Parameter]
    public string? Placeholder { get; set; }

    /// <summary>A short text below the field, for example the allowed range.</summary>
    [Parameter]
    public string? Help { get; set; }

    /// <summary>The unit at the end of the field; null for none.</summary>
    [Parameter]
    public string? Unit { get; set; }

    [Parameter]
    public InputType Type { get; set; } = InputType.Text;

    /// <summary>The keyboard that a phone shows.</summary>
    [Parameter]
    public InputMode Mode { get; set; } = InputMode.text;

    /// <summary>The height in lines. Default 1.</summary>
    [Parameter]
    public int Lines { get; set; } = 1;

    /// <summary>Maximum number of characters. Default 65,536, which fit into one message to the server.</summary>
    [Parameter]
    public int MaxLength { get; set; } = 65_536;

    /// <summary>Classes of the box around the field: "narrow", "long", "wide" or "mono".</summary>
    [Parameter]
    public string? Class { get; set; }

    [Parameter(CaptureUnmatchedValues = true)]
    public IReadOnlyDictionary<string, object>? Attributes { get; set; }

    private object Drawn => (Value, Label, IsInvalid, IsReadOnly, Placeholder, Help, Unit,
        string.Join(' ', Attributes?.Values ?? []));

    protected override void OnInitialized() => _drawn = Drawn;

    // A running lab renders its panels four times per second, and a field of MudBlazor is seven components.
    protected override bool ShouldRender()
    {
        var before = _drawn;
        _drawn = Drawn;
        return !_drawn.Equals(before);
    }

    private Task ChangeAsync(string? text) => ValueChanged.InvokeAsync(text ?? "");
}
