using System.Diagnostics;
using System.Globalization;
using GossipLab.Node.Running;
using GossipLab.Node.Security;
using GossipLab.Node.Settings;
using GossipLab.Node.Transport;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Starts nodes, in their own processes or inside the dashboard process.</summary>
public sealed class NodeStarter : IDisposable
{
    private readonly SocketsHttpHandler _connections = HttpTransport.Connections();
    private readonly KnownReceivers _receivers = new();

    /// <summary>The ports for new nodes.</summary>
    internal FreePorts Ports { get; } = new();

    /// <inheritdoc/>
    public void Dispose() => _connections.Dispose();

    /// <summary>Starts a node.</summary>
    /// <exception cref="InvalidOperationException">The node could not be started; the message says why.</exception>
    /// <exception cref="IOException">The port is in use; the message names it.</exception>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="files">
    /// The files with the secret and the client token, for a node in its own process; null for a node inside the
    /// dashboard process.
    /// </param>
    /// <param name="formed">
    /// Completes when a node inside the dashboard process should start the protocol. Other processes start it
    /// immediately.
    /// </param>
    /// <param name="cancel">Cancels the start.</param>
    internal async Task<INodeRunner> StartAsync(
        NodeSettings settings, (string Secret, string Token)? files, Task formed, CancellationToken cancel) =>
        files is not var (secretFile, tokenFile) ? await NodeInProcess.StartAsync(
            settings,
            new NodeServerOptions { Connections = _connections, Receivers = _receivers, IsOneOfMany = true },
            formed, cancel).ConfigureAwait(false)
        : NodeProcess.Start(Process(settings, secretFile, tokenFile));

    private static ProcessStartInfo Process(NodeSettings settings, string secretFile, string tokenFile)
    {
        var program = typeof(NodeSettings).Assembly.Location;
        var start = OwnProgram.StartOf(program, [.. FlagsOf(settings, secretFile), $"--token-file={tokenFile}"]);
        start.WorkingDirectory = Path.GetDirectoryName(secretFile);

        // The dashboard's own settings must not be inherited by its nodes.
        foreach (var variable in SettingTable.All.SelectMany(one => new[] { one.Variable, one.ArticleVariable }))
        {
            start.Environment.Remove(variable ?? string.Empty);
        }

        start.Environment["DOTNET_gcServer"] = "0";
        return start;
    }

    private static IEnumerable<string> FlagsOf(NodeSettings settings, string secretFile)
    {
        var dissemination = settings.Protocol.Dissemination;
        yield return $"--name={settings.NameOrDefault}";
        yield return string.Create(CultureInfo.InvariantCulture, $"--port={settings.Port}");
        yield return "--bind=loopback";
        if (settings.Join.Count > 0)
        {
            yield return $"--join={string.Join(',', settings.Join)}";
        }

        yield return string.Create(
            CultureInfo.InvariantCulture, $"--interval={dissemination.Interval.TotalMilliseconds}ms");
        yield return string.Create(CultureInfo.InvariantCulture, $"--fanout={dissemination.FanOut}");
        yield return $"--tie-break={SettingTable.NameOf(settings.Protocol.Value.TieBreak)}";
        yield return $"--membership={SettingTable.NameOf(settings.Membership)}";
        yield return $"--secret-file={secretFile}";
        yield return "--faults=on";
        yield return "--end-with-input=on";
        yield return "--log=off";
        if (settings.DataFolder is { } folder)
        {
            yield return $"--data={folder}";
        }
    }
}
