using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Parts;

/// <summary>A few options side by side, of which one is selected: MudBlazor's toggle group.</summary>
/// <typeparam name="TValue">The type of the selected value.</typeparam>
public sealed partial class ChoiceBar<TValue>
{
    private IReadOnlyList<Choice<TValue>> _choices = [];
    private TValue? _value;
    private bool _isStale;

    [Parameter, EditorRequired]
    public IReadOnlyList<Choice<TValue>> Choices { get; set; } = [];

    [Parameter, EditorRequired]
    public TValue Value { get; set; } = default!; // Required of every user.

    [Parameter]
    public EventCallback<TValue> ValueChanged { get; set; }

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    /// <summary>Whether the choices fill the available width.</summary>
    [Parameter]
    public bool Fill { get; set; }

    protected override void OnParametersSet()
    {
        _isStale = !EqualityComparer<TValue>.Default.Equals(_value, Value) || !_choices.SequenceEqual(Choices);
        _value = Value;
        _choices = Choices;
    }

    // As in TextField.
    protected override bool ShouldRender() => _isStale;
}

/// <summary>One choice of a <see cref="ChoiceBar{TValue}"/>, or one tab.</summary>
/// <param name="Value">The value of the choice.</param>
/// <param name="Text">The label.</param>
/// <param name="TestId">The test id.</param>
public sealed record Choice<TValue>(TValue Value, string Text, string TestId)
{
    /// <summary>A longer text, shown on hover.</summary>
    public string? Hint { get; init; }

    /// <summary>A count shown beside the label of a tab.</summary>
    public int? Count { get; init; }

    /// <summary>Whether the choice is disabled.</summary>
    public bool IsDisabled { get; init; }
}
