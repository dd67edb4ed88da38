using System.Numerics;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>What a message brings its receiver. The numbers are the colors of messages in a frame.</summary>
public enum ItemEffect : byte
{
    /// <summary>Nothing that makes it more up to date.</summary>
    None,

    /// <summary>A newest version that it lacks.</summary>
    Newest,

    /// <summary>The value of a deleted key, of which it has no tombstone.</summary>
    Deleted,
}

/// <summary>The content of a payload's message, as the stage shows it.</summary>
/// <param name="Body">The content.</param>
/// <param name="Bytes">The size with the header.</param>
/// <param name="Key">The key that is the subject of the stage; null for all keys.</param>
public sealed record ItemCargo(ItemMessage Body, int Bytes, int? Key)
{
    private const int MaxNames = 6;

    /// <summary>The logarithm of the size to the base 2, with which the thickness of the message grows.</summary>
    public byte Weight => (byte)BitOperations.Log2((uint)Bytes);

    /// <summary>The label, for example <c>e, f, o, p</c>, <c>root hash: 25 B</c> or <c>f = 7</c>.</summary>
    public string Label => this switch
    {
        { Key: { } key } => LabelOf(key),
        { Body.Label: { } label } => $"{label}: {Quantity.Of(Bytes)} B",
        _ => ShortTextOf(Body),
    };

    /// <summary>Returns the content of a message in a few words, without its size.</summary>
    public static string ShortTextOf(ItemMessage body) => body switch
    {
        { Label: { } label } => label,
        { Versions.Count: 0 } => body.Text,
        _ => ItemNames.ListOf(body.Versions.Select(one => one.Item), MaxNames),
    };

    /// <summary>Returns what a message would bring its receiver now.</summary>
    /// <param name="census">What the nodes hold.</param>
    /// <param name="flight">The sender and the receiver.</param>
    /// <param name="body">The content.</param>
    /// <param name="key">The only key that counts; null for all.</param>
    public static ItemEffect EffectOf(ItemCensus census, in Flight flight, ItemMessage body, int? key)
    {
        var effect = ItemEffect.None;
        if (census.CountStale(flight.From) == 0 && census.CountStale(flight.To) == 0)
        {
            return effect; // An idle round must cost nothing per key.
        }

        foreach (var version in body.Versions.Where(one => one.Item == (key ?? one.Item)))
        {
            var held = census.Of(flight.To, version.Item);
            if (held is { Status: ItemStatus.Absent } && !version.IsTombstone)
            {
                return ItemEffect.Deleted;
            }

            if (!held.IsUpToDate && !held.Versions.Contains(version) && census.NewestOf(version.Item).Contains(version))
            {
                effect = ItemEffect.Newest;
            }
        }

        return effect;
    }

    private string LabelOf(int key)
    {
        var carried = new ItemHolding(ItemStatus.Current, [.. Body.Versions.Where(version => version.Item == key)]);
        return carried.IsTombstone ? $"tombstone of {ItemNames.Of(key)}" : $"{ItemNames.Of(key)} = {carried.Text}";
    }
}
