using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Settings;
using GossipLab.Node.Json;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>
/// Two node processes with a certificate, started as described in docs/reference/NODE.md, use TLS with each other and
/// with clients.
/// </summary>
[RealTime]
public sealed class TlsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-tls");
    private readonly List<Process> _nodes = [];
    private readonly X509Certificate2 _certificate;

    public TlsTests()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=GossipLab test", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var now = DateTimeOffset.UtcNow;
        _certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        File.WriteAllText(PathOf("node.pem"), _certificate.ExportCertificatePem());
        File.WriteAllText(PathOf("node.key"), key.ExportPkcs8PrivateKeyPem());
    }

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public void Dispose()
    {
        foreach (var node in _nodes)
        {
            node.Kill();
            node.WaitForExit();
            node.Dispose();
        }

        _certificate.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Nodes_with_a_certificate_speak_only_TLS()
    {
        using var connections = new SocketsHttpHandler { UseProxy = false };
        connections.SslOptions.CertificateChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { _certificate },
            RevocationMode = X509RevocationMode.NoCheck,
        };
        using var client = new HttpClient(connections);
        var first = Start("n1");
        var second = Start("n2", "--join", first);

        await UntilAsync(async () => (await client.GetFromJsonAsync(
            $"https://{second}/v1/members", NodeJson.Default.IReadOnlyListNamedMember, Cancel))!
            .Count(member => member.State == MemberState.Alive) == 2);
        Assert.Equal("7", await client.GetStringAsync($"https://{first}/set/7", Cancel));
        await UntilAsync(async () => await client.GetStringAsync($"https://{second}/get", Cancel) == "7");

        await Assert.ThrowsAsync<HttpRequestException>(() => client.GetStringAsync($"http://{first}/get", Cancel));
    }

    private string PathOf(string file) => Path.Combine(_folder.FullName, file);

    private string Start(string name, params string[] flags)
    {
        var port = ChildNode.FreePort().ToString(CultureInfo.InvariantCulture);
        var start = new ProcessStartInfo("dotnet",
        [
            typeof(NodeSettings).Assembly.Location, "--name", name, "--port", port, "--preset", "fast", "--log", "off",
            "--end-with-input", .. flags,
        ])
        {
            RedirectStandardInput = true,
        };
        start.Environment["Kestrel__Certificates__Default__Path"] = PathOf("node.pem");
        start.Environment["Kestrel__Certificates__Default__KeyPath"] = PathOf("node.key");
        start.Environment["SSL_CERT_FILE"] = PathOf("node.pem");
        _nodes.Add(Process.Start(start)!);
        return $"127.0.0.1:{port}";
    }

    // A process does not report its changes, so the condition is checked repeatedly.
    private static async Task UntilAsync(Func<Task<bool>> holds) =>
        await GossipLab.Benchmarks.RealNodes.ChildNode.UntilAsync(async () =>
        {
            try
            {
                return await holds();
            }
            catch (HttpRequestException)
            {
                return false; // The node does not listen yet.
            }
        });
}
