using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Teaching.Lessons;

/// <content>Reads claims. Each one covers sentences of its step or of the takeaway.</content>
internal sealed partial class LessonReader
{
    private List<LessonClaim> ReadClaims(YamlPart step, Scenario scenario)
    {
        var claims = ReadClaims(step, within: null, [.. TextsOf(step), _takeaway], scenario);
        foreach (var item in step["try"]?.List ?? [])
        {
            claims.AddRange(ReadClaims(item, item["change"], [item["explain"]?.Text ?? ""], scenario));
        }

        return claims;
    }

    private List<LessonClaim> ReadClaims(
        YamlPart part, YamlPart? within, IReadOnlyList<string> texts, Scenario scenario)
    {
        var claims = new List<LessonClaim>();
        foreach (var item in part["claims"] is null ? [] : ReadList(part, "claims"))
        {
            if (!HasOnlyKeys(item, "says", "when", "change", "at", "until", "percent"))
            {
                continue;
            }

            var says = ReadText(item, "says");
            var sentences = texts.Select(text => ClaimedText.Find(text, says)).FirstOrDefault(text => text is not null);
            if (sentences is null)
            {
                AddError(item, $"no text here contains \"{says}\"");
            }

            if (item["at"] is { Text: not "start" } moment)
            {
                AddError(moment, "at must be start, or omitted");
            }

            _ = Phrase.Parse(sentences ?? "", out var phrase);
            claims.Add(new LessonClaim(phrase, ReadCondition(item))
            {
                Line = item.Line,
                Change = ReadClaimChange(item, within, scenario),
                Until = item["until"] is null ? null : ReadExpression(item, "until", ExpressionType.Truth),
                IsAboutStart = item["at"] is not null,
                Share = item["percent"] is null ? 1 : ReadInteger(item, "percent", 1, 100) / 100,
            });
        }

        return claims;
    }

    // Expressions in braces are replaced by literals, because the step's own run answers them later.
    private Phrase ReadCondition(YamlPart item)
    {
        var condition = ReadPhrase(item, "when");
        var answered = condition.Fill(asks => LessonClaim.Literal(asks.Type, 1));
        if (Expression.Parse(answered, ExpressionType.Truth, out _) is { } error)
        {
            AddError(item["when"] ?? item, $"when, {error}");
        }

        return condition;
    }

    private ScenarioChange? ReadClaimChange(YamlPart item, YamlPart? within, Scenario scenario)
    {
        var part = item["change"] ?? within;
        if (within is not null && item["change"] is { } own)
        {
            part = ScenarioPatch.Merge(within, own);
        }

        if (part is null)
        {
            return null;
        }

        var change = new ScenarioChange(part);
        _ = change.TryApplyTo(scenario, out _, out var errors);
        AddErrors(errors, part, part);
        return change;
    }

    // The texts of a step that learners read and that claims can cover.
    private static List<string> TextsOf(YamlPart step) =>
    [
        step["explain"]?.Text ?? "",
        step["text"]?.Text ?? "",
        step["ask"]?["text"]?.Text ?? "",
        .. (step["ask"]?["models"]?.List ?? []).Select(model => model["text"]?.Text ?? ""),
    ];
}
