namespace GossipLab.Core.Nodes;

/// <summary>
/// What the nodes spread over their membership: the one value, or the items of a protocol that the simulator adds.
/// Each kind is one object.
/// </summary>
public class PayloadKind
{
    /// <summary>Creates a kind.</summary>
    /// <param name="name">The name in files and links: lowercase words with dashes.</param>
    /// <param name="label">The name in forms.</param>
    protected PayloadKind(string name, string label)
    {
        Name = name;
        Label = label;
    }

    /// <summary>The one value of <see cref="GossipNode"/>. Real nodes spread only this.</summary>
    public static PayloadKind OneValue { get; } = new("value", "one value");

    /// <summary>The name in scenario files, links and sweeps.</summary>
    public string Name { get; }

    /// <summary>The name in forms.</summary>
    public string Label { get; }

    /// <summary>Returns the name in files.</summary>
    public override string ToString() => Name;
}
