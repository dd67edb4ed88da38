using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Parts;

/// <summary>A row of buttons of which one is selected: tabs, or a small set of options.</summary>
/// <typeparam name="TValue">The type of the selected value.</typeparam>
public sealed partial class ChoiceBar<TValue>
{
    [Parameter, EditorRequired]
    public IReadOnlyList<Choice<TValue>> Choices { get; set; } = [];

    [Parameter, EditorRequired]
    public TValue Value { get; set; } = default!; // Required of every user.

    [Parameter]
    public EventCallback<TValue> ValueChanged { get; set; }

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    /// <summary>
    /// The id of the <see cref="TabPanel"/> that shows the selected choice; null if the choices are values of an
    /// option.
    /// </summary>
    [Parameter]
    public string? Panel { get; set; }

    /// <summary>Whether the choices fill the available width.</summary>
    [Parameter]
    public bool Fill { get; set; }

    // The Tab key stops only at the selected choice; arrow keys lead to the others.
    private Choice<TValue>? Stop =>
        Choices.FirstOrDefault(choice => IsChosen(choice) && !choice.IsDisabled)
        ?? Choices.FirstOrDefault(choice => !choice.IsDisabled);

    private bool IsChosen(Choice<TValue> choice) => EqualityComparer<TValue>.Default.Equals(choice.Value, Value);

    private static string Word(bool isSo) => isSo ? "true" : "false";
}

/// <summary>One choice of a <see cref="ChoiceBar{TValue}"/>.</summary>
/// <param name="Value">The value of the choice.</param>
/// <param name="Text">The label.</param>
/// <param name="TestId">The test id.</param>
public sealed record Choice<TValue>(TValue Value, string Text, string TestId)
{
    /// <summary>A longer text, shown on hover.</summary>
    public string? Hint { get; init; }

    /// <summary>A count shown beside the label.</summary>
    public int? Count { get; init; }

    /// <summary>Whether the choice is disabled.</summary>
    public bool IsDisabled { get; init; }
}
