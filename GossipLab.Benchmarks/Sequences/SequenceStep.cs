using System.Text.Json.Serialization;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>What is done to a cluster.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FaultAction>))]
internal enum FaultAction
{
    Kill,
    Freeze,
    ShutDown,
    Remove,
    Resume,
    Start,
    Divide,
    DropOutgoing,
    DropIncoming,
    Heal,
    End,
    CutLink,
}

/// <summary>One step of a recorded sequence.</summary>
/// <param name="Kind">What was done.</param>
/// <param name="Members">The member, one side of a network fault, or the ends of a link, counted from 0.</param>
internal sealed record SequenceStep(FaultAction Kind, IReadOnlyList<int> Members)
{
    /// <summary>When it was done, in UTC since the start of year 1.</summary>
    public TimeSpan At { get; init; }

    /// <summary>For each member, the number of lines that it had written before.</summary>
    public IReadOnlyList<int> Lines { get; init; } = [];

    /// <summary>Whether it begins a fault of the network.</summary>
    [JsonIgnore]
    public bool IsCut =>
        Kind is FaultAction.Divide or FaultAction.DropOutgoing or FaultAction.DropIncoming or FaultAction.CutLink;

    /// <summary>Whether it ends a process.</summary>
    [JsonIgnore]
    public bool IsExit => Kind is FaultAction.Kill or FaultAction.ShutDown or FaultAction.Remove;

    public static string NameOf(int member) => $"n{member + 1}";

    public override string ToString() =>
        $"{At:mm\\:ss} {Kind} {string.Join(',', Members.Select(NameOf))}".TrimEnd();
}
