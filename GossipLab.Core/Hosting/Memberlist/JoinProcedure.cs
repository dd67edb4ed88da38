using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// One attempt to join at one contact. The node first reads the member list: it must announce the same program as the
/// others, and its name must be free. memberlist answers a request before its program accepts or refuses the sender,
/// so only a later list proves the join. Until then the node does not take over the members: it accuses nobody.
/// </summary>
/// <param name="options">The name and the address of the node.</param>
/// <param name="transport">Sends the messages.</param>
/// <param name="time">The clock.</param>
/// <param name="contact">The host and port of the contact.</param>
/// <param name="cancel">Ends the attempt.</param>
internal sealed class JoinProcedure(
    MemberlistHostOptions options, IMemberlistTransport transport, TimeProvider time, string contact,
    CancellationToken cancel)
{
    private static readonly PushPullMessage Question = new(IsJoin: false, [], default);

    // The contact merges a request after it has answered, and a host name can lead to another member each time.
    private static readonly int[] PausesBeforeRequestsMs = [0, 100, 400, 1_600];

    /// <summary>The member that must be at the address of the contact; null for any.</summary>
    public RememberedMember? Expected { get; init; }

    private string Name => options.Name;

    private JoinRefusal Silence =>
        new($"{contact} does not answer, has another key or label, or is this member itself.");

    /// <summary>Returns whether a record of the node's name belongs to another process.</summary>
    public static bool IsAtOtherAddress(ListedMember own, string address) =>
        own.State != MemberState.Left && AddressOf(own) != address;

    /// <summary>Makes the attempt to join.</summary>
    /// <param name="createRequest">Returns the request for the contact's list; null if the node is leaving.</param>
    public async Task<JoinOutcome> RunAsync(Func<PushPullMessage, Task<PushPullMessage?>> createRequest)
    {
        if (await AskAsync(Question).ConfigureAwait(false) is not { } list)
        {
            return Silence;
        }

        if (list.Members is [var only] && only.Name == Name && AddressOf(only) == options.Address)
        {
            return new JoinRefusal($"{contact} is this member itself.");
        }

        if (Expected is { } expected && !list.Members.Any(member => IsRunning(expected, member)))
        {
            return new JoinRefusal($"{contact} is no longer the address of \"{expected.Name}\".");
        }

        if (OwnRecordIn(list) is { } old && await FreeNameAsync(old).ConfigureAwait(false) is { } taken)
        {
            return taken;
        }

        foreach (var pause in PausesBeforeRequestsMs)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(pause), time, cancel).ConfigureAwait(false);
            if (await createRequest(list).ConfigureAwait(false) is not { } request)
            {
                return new JoinRefusal("The member has left the cluster.");
            }

            if (await AskAsync(request).ConfigureAwait(false) is not { } answer
                || await AskAsync(Question).ConfigureAwait(false) is not { } later)
            {
                return Silence;
            }

            list = later;
            switch (OwnRecordIn(list))
            {
                case { } own when IsAtOtherAddress(own, options.Address):
                    return HeldBy(AddressOf(own));
                case { State: MemberState.Alive }:
                    return new JoinAdmission(request, answer, list);
            }
        }

        return new JoinRefusal($"The join was refused: {contact} answers, but does not list \"{Name}\" as a member. "
            + (ClusterProgram.Of(list).Admission ?? "Its log has the reason."), JoinFailure.Final);
    }

    private static string? AddressOf(ListedMember member) => MemberlistTranslator.ToText(member.Address, member.Port);

    private static bool IsRunning(RememberedMember expected, ListedMember member) =>
        member.State == MemberState.Alive && member.Name == expected.Name && AddressOf(member) == expected.Address;

    private ListedMember? OwnRecordIn(PushPullMessage list) =>
        list.Members.FirstOrDefault(member => member.Name == Name);

    private JoinRefusal HeldBy(string? address) =>
        new($"The name \"{Name}\" belongs to the member at {address} until the cluster lists that one as failed.");

    private async Task<PushPullMessage?> AskAsync(PushPullMessage message) =>
        await transport.AskAsync(contact, message, cancel).ConfigureAwait(false) as PushPullMessage;

    // After a crash, the cluster keeps the name for the old address. When it lists the old record as dead, the node
    // makes that record leave: only then may the name have another address. A dead member cannot leave, so it returns
    // first.
    private async Task<JoinRefusal?> FreeNameAsync(ListedMember own)
    {
        if (!IsAtOtherAddress(own, options.Address) || AddressOf(own) is not { } old)
        {
            return null;
        }

        if (await transport.AskAsync(old, new PingMessage(Name, 1, Source: null), cancel).ConfigureAwait(false)
            is AckMessage)
        {
            return new JoinRefusal($"The name \"{Name}\" is in use by the member at {old}.", JoinFailure.NameInUse);
        }

        if (own.State != MemberState.Dead)
        {
            return HeldBy(old); // The cluster may reach the owner even if this node does not.
        }

        var returned = own with { State = MemberState.Alive, Incarnation = own.Incarnation + 1 };
        foreach (var step in (ListedMember[])[returned, returned with { State = MemberState.Left }])
        {
            await AskAsync(new PushPullMessage(IsJoin: false, [step], default)).ConfigureAwait(false);
        }

        return null;
    }
}

/// <summary>The result of an attempt to join.</summary>
internal abstract record JoinOutcome;

/// <summary>The contact lists the node as alive.</summary>
/// <param name="Request">The request of the node.</param>
/// <param name="Answer">The answer to it.</param>
/// <param name="Proof">The later list that contains the node.</param>
internal sealed record JoinAdmission(PushPullMessage Request, PushPullMessage Answer, PushPullMessage Proof)
    : JoinOutcome;

/// <summary>The contact does not list the node.</summary>
/// <param name="Problem">The reason, as a sentence.</param>
/// <param name="Failure">What it means for the first join.</param>
internal sealed record JoinRefusal(string Problem, JoinFailure Failure = JoinFailure.Temporary) : JoinOutcome;

/// <summary>What a refusal means for the first join.</summary>
internal enum JoinFailure
{
    /// <summary>Callers continue to wait for it.</summary>
    Temporary,

    /// <summary>Callers get an error, and the node continues to try.</summary>
    NameInUse,

    /// <summary>Callers get an error, and the node stops.</summary>
    Final,
}
