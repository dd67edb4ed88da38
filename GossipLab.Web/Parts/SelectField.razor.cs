using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Parts;

/// <summary>MudBlazor's select in the look of this site. Other attributes go to its input element.</summary>
/// <typeparam name="TValue">The type of the selected value.</typeparam>
public sealed partial class SelectField<TValue>
{
    private SelectOption<TValue>[] _options = [];
    private (TValue Value, string Label) _drawn;
    private bool _isStale;

    [Parameter, EditorRequired]
    public IEnumerable<SelectOption<TValue>> Options { get; set; } = [];

    [Parameter]
    public TValue Value { get; set; } = default!; // Set by every user.

    [Parameter]
    public EventCallback<TValue> ValueChanged { get; set; }

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    /// <inheritdoc cref="TextField.IsLabelHidden"/>
    [Parameter]
    public bool IsLabelHidden { get; set; }

    /// <inheritdoc cref="TextField.Class"/>
    [Parameter]
    public string? Class { get; set; }

    [Parameter(CaptureUnmatchedValues = true)]
    public IReadOnlyDictionary<string, object>? Attributes { get; set; }

    private SelectOption<TValue>? Chosen =>
        Array.Find(_options, option => EqualityComparer<TValue>.Default.Equals(option.Value, Value));

    protected override void OnParametersSet()
    {
        _isStale = !_drawn.Equals((Value, Label)) || !_options.SequenceEqual(Options);
        _drawn = (Value, Label);
        _options = [.. Options];
    }

    // As in TextField.
    protected override bool ShouldRender() => _isStale;

    private async Task ChooseAsync(SelectOption<TValue>? option)
    {
        if (option is not null)
        {
            await ValueChanged.InvokeAsync(option.Value);
        }
    }
}

/// <summary>One option of a <see cref="SelectField{TValue}"/>.</summary>
/// <param name="Value">The value.</param>
/// <param name="Text">The label.</param>
/// <param name="Group">The heading under which the option is listed; null for none.</param>
public sealed record SelectOption<TValue>(TValue Value, string Text, string? Group = null);
