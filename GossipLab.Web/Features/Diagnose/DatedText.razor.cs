using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>Shows sentences whose dates, such as 2026-12-24, do not break at their hyphens.</summary>
public sealed partial class DatedText
{
    /// <summary>The sentences, as plain text.</summary>
    [Parameter, EditorRequired]
    public string Text { get; set; } = "";

    // The group keeps each date in the result of a split, at the odd indexes.
    [GeneratedRegex(@"(\b\d{4}-\d\d-\d\d\b)", RegexOptions.NonBacktracking)]
    private static partial Regex Dates();
}
