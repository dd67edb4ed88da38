using System.Net;
using System.Security.Cryptography;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Node.Settings;
using GossipLab.Services.RealClusters.Nodes;

namespace GossipLab.Services.RealClusters.Polling;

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

    private static readonly PushPullMessage Question = new(IsJoin: false, [], default);

    public async Task<PollAnswer> AskAsync(string address, CancellationToken cancel)
    {
        var nonce = access.Keys.Count > 0 ? RandomNumberGenerator.GetBytes(EncryptionKey.NonceBytes) : null;
        var question = MemberlistCodec.WriteStream(Question, access, new MemberlistFormat { Nonce = nonce });
        var (bytes, endpoint, problem) = await PollConnection.AskAsync(
            connections, address, new PollQuestion(question, MemberlistCodec.MaxBytes), cancel);
        return problem is null ? Read(bytes, endpoint) : PollAnswer.Failed(problem);
    }

    private PollAnswer Read(byte[] bytes, IPEndPoint? endpoint)
    {
        if (bytes.Length == 0)
        {
            return PollAnswer.Failed(access.Label.Length > 0
                ? "the member closed the connection without an answer: the label is wrong, or the cluster has none"
                : "the member closed the connection without an answer: the cluster needs a label, or another program "
                    + "uses this port");
        }

        var error = MemberlistCodec.TryReadStream(bytes, access, out var message);
        return message switch
        {
            PushPullMessage list => Read(list, endpoint),
            ErrorMessage refusal => PollAnswer.Failed(TextOf(refusal)),
            _ => PollAnswer.Failed(TextOf(error)),
        };
    }

    /// <summary>Reads the answer of a member.</summary>
    /// <param name="list">The answer.</param>
    /// <param name="endpoint">The address that was asked.</param>
    internal static PollAnswer Read(PushPullMessage list, IPEndPoint? endpoint)
    {
        // A member that left on purpose can be listed as dead. Serf's own state tells the difference.
        var left = SerfCodec.TryRead(list.State, out var state) == MemberlistError.None && state is SerfState serf
            ? serf.LeftMembers.ToHashSet() : [];
        var hasBuilds = list.Members.Any(member => BuildOf(member) is not null);
        var members = new List<PolledMember>();
        var self = default(PolledMember);
        foreach (var listed in list.Members)
        {
            if (listed.Address.Length is not (4 or 16) || !PollText.IsName(listed.Name))
            {
                continue;
            }

            var address = new IPAddress(listed.Address.Span);
            var where = new IPEndPoint(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address, listed.Port);
            var member = new PolledMember(listed.Name, where.ToString(),
                listed.State == MemberState.Dead && left.Contains(listed.Name) ? MemberState.Left : listed.State,
                listed.Incarnation)
            {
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
            Preset = program.Defaults == MembershipOptions.Wan ? MembershipPreset.Wan : MembershipPreset.Lan,
        };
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

    private static string TextOf(ErrorMessage refusal) =>
        refusal.Error.Contains("encryption is not configured", StringComparison.Ordinal)
            ? "the cluster is not encrypted: remove the key"
            : $"the member refused the question: {PollText.Clean(refusal.Error)}";

    private static string TextOf(MemberlistError error) => error switch
    {
        MemberlistError.KeyMissing => "the cluster is encrypted: enter its key",
        MemberlistError.KeyWrong => "the key is wrong: it does not decrypt the member's answer",
        MemberlistError.Truncated => "the answer is incomplete",
        MemberlistError.TooLarge => "the answer is too large",
        _ => "the program at this address is not Serf, Consul or memberlist",
    };
}
