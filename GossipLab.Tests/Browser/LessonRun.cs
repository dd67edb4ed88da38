using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>
/// The run of a lesson or a story, which ends by itself while a slow browser is still looking for its buttons.
/// </summary>
internal static class LessonRun
{
    /// <summary>Skips to the end of the run, if it has not ended yet.</summary>
    public static async Task SkipAsync(this Visit visit)
    {
        await visit.Find("lesson-skip").Or(visit.Find("lesson-outcome")).First.WaitForAsync();
        await visit.Page.EvaluateAsync("() => document.querySelector('[data-testid=lesson-skip]')?.click()");
    }

    /// <summary>Skips to the end of a simulated step of a story that has been started.</summary>
    public static async Task SkipStoryStepAsync(this Visit visit)
    {
        await visit.Find("story-skip").Or(visit.Find("story-result")).First.WaitForAsync();
        await visit.Page.EvaluateAsync("() => document.querySelector('[data-testid=story-skip]')?.click()");
        await Expect(visit.Find("story")).ToHaveAttributeAsync("data-phase", "done");
    }

    /// <summary>Goes to a control with the Tab key, and presses a key there. The control must be near.</summary>
    public static async Task PressAsync(this Visit visit, string testId, string key = "Enter", string tab = "Tab")
    {
        await visit.Find(testId).WaitForAsync();
        for (var press = 0; press < 25; press++)
        {
            if (await visit.Page.EvaluateAsync<string?>("document.activeElement?.dataset.testid") == testId)
            {
                await visit.Page.Keyboard.PressAsync(key);
                return;
            }

            await visit.Page.Keyboard.PressAsync(tab);
        }

        Assert.Fail($"Tab does not lead to {testId}");
    }
}
