using System.Text.Json;

namespace GossipLab.Tests.Browser;

/// <summary>Checks pages for accessibility violations with axe-core, whose copy is in Assets.</summary>
internal static class Axe
{
    // In the middle of a transition a button has colors that nobody has to read, so all transitions end at once.
    // Rules of lower impact would take a quarter of the time. The public list of rules does not have the impact.
    private const string RunAndCondense = """
        async () => {
          const lowImpact = axe._audit.rules.filter(rule => ["minor", "moderate"].includes(rule.impact));
          const rules = Object.fromEntries(lowImpact.map(rule => [rule.id, { enabled: false }]));
          const withoutTransitions = new CSSStyleSheet();
          withoutTransitions.replaceSync("*, ::before, ::after { transition: none !important; }");
          document.adoptedStyleSheets.push(withoutTransitions);
          for (const animation of document.getAnimations()) {
            if (Number.isFinite(animation.effect.getComputedTiming().endTime)) animation.finish();
          }
          const { violations } = await axe.run(document, { rules, resultTypes: ["violations"] });
          document.adoptedStyleSheets.pop();
          return violations.flatMap(({ impact, id, help, nodes }) => nodes.map(node =>
            `${impact} ${id}: ${help} at ${node.target.join(" ")}: ${node.failureSummary}`));
        }
        """;

    private static readonly string AxeCore = Path.Combine(AppContext.BaseDirectory, "Assets", "axe-core", "axe.min.js");

    /// <summary>Returns the serious and critical violations on the current page, each as a sentence.</summary>
    public static async Task<IReadOnlyList<string>> FindBarriersAsync(Visit visit)
    {
        if (!await visit.Page.EvaluateAsync<bool>("() => 'axe' in window"))
        {
            await visit.Page.EvaluateAsync(await File.ReadAllTextAsync(AxeCore));
        }

        var found = await visit.Page.EvaluateAsync<JsonElement>(RunAndCondense);
        return [.. found.EnumerateArray().Select(one => one.GetString() ?? "")];
    }
}
