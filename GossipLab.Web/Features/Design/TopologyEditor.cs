using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// The scenario that a visitor draws, the selected items, and all earlier versions. The canvas and the tables show this
/// state and change it.
/// </summary>
public sealed class TopologyEditor
{
    private const int MaxVersions = 200;

    private readonly List<Scenario> _versions = [];
    private readonly Dictionary<object, TopologyProblem> _invalidFields = [];
    private TopologyChange? _copied;
    private int _current;
    private IReadOnlyList<TopologyProblem> _problems = [];
    private Scenario? _checked;

    /// <summary>Starts with a scenario.</summary>
    public TopologyEditor(Scenario scenario) => _versions.Add(Prepare(scenario));

    /// <summary>Raised when the scenario or the selection has changed.</summary>
    public event EventHandler? Changed;

    /// <summary>The current version.</summary>
    public Scenario Scenario => _versions[_current];

    /// <summary>The current version with all positions, so that the lab shows it as the canvas does.</summary>
    public Scenario ScenarioWithLayout =>
        Scenario with { Layout = new TopologyDraft(Scenario).ToScenario().Layout };

    /// <summary>The selected zones, nodes and links.</summary>
    public IReadOnlyCollection<TopologyItem> Selected { get; private set; } = [];

    /// <summary>The zone of the first selected zone or node; the last zone if there is none.</summary>
    public int SelectedZone => Selected.Where(item => !item.IsLink).Select(item => item.Kind == TopologyItemKind.Zone
        ? item.Index : Scenario.Network.ZoneOf(item.Index, Scenario.Nodes)).FirstOrDefault(Scenario.Network.Zones - 1);

    /// <summary>The selected nodes, and those of selected zones, in ascending order.</summary>
    public IReadOnlyList<NodeId> SelectedNodes =>
    [
        .. Selected.Where(item => !item.IsLink).SelectMany(item => item.Kind == TopologyItemKind.Zone
            ? Scenario.NodesOf(item.Index) : [new NodeId(item.Index)]).Distinct().Order(),
    ];

    /// <summary>Whether the visitor is drawing the line of a partition.</summary>
    public bool IsPartitioning
    {
        get;
        set
        {
            field = value;
            Changed?.Invoke(this, EventArgs.Empty);
        }
    }

    /// <summary>Whether there is an earlier version.</summary>
    public bool CanUndo => _current > 0;

    /// <summary>Whether a change was undone and can be repeated.</summary>
    public bool CanRedo => _current < _versions.Count - 1;

    /// <summary>What prevents a run; computed once for each version.</summary>
    public IReadOnlyList<TopologyProblem> Problems
    {
        get
        {
            if (!ReferenceEquals(_checked, Scenario))
            {
                _checked = Scenario;
                _problems = [.. _invalidFields.Values, .. TopologyProblem.Of(Scenario)];
            }

            return _problems;
        }
    }

    /// <summary>Returns what is wrong with an item, or null.</summary>
    public string? FindProblem(TopologyItem item) =>
        Problems.FirstOrDefault(problem => problem.Items.Contains(item))?.Text;

