using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>
/// The ring decides which instances get requests, and is not simulated. These are the settings with which no change of
/// the gossip keeps an instance healthy there.
/// </summary>
internal static class DskitRing
{
    /// <summary>What each answer says about the ring.</summary>
    public const string Limits = "These are the false deaths of memberlist. An instance is unhealthy in the ring after "
        + "its heartbeat_timeout, which is not judged. The bandwidth is that of membership only. A ring that is "
        + "gossiped adds far more: about 13 kB/s per node with 12 members (computed from dskit's source). The ring and "
        + "zone_aware_routing are not simulated.";

    // The block "common" is the default of all rings in Loki. Some programs have the ring within a lifecycler.
    private static readonly string[] Owners = ["common", "ingester"];

    /// <summary>Adds an error for each ring whose heartbeats expire before the next one is sent.</summary>
    public static void CheckTimeouts(SettingReading reading)
    {
        foreach (var ring in reading.Root.Entries.SelectMany(RingsOf))
        {
            // The duration 0 turns either off.
            if (ring.Named("heartbeat_timeout").LastOrDefault() is { } timeout && DurationOf(timeout) is { } limit
                && limit > TimeSpan.Zero && limit <= DurationOf(ring.Named("heartbeat_period").LastOrDefault()))
            {
                reading.AddNote(timeout, ConfigurationNoteKind.Error, "must be longer than heartbeat_period: now "
                    + "healthy instances count as unhealthy in the ring, with any gossip settings. Raise it first");
            }
        }
    }

    /// <summary>Returns the entry that keeps the ring of the ingesters outside of the gossip; null for none.</summary>
    /// <param name="root">The block with the top-level keys of the program.</param>
    public static ConfigurationEntry? FindOtherStore(ConfigurationEntry root)
    {
        var store = Owners.SelectMany(root.Named).SelectMany(RingsOf).SelectMany(ring => ring.Named("kvstore"))
            .SelectMany(kvstore => kvstore.Named("store")).LastOrDefault();
        return store is { Value: "consul" or "etcd" or "inmemory" } ? store : null;
    }

    private static IEnumerable<ConfigurationEntry> RingsOf(ConfigurationEntry component) =>
        component.Named("lifecycler").Append(component).SelectMany(parent => parent.Entries)
            .Where(entry => entry.Key is "ring" or "sharding_ring");

    private static TimeSpan? DurationOf(ConfigurationEntry? entry) =>
        entry is not null && GoDuration.TryParse(entry.Value, out var span) ? span : null;
}
