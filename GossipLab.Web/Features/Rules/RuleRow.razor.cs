using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback.Rules;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Rules;

/// <summary>A rule with its current state and its first violation.</summary>
public sealed partial class RuleRow
{
    [Parameter, EditorRequired]
    public RuleView Rule { get; set; } = null!;

    [Parameter, EditorRequired]
    public Instant Now { get; set; }

    [Parameter]
    public EventCallback<RuleBreak> GoWanted { get; set; }

    [Parameter]
    public EventCallback<RuleBreak> WhyWanted { get; set; }

    [Parameter]
    public EventCallback<string> RemoveWanted { get; set; }

    private string Mark => Rule.IsBrokenAt(Now) ? "broken" : Rule.SkipReason is not null ? "unasked" : "holds";

    private string Sign => Mark switch { "broken" => "✕", "unasked" => "–", _ => "✓" };

    private string State =>
        Rule.IsBrokenAt(Now) && Rule.Violation is { } broken ? RuleText.BrokenAt(TimeText.Of(broken.At))
        : Rule.SkipReason is { } why ? RuleText.NotEvaluated(why)
        : Rule.Violation is { } later ? RuleText.HoldsUntil(TimeText.Of(later.At)) : RuleText.Holds;
}
