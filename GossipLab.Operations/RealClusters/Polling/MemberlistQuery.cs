using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Programs.Redis;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Asks members of Serf, Consul and other programs that use memberlist. The question is a push/pull message without
/// members: the receiver answers with its own list and learns nothing about the one who asks.
/// </summary>
/// <param name="connections">Opens the connections.</param>
/// <param name="access">The label and keys of the cluster. They stay in memory.</param>
internal sealed class MemberlistQuery(GuardedConnections connections, MemberlistAccess access) : IMemberQuery
{
    /// <summary>The port that memberlist uses by default.</summary>
    public const int DefaultPort = 7946;

    // The transport of dskit wants this byte before a stream of memberlist (kv/memberlist/tcp_transport.go).
    private const byte StreamMark = 2;

    private static readonly PushPullMessage Question = new(IsJoin: false, [], default);

    // Programs that wait for the rest of a question that they do not understand.
    private static readonly Func<GuardedConnections, string, CancellationToken, Task<ReachProblem?>>[] Waiting =
        [RedisQuery.RecognizeAsync];

    // Each test for another protocol is an error line in the log of a member, so they are made once.
    private volatile bool _isPortKnown;
    private volatile bool _isKeyRight;

    public async Task<PollAnswer> AskAsync(string address, CancellationToken cancel)
    {
        var nonce = access.Keys.Count > 0 ? RandomNumberGenerator.GetBytes(EncryptionKey.NonceBytes) : null;
        var question = MemberlistCodec.WriteStream(Question, access, new MemberlistFormat { Nonce = nonce });
        var reply = await PollConnection.AskAsync(
            connections, address, new PollQuestion(question, MemberlistCodec.MaxBytes), cancel);

        // Alertmanager with TLS leaves the connection open until its garbage collector closes it.
        var isUnanswered = reply.Problem is null ? reply.Bytes is [] or [0x15, 0x03, ..]
            : reply.Problem.Kind == ReachProblemKind.TimedOut;
        if (isUnanswered && !_isPortKnown && await ExplainSilenceAsync(address, question, reply, cancel) is { } other)
        {
            return PollAnswer.Failed(other);
        }

        _isPortKnown = true;
        if (reply.Problem is { } problem)
        {
            return PollAnswer.Failed(problem);
        }

        var answer = Read(reply.Bytes, reply.Endpoint);
        if (answer.Problem is null)
        {
            _isKeyRight = true;
        }

        return answer with { Bytes = Math.Max(answer.Bytes, reply.Length) };
    }

    public Task<LeaderAnswer> AskLeaderAsync(string address, RpcPort rpc, CancellationToken cancel) =>
        LeaderQuery.AskAsync(connections, address, rpc, cancel);

    private async Task<ReachProblem?> ExplainSilenceAsync(
        string address, byte[] question, PollReply reply, CancellationToken cancel)
    {
        foreach (var recognize in reply.Problem is null ? [] : Waiting)
        {
            if (await recognize(connections, address, cancel) is { } program)
            {
                return program;
            }
        }

        var speaksTls = await SpeaksTlsAsync(address, cancel);
        if (speaksTls is true)
        {
            return ReachProblem.Other("the member uses TLS, as Alertmanager does with --cluster.tls-config; GossipLab "
                + "cannot watch such a cluster");
        }

        if (reply.Problem is not null)
        {
            return null;
        }

        var marked = new PollQuestion([StreamMark, .. question], MemberlistCodec.MaxBytes);
        var second = await PollConnection.AskAsync(connections, address, marked, cancel);
        if (MemberlistCodec.TryReadListStart(second.Bytes, MemberlistCodec.MaxBytes) is not null)
        {
            return ReachProblem.Other("the member uses the transport of dskit, as Loki, Mimir, Tempo and Cortex do; "
                + "GossipLab cannot watch such a cluster. Its page /memberlist lists the members");
        }

        return speaksTls is false ? null
            : ReachProblem.Other("the member closed the connection without an answer, and a test for TLS timed out");
    }

