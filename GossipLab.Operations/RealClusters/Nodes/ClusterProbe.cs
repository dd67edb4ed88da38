using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Node.Json;
using GossipLab.Node.Settings;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Reads the members and settings of a cluster that was started elsewhere from one of its nodes.</summary>
/// <param name="limits">The limits for the number of members and for their networks.</param>
internal sealed class ClusterProbe(RealClusterLimits limits) : IDisposable
{
    private const int MaxBytes = 4_000_000;

    private readonly HttpClient _client = new(
        new GuardedConnections(new AllowedNetworks(limits.Networks)).CreateHandler())
    {
        Timeout = TimeSpan.FromSeconds(5),
        MaxResponseContentBufferSize = MaxBytes,
    };

    /// <summary>Reads the description of a cluster.</summary>
    /// <param name="contact">The host or host:port of any member.</param>
    /// <param name="secret">The shared secret of the cluster; null or empty if it has none.</param>
    /// <param name="cancel">Cancels the request.</param>
    /// <returns>The options for watching the cluster, or an error message.</returns>
    public async Task<(RealClusterOptions? Options, string? Error)> FindAsync(
        string contact, string? secret, CancellationToken cancel)
    {
        if (OwnAddress.TryComplete(contact.Trim(), NodeSettings.DefaultPort) is not { } complete)
        {
            return (null, $"Address: \"{contact}\" is not a host or host:port, such as 10.0.0.7:8080.");
        }

        try
        {
            var members = await ReadAsync(
                complete, "/v1/members", NodeJson.Default.IReadOnlyListNamedMember, cancel).ConfigureAwait(false);
            var config = await ReadAsync(complete, "/v1/config", NodeJson.Default.ConfigResponse, cancel)
                .ConfigureAwait(false);
            return Read(members, config, string.IsNullOrEmpty(secret) ? null : secret);
        }
        catch (HttpRequestException fault)
        {
            return (null, $"{complete}: {ReachText.Of(fault)}.");
        }
        catch (SocketException reset)
        {
            return (null, $"{complete}: {ReachText.Of(reset)}.");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return (null, $"{complete}: {ReachText.TimedOut}.");
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _client.Dispose();

    private (RealClusterOptions? Options, string? Error) Read(
        IReadOnlyList<NamedMember> list, ConfigResponse config, string? secret)
    {
        // The reply is not trusted: an address becomes part of a URL, and a name becomes the key of a table.
        var members = list.OfType<NamedMember>()
            .Where(member => AddressBook.IsName(member.Name) && AddressBook.IsAddress(member.Address))
            .DistinctBy(member => member.Name)
            .OrderBy(member => member.Name.Length).ThenBy(member => member.Name, StringComparer.Ordinal)
            .Select(member => new WatchedMember(
                member.Name, member.Address!, member.State == MemberState.Alive)) // IsAddress excludes null.
            .ToArray();
        if (members.Length == 0 || members.Length > limits.MaxInProcess)
        {
            return (null, string.Create(CultureInfo.InvariantCulture,
                $"The cluster has {members.Length:N0} members; this server can watch 1 to {limits.MaxInProcess:N0}."));
        }

        var options = new RealClusterOptions
        {
            Kind = NodeKind.Watched,
            Nodes = members.Length,
            Interval = TimeSpan.TryParse(config.Interval, CultureInfo.InvariantCulture, out var interval)
                ? interval : TimeSpan.FromSeconds(1),
            FanOut = config.FanOut,
            TieBreak = Enum.GetValues<TieBreak>().FirstOrDefault(tie => tie.ToString() == config.TieBreak),
            Membership = Enum.GetValues<MembershipPreset>()
                .FirstOrDefault(preset => preset.ToString() == config.Membership),
            Watched = new WatchedNodes(members, secret),
        };
        return options.FindProtocolError() is { } error ? (null, error) : (options, null);
    }

    private async Task<T> ReadAsync<T>(
        string address, string path, JsonTypeInfo<T> type, CancellationToken cancel)
    {
        using var answer = await _client.GetAsync(new Uri($"http://{address}{path}"), cancel).ConfigureAwait(false);
        if (!answer.IsSuccessStatusCode)
        {
            throw new HttpRequestException(HttpRequestError.Unknown, statusCode: answer.StatusCode);
        }

        var bytes = await answer.Content.ReadAsByteArrayAsync(cancel).ConfigureAwait(false);
        var word = default(T);
        _ = ParserGuard.FindError(() => word = JsonSerializer.Deserialize(bytes, type));
        return word ?? throw new HttpRequestException(HttpRequestError.Unknown, statusCode: HttpStatusCode.NotFound);
    }
}
