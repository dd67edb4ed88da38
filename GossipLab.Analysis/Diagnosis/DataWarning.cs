namespace GossipLab.Analysis.Diagnosis;

/// <summary>A warning that data is lost, or may be.</summary>
/// <param name="At">Time of the last line that it is about.</param>
/// <param name="Text">The warning as sentences.</param>
internal sealed record DataWarning(TimeSpan At, string Text)
{
    /// <summary>Creates a warning about at least one line.</summary>
    public DataWarning(List<LogEvent> lines, string text)
        : this(lines.Max(line => line.At), text) => Times = lines.ConvertAll(line => line.At);

    /// <summary>The times of all lines that it is about.</summary>
    public IReadOnlyList<TimeSpan> Times { get; init; } = [At];

    /// <summary>How much it can be about. Default: some writes.</summary>
    public LossExtent Extent { get; init; }

    /// <summary>Whether each node that lost its keys has loaded some since, which can be restored ones.</summary>
    public bool IsReloaded { get; init; }

    /// <summary>Whether the text says how to save keys that a node may still have.</summary>
    public bool HasRescue { get; init; }

    /// <summary>Whether it also stands for a takeover or a copy at about its time. Default: true.</summary>
    public bool ExplainsTakeovers { get; init; } = true;
}

/// <summary>How much data a warning can be about, from least to most.</summary>
internal enum LossExtent
{
    /// <summary>The writes of some time.</summary>
    Writes,

    /// <summary>All keys of a shard or of the cluster, unless a node or a file has kept them.</summary>
    PerhapsAll,

    /// <summary>A shard has no keys left, and no replica or file seems to have kept them.</summary>
    Shard,
}
