using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Parameters;

/// <summary>One setting: its label, its field, and its error.</summary>
public sealed partial class ParameterRow
{
    [Parameter, EditorRequired]
    public ParameterField Field { get; set; } = null!;

    [Parameter, EditorRequired]
    public ParameterDraft Draft { get; set; } = null!;

    [Parameter]
    public EventCallback<string> Typed { get; set; }

    private string? Error => Draft.ErrorOf(Field);

    private string Hint => ParameterText.Hint(Field.Hint, Field.Range, ParameterDraft.DefaultOf(Field));

    private string Name => ParameterTestIds.ParameterPrefix + Field.Id;

    private string ErrorName => ParameterTestIds.ErrorPrefix + Field.Id;

    /// <summary>Returns why a common value cannot be selected; null if all can.</summary>
    private string? QuickLimit(NumberParameter number) => number.CommonValues
        .Select(value => Draft.ErrorWith(Field, NumberParameter.Text(value)))
        .FirstOrDefault(error => error is not null);
}
