using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Core.Values;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Selects settings that are worth another run: those of the rules in an explanation, each changed in the direction
/// that might have changed the answer.
/// </summary>
internal static class SettingChanges
{
    /// <summary>Returns the setting changes for a question, those of the nearest rules first.</summary>
    /// <param name="question">The question that is explained.</param>
    /// <param name="rules">Rules in the explanation, nearest first.</param>
    /// <param name="node">Node settings of the run.</param>
    public static IEnumerable<RunChange> Of(CauseQuestion question, IEnumerable<Rule> rules, GossipNodeOptions node)
    {
        if (node.MembershipKind is UserNodes.UserNodeProtocol)
        {
            return []; // A user's program reads no setting.
        }

        if (question.Kind is CauseQuestionKind.Value or CauseQuestionKind.NotInformed)
        {
            return rules.Distinct().SelectMany(rule => OfValue(rule, node)).DistinctBy(change => change.Text);
        }

        if (node.MembershipKind is ProtocolDefinition protocol)
        {
            var own = question.Kind == CauseQuestionKind.NotDead
                ? Sooner(protocol.Rules.Select(rule => rule.Id), protocol.Settings, node)
                : Later(rules, protocol.Settings, node);
            return RunChanges(own, changed => changed);
        }

        var settings = MembershipSettings.All;
        var now = node.Membership;
        var changes = question.Kind switch
        {
            _ when node.MembershipKind == MembershipKind.Static => [],
            CauseQuestionKind.NotDead => Sooner([Rule.SuspicionTimeout, Rule.ProbeFailed], settings, now),
            CauseQuestionKind.NotCleared => Later([Rule.SelfRefuted], settings, now),
            _ => Later(rules, settings, now),
        };
        return RunChanges(changes, changed => node with { Membership = changed });
    }

    private static IEnumerable<RunChange> RunChanges<T>(
        IEnumerable<Change<T>> changes, Func<T, GossipNodeOptions> apply) =>
        from change in changes.DistinctBy(change => change.Name)
        select new RunChange($"if {change.Name} had been {change.Value}") { Node = apply(change.Options) };

    private static IEnumerable<Change<T>> Later<T>(IEnumerable<Rule> rules, IEnumerable<RunSetting<T>> settings, T now)
    {
        foreach (var setting in rules.SelectMany(rule => settings.Where(setting => setting.Trial?.Rule == rule)))
        {
            if (setting.Trial?.Later is { } later)
            {
                yield return Number(setting, now, later(now));
            }
            else if (setting.Get(now) is false)
            {
                yield return new Change<T>($"\"{setting.Label}\"", "on", setting.With(now, true));
            }
        }
    }

    private static IEnumerable<Change<T>> Sooner<T>(IEnumerable<Rule> rules, IEnumerable<RunSetting<T>> settings, T now)
    {
        foreach (var setting in rules.SelectMany(rule => settings.Where(setting => setting.Trial?.Rule == rule)))
        {
            if (setting.Trial?.Sooner is { } sooner)
            {
                yield return Number(setting, now, sooner(now));
            }
        }
    }

    private static IEnumerable<RunChange> OfValue(Rule rule, GossipNodeOptions node) => rule switch
    {
        Rule.SpreadStarted or Rule.ValueAccepted or Rule.ValueCaughtUp => OfSpread(node),
        Rule.SpreadStopped => OfStopRule(node),
        Rule.ValueTieLost => OfTieBreak(node),
        Rule.ValueTieWon or Rule.ValueSiblingKept => OfTieBreak(node).Concat(OfSpread(node)),
        _ => [],
    };

    private static IEnumerable<RunChange> OfStopRule(GossipNodeOptions node)
    {
        var options = node.Dissemination;
        var twice = 2 * node.Dissemination.StopAfter;
        yield return Spread("the stop rule had been \"never\"", node, options with { Stop = StopRule.Never });
        yield return Spread(
            $"k of the stop rule had been {CausePhrases.Number(twice)}", node, options with { StopAfter = twice });
    }

    // A counter is another kind of value, not another decision between two values.
    private static IEnumerable<RunChange> OfTieBreak(GossipNodeOptions node) =>
        from choice in ValueSettings.All.Single(setting => setting.Name == nameof(ValueOptions.TieBreak)).Choices
        let rule = (TieBreak)choice.Value
        where rule != node.Value.TieBreak && rule != TieBreak.Sum
        select new RunChange($"if the tie-break had been \"{choice.Label}\"")
        {
            Node = node with { Value = node.Value with { TieBreak = rule } },
        };

    private static IEnumerable<RunChange> OfSpread(GossipNodeOptions node)
    {
        var options = node.Dissemination;
        foreach (var fanOut in (int[])[options.FanOut - 1, options.FanOut + 1])
        {
            yield return Spread(FormattableString.Invariant($"the fan-out had been {fanOut}"),
                node, options with { FanOut = fanOut });
        }

        var half = WholeMilliseconds(options.Interval / 2);
        yield return Spread(
            $"the interval had been {CommandText.Span(half)}", node, options with { Interval = half });
    }

    private static RunChange Spread(string text, GossipNodeOptions node, DisseminationOptions options) =>
        new($"if {text}") { Node = node with { Dissemination = options } };

    private static Change<T> Number<T>(RunSetting<T> setting, T now, decimal number)
    {
        var whole = decimal.Floor(number);
        var text = setting.Unit == SettingUnit.Milliseconds
            ? CommandText.Span(TimeSpan.FromMilliseconds((double)whole)) : CausePhrases.Number((long)whole);
        return new($"\"{setting.Label}\"", text, setting.WithNumber!(now, whole)); // Only numbers have a later value.
    }

    private static TimeSpan WholeMilliseconds(TimeSpan span) =>
        TimeSpan.FromMilliseconds(Math.Floor(span.TotalMilliseconds));

    private sealed record Change<T>(string Name, string Value, T Options);
}
