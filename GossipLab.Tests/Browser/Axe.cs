using System.Text.Json;

namespace GossipLab.Tests.Browser;

/// <summary>Checks pages for accessibility violations with axe-core, whose copy is in Assets.</summary>
internal static class Axe
{
    private const string RunAndCondense = """
        async () => (await axe.run(document, { resultTypes: ["violations"] })).violations
          .filter(violation => ["serious", "critical"].includes(violation.impact))
          .flatMap(({ impact, id, help, nodes }) => nodes.map(node =>
            `${impact} ${id}: ${help} at ${node.target.join(" ")}: ${node.failureSummary}`))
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
