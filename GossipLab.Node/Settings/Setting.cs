namespace GossipLab.Node.Settings;

/// <summary>A setting of the node program: its name, allowed values, description and effect.</summary>
/// <param name="Name">Name of the command-line flag, without dashes.</param>
/// <param name="Range">Description of the allowed values.</param>
/// <param name="Meaning">Description of the purpose, with the default.</param>
/// <param name="Apply">Returns the settings with a new value; null if the value is invalid.</param>
public sealed record Setting(
    string Name, string Range, string Meaning, Func<NodeSettings, string, NodeSettings?> Apply)
{
    /// <summary>Alternative environment variable that the article's program uses.</summary>
    public string? ArticleVariable { get; init; }

    /// <summary>Whether the flag without a value means "on".</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Clears a list before a later source sets it again; null if the setting is not a list.</summary>
    public Func<NodeSettings, NodeSettings>? Clear { get; init; }

    /// <summary>Name of the command-line flag, with dashes.</summary>
    public string Flag => $"--{Name}";

    /// <summary>Name of the environment variable.</summary>
    public string Variable => $"GOSSIPLAB_{Name.ToUpperInvariant().Replace('-', '_')}";
}
