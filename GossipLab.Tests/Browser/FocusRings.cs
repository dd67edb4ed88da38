using System.Text.Json;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>
/// Finds elements that the Tab key reaches and that look the same with and without the focus. The browser forces the
/// focus style on many elements at once, so a page needs a few large screenshots instead of one per element.
/// </summary>
internal static class FocusRings
{
    private const int MaxStops = 300;

    // Records each element that gets the focus by the Tab key, until the first one gets it again. A page may still move
    // the focus to a heading, which the Tab key does not reach. The round then passes the end of the page, after which
    // the browser can focus the first element of the page twice.
    private const string Watch = """
        () => {
          const still = new CSSStyleSheet();
          still.replaceSync("*, ::before, ::after { transition: none !important; animation: none !important; }");
          document.adoptedStyleSheets = [still];
          window.stops = [];
          window.isRound = false;
          document.addEventListener("focusin", ({ target }) => {
            if (target.tabIndex < 0) return;
            if (target === stops[0] && stops.length > 1) isRound = true;
            else if (!isRound && !stops.includes(target)) stops.push(target);
          });
        }
        """;

    // Divides the elements into groups whose focus rings do not overlap. The stage draws the rings of its nodes itself.
    private const string Arrange = """
        () => {
          document.activeElement.blur();
          const isSeen = (element, { left, top, right, bottom }) => right > 0 && bottom > 0
            && left < innerWidth && top < innerHeight && element.checkVisibility({ visibilityProperty: true });
          const groups = window.groups = [];
          const hidden = [];
          for (const element of stops.filter(stop => !stop.closest("[data-keys=stage]"))) {
            const { left, top, right, bottom } = element.getBoundingClientRect();
            const name = `${element.tagName} ${element.dataset.testid ?? element.textContent.trim().slice(0, 30)}`;
            if (!isSeen(element, { left, top, right, bottom })) {
              hidden.push(`${name} is not on the screen`);
              continue;
            }
            const box = { name, left: left - 5, top: top - 5, right: right + 5, bottom: bottom + 5 };
            const isFree = group => group.every(other => other.right < box.left || other.left > box.right
              || other.bottom < box.top || other.top > box.bottom);
            const group = groups.find(isFree) ?? groups[groups.push([]) - 1];
            group.push(box);
            element.dataset.ring = groups.indexOf(group);
          }
          return { count: stops.length, hidden, groups: groups.length };
        }
        """;

    // A ring of two pixels changes 4 (width + height) pixels; half of them must differ clearly.
    private const string Compare = """
        async ({ before, after, group }) => {
          const read = async png => {
            const text = atob(png), bytes = new Uint8Array(text.length);
            for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
            const image = await createImageBitmap(new Blob([bytes]));
            const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
            context.drawImage(image, 0, 0);
            return context.getImageData(0, 0, image.width, image.height);
          };
          const [from, to] = [window.unfocused ??= await read(before), await read(after)];
          const [old, now] = [from.data, to.data];
          const differs = at => Math.abs(old[at] - now[at]) > 70;
          return groups[group].filter(({ left, top, right, bottom }) => {
            let changed = 0;
            for (let y = Math.max(0, Math.round(top)); y < Math.min(bottom, from.height); y++) {
              for (let x = Math.max(0, Math.round(left)); x < Math.min(right, from.width); x++) {
                const at = 4 * (y * from.width + x);
                if (differs(at) || differs(at + 1) || differs(at + 2)) changed++;
              }
            }
            return changed < 2 * (right - left + bottom - top - 20);
          }).map(box => `${box.name} shows no focus`);
        }
        """;

    /// <summary>Returns the problems with the focus on a page without animations, each as a sentence.</summary>
    public static async Task<IReadOnlyList<string>> FindMissingAsync(Visit visit)
    {
        var page = visit.Page;
        await page.EvaluateAsync(Watch);
        for (var stop = 0; stop < MaxStops && !await page.EvaluateAsync<bool>("() => isRound"); stop += 10)
        {
            await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => page.Keyboard.PressAsync("Tab")));
        }

        var found = (await page.EvaluateAsync<JsonElement>(Arrange))
            .Deserialize<Stops>(JsonSerializerOptions.Web)!; // Written by the script above.
        Assert.InRange(found.Count, 10, MaxStops);
        var missing = new List<string>(found.Hidden);
        await using var tools = await page.Context.NewCDPSessionAsync(page);
        var before = await ShootAsync(tools);
        await tools.SendAsync("DOM.enable");
        await tools.SendAsync("CSS.enable");
        var document = await AskAsync(tools, "DOM.getDocument", new() { ["depth"] = 0 });
        var root = document.GetProperty("root").GetProperty("nodeId").GetInt32();
        for (var group = 0; group < found.Groups; group++)
        {
            var (elements, fields) = ($"[data-ring='{group}']", $":has(> input[data-ring='{group}'])");
            await ForceAsync(tools, root, elements, "focus", "focus-visible");
            await ForceAsync(tools, root, fields, "focus-within");
            var after = await ShootAsync(tools);
            missing.AddRange(await page.EvaluateAsync<string[]>(Compare, new { before, after, group }));
            before = null; // The page keeps it.

            // The rings of this group would cover those of the next one.
            await ForceAsync(tools, root, elements);
            await ForceAsync(tools, root, fields);
        }

        return missing;
    }

    // Playwright's screenshots take most of their time for compression.
    private static async Task<string?> ShootAsync(ICDPSession tools) =>
        (await AskAsync(tools, "Page.captureScreenshot", new() { ["optimizeForSpeed"] = true }))
        .GetProperty("data").GetString();

    // Requesting the document again would reset the states that were forced before.
    private static async Task ForceAsync(ICDPSession tools, int root, string selector, params string[] states)
    {
        var found = await AskAsync(tools, "DOM.querySelectorAll", new() { ["nodeId"] = root, ["selector"] = selector });

        // All at once: the browser would draw the page between two requests.
        await Task.WhenAll(found.GetProperty("nodeIds").EnumerateArray().Select(node => AskAsync(
            tools, "CSS.forcePseudoState", new() { ["nodeId"] = node.GetInt32(), ["forcedPseudoClasses"] = states })));
    }

    private static async Task<JsonElement> AskAsync(ICDPSession tools, string what, Dictionary<string, object> with) =>
        await tools.SendAsync(what, with) ?? default;

    private sealed record Stops(int Count, string[] Hidden, int Groups);
}
