using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback.Rules;
using GossipLab.Views.Texts;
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
    public EventCallback<RuleBreak> JumpWanted { get; set; }

    [Parameter]
    public EventCallback<RuleBreak> WhyWanted { get; set; }

    [Parameter]
    public EventCallback<string> RemoveWanted { get; set; }

    private string Mark
    {
        get
        {
            if (Rule.IsBrokenAt(Now))
            {
                return "broken";
            }

            return Rule.SkipReason is not null ? "unasked" : "holds";
        }
    }

    private string Sign => Mark switch { "broken" => "✕", "unasked" => "–", _ => "✓" };

    private string State
    {
        get
        {
            if (Rule.IsBrokenAt(Now) && Rule.Violation is { } broken)
            {
                return RuleText.BrokenAt(TimeText.Of(broken.At));
            }

            if (Rule.SkipReason is { } why)
            {
                return RuleText.NotEvaluated(why);
            }

            return Rule.Violation is { } later ? RuleText.HoldsUntil(TimeText.Of(later.At)) : RuleText.Holds;
        }
    }
}
