using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>Finds controls that are too small for a finger.</summary>
internal static class TouchTargets
{
    // Not measured: terms within a sentence, the nodes of the stage, and the points of a curve, which is one stroke.
    // The target of a radio button is its label, and that of a text field its frame.
    private const string Script = """
        root => [...root.querySelectorAll("a, button, input, summary")]
          .filter(control => control.checkVisibility({ visibilityProperty: true }))
          .filter(control => !control.closest(".term, .spoken, [data-node], [data-testid=lesson-curve]"))
          .map(control => [control, (control.closest("label, .mud-input") ?? control).getBoundingClientRect()])
          .filter(([, box]) => Math.round(Math.min(box.width, box.height)) < 44)
          .map(([control, box]) => `"${control.ariaLabel ?? control.textContent.trim()}" has `
            + `${Math.round(box.width)} x ${Math.round(box.height)} px`)
        """;

    /// <summary>Returns the controls in a part of the page that are narrower or lower than 44 px.</summary>
    public static Task<string[]> FindSmallAsync(ILocator part) => part.EvaluateAsync<string[]>(Script);
}
