using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>Clicks all controls of a page that has the script click-probe.mjs, and counts what arrives.</summary>
internal sealed class ClickProbe(IPage page)
{
    // A page has many links, and they all work in the same way.
    private const string Pressable = "button, summary, [role=button], [role=tab], [type=checkbox], .brand";

    private const string Placeholders = "p.waiting, .waiting.overlay, :is(main, .design, .compare) > .empty";

    // The script adds this to the name of a control that is meant to be pressed repeatedly.
    private const string Repeats = " (repeats)";

    public int EarlyClicks { get; private set; }

    public int DoubleClicks { get; private set; }

    /// <summary>Clicks each control that looks usable, and then lets the page become interactive.</summary>
    public async Task<IEnumerable<string>> FindLostClicksAsync()
    {
        var clicked = new List<string>();
        foreach (var (index, name) in (await ListAsync(":not(a)")).Index())
        {
            if (await PointOfAsync(index) is [var x, var y])
            {
                await page.Mouse.ClickAsync(x, y);
                clicked.Add(name);
            }
        }

        EarlyClicks += clicked.Count;
        await page.EvaluateAsync("() => clickProbe.release()");
        await page.Locator("main:is([data-interactive], [data-static])").WaitForAsync();
        await Assertions.Expect(page.Locator(Placeholders).Filter(new() { Visible = true })).ToHaveCountAsync(0);
        var arrived = await TakeAsync();
        return arrived.SequenceEqual(clicked) ? []
            : [$"clicked early: {string.Join(", ", clicked)}; arrived: {string.Join(", ", arrived)}"];
    }

    /// <summary>Double-clicks each control of the interactive page.</summary>
    public async Task<IEnumerable<string>> FindDoubledClicksAsync()
    {
        var errors = new List<string>();
        foreach (var (index, name) in (await ListAsync(Pressable)).Index())
        {
            if (await PointOfAsync(index) is not [var x, var y])
            {
                continue;
            }

            // A page that is still growing can move the control away, so a click may hit another one or none.
            await page.Mouse.DblClickAsync(x, y);
            var arrived = await TakeAsync();
            if (arrived.Contains(name))
            {
                DoubleClicks++;
            }

            if (arrived.Length > 1 && !arrived[1].EndsWith(Repeats, StringComparison.Ordinal))
            {
                errors.Add($"a double click counts twice: {string.Join(", ", arrived)}");
            }
        }

        return errors;
    }

    private Task<string[]> ListAsync(string selector) =>
        page.EvaluateAsync<string[]>("selector => clickProbe.list(selector)", selector);

    private Task<float[]?> PointOfAsync(int index) =>
        page.EvaluateAsync<float[]?>("index => clickProbe.pointOf(index)", index);

    private Task<string[]> TakeAsync() => page.EvaluateAsync<string[]>("() => clickProbe.take()");
}
