using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Protocol;
using GossipLab.Membership;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Membership;

/// <summary>A member of the library finds its contact again.</summary>
[RealTime]
public sealed class RejoiningMemberTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    public async Task A_contact_that_left_and_starts_again_without_contacts_is_joined_again(string host)
    {
        var (cancel, port) = (TestContext.Current.CancellationToken, ChildNode.FreePort());
        await using var first = Start("first", port);
        await using var second = Start("second", 0, FormattableString.Invariant($"{host}:{port}"));
        await UntilAsync(first, "second", MemberState.Alive);
        await UntilAsync(second, "first", MemberState.Alive);
        await first.LeaveAsync(cancel);
        await UntilAsync(second, "first", MemberState.Left);
        await first.DisposeAsync();

        await using var again = Start("first", port);

        await UntilAsync(again, "second", MemberState.Alive);
        await UntilAsync(second, "first", MemberState.Alive);
    }

    private static Task<TimeSpan> UntilAsync(GossipMembership observer, string name, MemberState state) =>
        ChildNode.UntilAsync(() => Task.FromResult(observer.Members.GetValueOrDefault(name)?.State == state));

    private static GossipMembership Start(string name, int port, string? contact = null)
    {
        var options = new GossipMembershipOptions { Name = name, BindAddress = "127.0.0.1", Port = port };
        if (contact is not null)
        {
            options.Contacts.Add(contact);
        }

        var member = new GossipMembership(options);
        member.Start();
        return member;
    }
}
