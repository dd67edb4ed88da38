using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Rules;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Rules;

/// <summary>The rules of the run with their violations, and forms for custom rules and stop conditions.</summary>
public sealed partial class RulesPanel
{
    private static readonly RuleKind[] Kinds = [RuleKind.Expectation, RuleKind.Custom, RuleKind.Safety];

    private string _until = "";
    private string _untilTried = "";
    private ExpressionError? _untilError;
    private string _rule = "";
    private string _ruleTried = "";
    private ExpressionError? _ruleError;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>Raised when the visitor asks why a rule was violated.</summary>
    [Parameter]
    public EventCallback<RuleBreak> WhyWanted { get; set; }

    private static string HeadingOf(RuleKind kind) => kind switch
    {
        RuleKind.Expectation => RuleText.Expectations,
        RuleKind.Custom => RuleText.OwnRules,
        _ => RuleText.Invariants,
    };

    private static string NoteOf(RuleKind kind) => kind switch
    {
        RuleKind.Expectation => RuleText.ExpectationsNote,
        RuleKind.Custom => RuleText.OwnNote,
        _ => RuleText.InvariantsNote,
    };

    private async Task RunUntilAsync()
    {
        _untilTried = _until;
        _untilError = Expression.Parse(_until, ExpressionType.Truth, out var condition);
        if (condition is not null)
        {
            await Lab.SendAsync(new RunUntil(condition));
        }
    }

    private async Task AddAsync()
    {
        _ruleTried = _rule;
        _ruleError = await Lab.AddRuleAsync(_rule);
        if (_ruleError is null)
        {
            _rule = "";
        }
    }

    private async Task RemoveAsync(string name) => await Lab.RemoveRuleAsync(name);

    private async Task JumpAsync(RuleBreak place) => await Lab.SendAsync(new JumpTo(place.At));
}
