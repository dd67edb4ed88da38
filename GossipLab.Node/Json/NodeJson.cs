using System.Text.Json.Serialization;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;

namespace GossipLab.Node.Json;

/// <summary>Error response in the format of RFC 9457.</summary>
/// <param name="Type">Type of the error; always about:blank, because the status code identifies it.</param>
/// <param name="Title">Reason phrase of the HTTP status.</param>
/// <param name="Status">HTTP status code.</param>
/// <param name="Detail">Description of the error and how to correct it.</param>
/// <param name="Reasons">The individual reasons if there can be several; otherwise omitted.</param>
public sealed record ProblemResponse(
    string Type, string Title, int Status, string Detail,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Reasons = null);

/// <summary>Request body for setting the value.</summary>
/// <param name="Value">The new value.</param>
public sealed record SetRequest(long Value);

/// <summary>Status of a node.</summary>
/// <param name="Name">Name of the node.</param>
/// <param name="Address">Address at which other nodes reach it.</param>
/// <param name="Version">Version of the program.</param>
/// <param name="StartedAt">Time at which the node was started.</param>
/// <param name="IsJoining">Whether the node waits for a contact to accept it.</param>
/// <param name="IsLeaving">Whether the node is leaving the cluster.</param>
/// <param name="Incarnation">Current incarnation of the node.</param>
/// <param name="Health">Local health score (Lifeguard); 0 is healthy.</param>
/// <param name="Alive">Number of members believed alive, including the node itself.</param>
/// <param name="Suspect">Number of suspected members.</param>
/// <param name="Dead">Number of members believed dead.</param>
/// <param name="Left">Number of members that left.</param>
/// <param name="KeepsData">Whether the state is stored on disk and survives a crash.</param>
/// <param name="StoreError">Error that currently prevents writing the state to disk; null if there is none.</param>
/// <param name="StoreDamage">Damage to the stored state that was found at startup; null if there was none.</param>
public sealed record StatusResponse(
    string Name, string Address, string Version, DateTimeOffset StartedAt, bool IsJoining, bool IsLeaving,
    uint? Incarnation, int? Health, int Alive, int Suspect, int Dead, int Left, bool KeepsData,
    string? StoreError, string? StoreDamage);

/// <summary>Settings that a node was started with, without its secret.</summary>
public sealed record ConfigResponse(
    string Name, string Bind, int Port, string Advertise, IReadOnlyList<string> Join, string Preset, long Value,
    string Interval, int FanOut, string TieBreak, string Membership, string? Data, bool HasSecret, string Api,
    bool AllowsFaults, IReadOnlyList<string>? AllowedHosts, bool AcceptsVersion1, IReadOnlyList<string>? Voters = null);

/// <summary>JSON serialization settings for nodes and for programs that read their responses.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, PropertyNameCaseInsensitive = true,
    Converters = [typeof(EnumNames<MemberState>), typeof(EnumNames<NodeEventKind>), typeof(EnumNames<Rule>)])]
[JsonSerializable(typeof(ProblemResponse))]
[JsonSerializable(typeof(SetRequest))]
[JsonSerializable(typeof(StatusResponse))]
[JsonSerializable(typeof(ConfigResponse))]
[JsonSerializable(typeof(FaultSettings))]
[JsonSerializable(typeof(HostReport))]
[JsonSerializable(typeof(HostEvent))]
[JsonSerializable(typeof(NamedValue))]
[JsonSerializable(typeof(IReadOnlyList<NamedMember>))]
[JsonSerializable(typeof(MemberState))]
public sealed partial class NodeJson : JsonSerializerContext;
