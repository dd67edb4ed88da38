namespace GossipLab.Tests.Browser;

/// <summary>
/// Finds texts that are cut or overlap, on the page and on the stage, a stage without room or legend, and small targets
/// on a phone.
/// </summary>
internal static class TextLayout
{
    // A text in a part that scrolls vertically is not cut; only its visible part can overlap another one.
    private const string Script = """
        async (resultSelector) => {
          const root = document.querySelector(".story-frame");
          for (let frame = 0; frame < 2 || root.querySelector(".frame:not([data-shown])"); frame++) {
            await new Promise(requestAnimationFrame);
          }
          const [problems, boxes, margin] = [[], [], 2];
          const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
          while (walker.nextNode()) {
            const node = walker.currentNode;
            const [element, text] = [node.parentElement, node.data.trim().slice(0, 40)];
            if (!text || element.closest(".spoken, [data-node], .poster")
              || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
            const range = document.createRange();
            range.selectNodeContents(node);
            for (const line of range.getClientRects()) {
              const inset = line.height * 0.2; // Letters do not fill their line.
              const { left, right, top, bottom } = line;
              const box = { text, left, right, top: top + inset, bottom: bottom - inset };
              if (isInside(box, element)) boxes.push(box);
            }
          }

          function isInside(box, element) {
            for (let part = element; part; part = part.parentElement) {
              const style = getComputedStyle(part);
              if (style.overflow === "visible" && part !== root && !part.matches(".stage")) continue;
              const edge = part.getBoundingClientRect();
              const isCutDown = box.top < edge.top - margin || box.bottom > edge.bottom + margin;
              if (box.left < edge.left - margin || box.right > edge.right + margin
                || (isCutDown && !part.matches(".beat"))) problems.push(`"${box.text}" is cut`);
              if (isCutDown) return false;
            }
            return true;
          }

          const stage = root.querySelector("[data-testid=stage]");
          boxes.push(...(stage?.textBoxes() ?? []).filter(box => isInside(box, stage)));
          boxes.forEach((one, index) => boxes.slice(0, index).forEach(other => {
            if (Math.min(one.right, other.right) - Math.max(one.left, other.left) > margin
              && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > margin) {
              problems.push(`"${one.text}" overlaps "${other.text}"`);
            }
          }));

          for (const result of document.querySelectorAll(resultSelector)) {
            const box = result.getBoundingClientRect();
            const edge = (result.closest(".beat") ?? root).getBoundingClientRect();
            if (box.top < edge.top - margin || box.bottom > Math.min(edge.bottom, innerHeight) + margin) {
              problems.push(`${result.dataset.testid} is out of view`);
            }
          }
          if (stage && stage.clientHeight < 170) {
            const parts = [...root.querySelectorAll("[data-testid=caption], [data-testid=legend]")]
              .map(part => `${part.clientHeight} px for "${part.textContent.trim()}"`);
            problems.push(`the stage is only ${stage.clientHeight} px high, beside ${parts.join(" and ")}`);
          }
          if (stage && !root.querySelector("[data-testid=legend]").checkVisibility()) problems.push("no legend");
          if (document.documentElement.scrollHeight > innerHeight + margin) problems.push("the page scrolls");
          return [...new Set(problems)];
        }
        """;

    /// <summary>A laptop, a small tablet and a phone.</summary>
    public static readonly (int Width, int Height)[] Sizes = [(1440, 900), (1024, 768), (390, 844)];

    /// <summary>Returns the problems of a story or lesson at three sizes, each as a sentence.</summary>
    /// <param name="visit">The visit, which has the last size afterwards.</param>
    /// <param name="inView">The test ids of what must be seen without scrolling, if it exists.</param>
    public static async Task<IReadOnlyList<string>> FindProblemsAsync(Visit visit, params string[] inView)
    {
        var selector = string.Join(", ", inView.Select(id => $"[data-testid={id}]"));
        var problems = new List<string>();
        foreach (var (width, height) in Sizes.OrderBy(size => size.Width != visit.Page.ViewportSize?.Width))
        {
            await visit.Page.SetViewportSizeAsync(width, height);
            var found = await visit.Page.EvaluateAsync<string[]>(Script, selector);
            if (width == VisitOptions.Phone.Width)
            {
                found = [.. found, .. await TouchTargets.FindSmallAsync(visit.Page.Locator(".story-frame"))];
            }

            problems.AddRange(found.Select(problem => $"{new Uri(visit.Page.Url).AbsolutePath} at {width}: {problem}"));
        }

        return problems;
    }
}