    /// <summary>Reports input that a field shows and the scenario does not contain. It prevents a run.</summary>
    /// <param name="field">The component with the input.</param>
    /// <param name="problem">What is wrong; null if the input was corrected or is no longer shown.</param>
    public void Report(object field, TopologyProblem? problem)
    {
        if (problem is not null)
        {
            _invalidFields[field] = problem;
        }
        else if (!_invalidFields.Remove(field))
        {
            return;
        }

        _checked = null;
        Changed?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>Renames a zone or node. An invalid name is refused, because its file could not be read again.</summary>
    /// <returns>Null, or what is wrong with the name.</returns>
    public string? Rename(TopologyItem item, string name)
    {
        var renamed = item.Kind switch
        {
            _ when !Exists(item) => Scenario,
            TopologyItemKind.Zone => Scenario.WithZoneName(item.Index, name.Trim()),
            _ => Scenario.WithNodeName(item.Index, name.Trim()),
        };
        if (ScenarioValidator.Validate(renamed).Except(ScenarioValidator.Validate(Scenario)).ToList() is [var error])
        {
            return UiSentence.Of(error.Problem);
        }

        Apply(renamed);
        return null;
    }

    /// <summary>Replaces the scenario by a new version.</summary>
    /// <param name="scenario">The new version; nothing happens if it is the current one.</param>
    /// <param name="selected">The items to select; null to keep the selection.</param>
    public void Apply(Scenario scenario, IReadOnlyCollection<TopologyItem>? selected = null)
    {
        if (!ReferenceEquals(scenario, Scenario))
        {
            _versions.RemoveRange(_current + 1, _versions.Count - _current - 1);
            _versions.Add(Prepare(scenario));
            if (_versions.Count > MaxVersions)
            {
                _versions.RemoveAt(0);
            }

            _current = _versions.Count - 1;
        }

        Show(selected ?? Selected);
    }

    /// <summary>Replaces the scenario by a new version and selects items of it.</summary>
    public void Apply(TopologyChange change) => Apply(change.Scenario, change.Selected);

    /// <summary>Selects items instead of the selected ones.</summary>
    public void Select(params IReadOnlyCollection<TopologyItem> items)
    {
        if (!Selected.ToHashSet().SetEquals(items))
        {
            Show(items);
        }
    }

    /// <summary>Returns to the version before the current one.</summary>
    public void Undo() => GoTo(_current - 1);

    /// <summary>Returns to the version after the current one.</summary>
    public void Redo() => GoTo(_current + 1);

    /// <summary>Adds a zone with four nodes and selects it.</summary>
    public void AddZone() => Apply(Scenario.AddZone(TopologyEdits.NodesOfNewZone));

    /// <summary>Adds a node to the selected zone and selects it.</summary>
    public void AddNode() => Apply(Scenario.AddNodes(SelectedZone, 1));

    /// <summary>Deletes the selected items.</summary>
    public void DeleteSelected() => Apply(Scenario.Without(Selected), []);

    /// <summary>Adds copies of the selected zones and nodes.</summary>
    public void DuplicateSelected() => Apply(Scenario.Paste(new(Scenario, Selected)));

    /// <summary>Remembers the selected zones and nodes for <see cref="Paste"/>.</summary>
    public void Copy() => _copied = new(Scenario, Selected);

    /// <summary>Adds copies of the remembered zones and nodes.</summary>
    public void Paste() => Apply(Scenario.Paste(_copied ?? new(Scenario, [])));

    // A file can have more zones than nodes, and the editor has no empty zones.
    private static Scenario Prepare(Scenario scenario) => scenario.Nodes < scenario.Network.Zones
        ? new TopologyDraft(scenario).ToScenario() : scenario;

    private void GoTo(int version)
    {
        if (version >= 0 && version < _versions.Count)
        {
            _current = version;
            Show(Selected);
        }
    }

    private void Show(IReadOnlyCollection<TopologyItem> selected)
    {
        Selected = [.. selected.Where(Exists)];
        Changed?.Invoke(this, EventArgs.Empty);
    }

    private bool Exists(TopologyItem item) => item.Kind switch
    {
        TopologyItemKind.Zone => item.Index < Scenario.Network.Zones,
        TopologyItemKind.Node => item.Index < Scenario.Nodes,
        TopologyItemKind.Contact => Contacts.Of(Scenario)[item.Index].Contains(new NodeId(item.To)),
        TopologyItemKind.Edge => OverlayEdges.Of(Scenario).Contains(new OverlayEdge(item.Index, item.To)),
        _ => TopologyLinks.Of(Scenario).Any(link => link.Item == item),
    };
}

/// <summary>An error that prevents a run, with the items to change.</summary>
/// <param name="Text">What is wrong, as a sentence.</param>
/// <param name="Items">The zones, nodes and links that the error is about.</param>
public sealed partial record TopologyProblem(string Text, IReadOnlyCollection<TopologyItem> Items)
{
    /// <summary>The words at the items on the canvas.</summary>
    public string Mark { get; init; } = DesignText.InvalidMark;

    /// <summary>Returns the errors of a scenario; none if it can run.</summary>
    public static IReadOnlyList<TopologyProblem> Of(Scenario scenario) =>
        [.. ScenarioValidator.Validate(scenario).Select(error => Of(scenario, error))];

    private static TopologyProblem Of(Scenario scenario, ScenarioError error)
    {
        var text = UiSentence.Of(error.Problem);
        TopologyItem[] items = [.. LinkAt(scenario, error.Path), .. NodesIn(scenario, error.Problem)];
        return error.Path switch
        {
            "$.contacts" => new($"{text} {DesignText.ContactAdvice}", items) { Mark = DesignText.ContactMark },
            "$.overlay.edges" => new($"{text} {DesignText.PathAdvice}", items) { Mark = DesignText.PathMark },
            _ => new(text, items),
        };
    }

    // The core names nodes in its messages, for example "n5 and n6 have no contact".
    private static IEnumerable<TopologyItem> NodesIn(Scenario scenario, string problem) =>
        from match in NodeName().Matches(problem)
        let node = int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
        where node < scenario.Nodes
        select TopologyItem.Node(node);

    private static IEnumerable<TopologyItem> LinkAt(Scenario scenario, string path) =>
        LinkPath().Match(path) is { Success: true } match
            && int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) is var index
            && index < scenario.Network.Links.Count && scenario.Network.Links[index] is var link
                ? [new TopologyItem(TopologyItemKind.NodeLink, link.From.Index, link.To.Index)] : [];

    [GeneratedRegex(@"\bn(\d{1,6})\b", RegexOptions.NonBacktracking)]
    private static partial Regex NodeName();

    [GeneratedRegex(@"^\$\.network\.links\[(\d{1,6})\]", RegexOptions.NonBacktracking)]
    private static partial Regex LinkPath();
}
