using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Design;

/// <summary>A keyboard shortcut of the topology editor.</summary>
/// <param name="Chord">The name of the key, for example <c>Ctrl+z</c>.</param>
/// <param name="Action">What the key does.</param>
internal sealed record EditorKey(string Chord, Action<TopologyEditor> Action)
{
    private const int Step = 10;

    /// <summary>All shortcuts.</summary>
    public static IReadOnlyList<EditorKey> All { get; } =
    [
        new("Ctrl+z", editor => editor.Undo()),
        new("Ctrl+Shift+z", editor => editor.Redo()),
        new("Ctrl+y", editor => editor.Redo()),
        new("Delete", editor => editor.DeleteSelected()),
        new("Backspace", editor => editor.DeleteSelected()),
        new("Ctrl+d", editor => editor.DuplicateSelected()),
        new("Ctrl+c", editor => editor.Copy()),
        new("Ctrl+v", editor => editor.Paste()),
        new("Ctrl+a", editor => editor.Select([.. Enumerable.Range(0, editor.Scenario.Network.Zones)
            .Select(TopologyItem.Zone)])),
        new("Escape", Cancel),
        new("ArrowLeft", editor => Nudge(editor, -Step, 0)),
        new("ArrowRight", editor => Nudge(editor, Step, 0)),
        new("ArrowUp", editor => Nudge(editor, 0, -Step)),
        new("ArrowDown", editor => Nudge(editor, 0, Step)),
    ];

    /// <summary>Returns the shortcut of a key, or null.</summary>
    public static EditorKey? Find(string chord) => All.FirstOrDefault(key => key.Chord == chord);

    private static void Cancel(TopologyEditor editor)
    {
        editor.IsPartitioning = false;
        editor.Select([]);
    }

    private static void Nudge(TopologyEditor editor, int right, int down)
    {
        if (editor.Selected.Any(item => !item.IsLink))
        {
            editor.Apply(editor.Scenario.Nudge(editor.Selected, right, down));
        }
    }
}