    // Returns null if the test does not end in time.
    private async Task<bool?> SpeaksTlsAsync(string address, CancellationToken cancel)
    {
        // The certificate is refused in any case, so no authority is loaded from this machine or from the network.
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "",
            CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            },
        };
        var hasCertificate = false;
        var reply = await PollConnection.AskAsync(connections, address, new PollQuestion([], 0)
        {
            Encrypt = async (stream, late) =>
            {
                await using var secure = new SslStream(stream, leaveInnerStreamOpen: true, (_, certificate, _, _) =>
                {
                    hasCertificate = certificate is not null;
                    return false;
                });
                await secure.AuthenticateAsClientAsync(options, late);
                return stream;
            },
        }, cancel);
        return !hasCertificate && reply.Problem?.Kind == ReachProblemKind.TimedOut ? null : hasCertificate;
    }

    private PollAnswer Read(byte[] bytes, IPEndPoint? endpoint)
    {
        // Once a member has answered, the label and the program are right.
        if (bytes.Length == 0 && _isKeyRight)
        {
            return PollAnswer.Failed("the member closed the connection without an answer: it may be leaving, or have "
                + "another label than the others");
        }

        if (bytes.Length == 0)
        {
            return PollAnswer.Failed(access.Label.Length > 0
                ? "the member closed the connection without an answer: the label is wrong, or the cluster has none"
                : "the member closed the connection without an answer: the cluster needs a label, or another program "
                    + "uses this port");
        }

        var error = MemberlistCodec.TryReadStream(bytes, access, out var message);
        if (message is null && access.Keys.Count == 0)
        {
            message = MemberlistCodec.TryReadListStart(bytes, MemberlistCodec.MaxBytes);
        }

        return message switch
        {
            PushPullMessage list => Read(list, endpoint),
            ErrorMessage refusal => PollAnswer.Failed(ProblemOf(refusal)),
            _ => PollAnswer.Failed(ProblemOf(error)),
        };
    }

    /// <summary>Reads the answer of a member.</summary>
    /// <param name="list">The answer.</param>
    /// <param name="endpoint">The address that was asked.</param>
    internal static PollAnswer Read(PushPullMessage list, IPEndPoint? endpoint)
    {
        // A member that left on purpose can be listed as dead. Serf's own state tells the difference.
        var serf = SerfCodec.TryRead(list.State, out var state) == MemberlistError.None ? state as SerfState : null;
        var left = (serf?.LeftMembers ?? []).Select(PollText.NameOf).ToHashSet();
        var hasBuilds = list.Members.Any(member => BuildOf(member) is not null);
        var members = new List<PolledMember>();
        var self = default(PolledMember);
        foreach (var listed in list.Members)
        {
            var name = PollText.NameOf(listed.Name);
            var address = listed.Address.Length is 4 or 16 ? new IPAddress(listed.Address.Span) : IPAddress.Any;
            var where = new IPEndPoint(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address, listed.Port);
            var (servers, rpc) = ServerOf(listed, where.Address);
            var isRemoved = listed.State == MemberState.Dead && left.Contains(name);
            var member = new PolledMember(
                name, where.ToString(), isRemoved ? MemberState.Left : listed.State, listed.Incarnation)
            {
                IsRemoved = isRemoved,
                Servers = servers,
                Rpc = rpc,
                Version = hasBuilds ? BuildOf(listed) : ProtocolOf(listed),
                Zone = ZoneOf(listed),
            };
            members.Add(member);

            // Several names can have the same address, but only one of them is alive there.
            if (where.Equals(endpoint) && (self is null || member.State == MemberState.Alive))
            {
                self = member;
            }
        }

        var program = ClusterProgram.Of(list);
        return new PollAnswer(self?.Name, [.. members.OrderBy(member => member.Name.Length)
            .ThenBy(member => member.Name, StringComparer.Ordinal)])
        {
            Program = program.Name,
            NeedsServers = ProgramCatalog.Find(program.Name)?.Query?.ClientTag is { } clientTag
                && list.Members.Any(member => SerfTags.Read(member.Meta).Any(tag => tag.Name == clientTag)),
            Bytes = list.State.Length,
            RemembersFailures = serf is not null,
            GossipsOverUdp = true,
            LeftNames = left,
            FailedNames =
            [
                .. (serf?.StatusTimes ?? []).Select(status => PollText.NameOf(status.Node))
                    .Except(members.Select(member => member.Name)).Except(left).Order(StringComparer.Ordinal)
                    .Take(PolledCluster.MaxMembers),
            ],
            Preset = program.Defaults == MembershipOptions.Wan ? MembershipPreset.Wan : MembershipPreset.Lan,
        };
    }

    private static (ServerGroup? Servers, RpcPort? Rpc) ServerOf(ListedMember member, IPAddress host)
    {
        var tags = SerfTags.Read(member.Meta).DistinctBy(tag => tag.Name).ToDictionary();
        var program = ProgramCatalog.Find(tags.GetValueOrDefault("role"));
        if (program?.Query?.ServerGroupTag is not { } group || !tags.ContainsKey("build"))
        {
            return (null, null);
        }

        var servers = new ServerGroup(tags.GetValueOrDefault(group, ""),
            byte.TryParse(tags.GetValueOrDefault("expect"), out var expected) ? expected : 0);
        if (program.Query.Rpc is { } rpc && ushort.TryParse(tags.GetValueOrDefault(rpc.PortTag), out var port))
        {
            var address = new IPEndPoint(host, port);
            return (servers, new RpcPort(address, rpc.FirstByte)
            {
                TellsLastIndex = rpc.TellsLastIndex,
                Datacenter = rpc.TellsVoters ? servers.Name : null,
            });
        }

        return (servers, null);
    }

    // The order of tags differs between members, so they are sorted.
    private static string? ZoneOf(ListedMember member) => SerfTags.Read(member.Meta)
        .Where(tag => tag.Name is "dc" or "datacenter" or "zone" or "region" or "rack")
        .OrderBy(tag => tag.Name, StringComparer.Ordinal).Select(tag => PollText.Clean(tag.Value)).FirstOrDefault();

    // Consul announces its version as "1.17.2:7f3c2e1d", the part after the colon is the commit. Nomad has no colon.
    private static string? BuildOf(ListedMember member) => SerfTags.Read(member.Meta)
        .Where(tag => tag.Name == "build").Select(tag => PollText.Clean(tag.Value.Split(':')[0])).FirstOrDefault();

    // Serf announces no version of the program, only that of its protocol: the last of six numbers.
    private static string? ProtocolOf(ListedMember member) => member.Versions.Length == 6 && member.Versions.Span[5] > 0
        ? FormattableString.Invariant($"protocol {member.Versions.Span[5]}") : null;

    // Once a member has taken the key, one that does not tells nothing about the cluster.
    private ReachProblem OtherKey(string ofCluster) => new(ReachProblemKind.OtherKey,
        _isKeyRight ? "its encryption key differs from that of the members that have answered" : ofCluster);

    private ReachProblem ProblemOf(ErrorMessage refusal) =>
        refusal.Error.Contains("encryption is not configured", StringComparison.Ordinal)
            ? OtherKey("the cluster is not encrypted: remove the key")
            : ReachProblem.Other($"the member refused the question: {PollText.Clean(refusal.Error)}");

    private ReachProblem ProblemOf(MemberlistError error) => error switch
    {
        MemberlistError.KeyMissing => OtherKey("the cluster is encrypted: enter its key"),
        MemberlistError.KeyWrong => OtherKey("the key is wrong: it does not decrypt the member's answer"),
        MemberlistError.Truncated => ReachProblem.Other("the answer is incomplete"),
        MemberlistError.TooLarge => ReachProblem.Other("the answer is too large"),
        _ => ReachProblem.Other("the program at this address is not Serf, Consul or memberlist"),
    };
}
