using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;
using GossipLab.Node.Transport;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>A node that is rejected by its cluster reports this and the reason.</summary>
[RealTime]
public sealed class RefusedNodeTests : IAsyncDisposable
{
    private readonly NodeServers _servers = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _servers.DisposeAsync();

    [Theory]
    [InlineData(47, "ahead")]
    [InlineData(-47, "behind")]
    public async Task A_node_with_a_wrong_clock_is_not_ready_until_the_clock_is_right(int seconds, string direction)
    {
        var time = new ShiftedTime(TimeSpan.FromSeconds(seconds));
        var first = await _servers.StartAsync(Guarded("n1"));
        var second = await _servers.StartAsync(
            Guarded("n2") with { Join = [first.Host.Options.Address] }, time: time);
        await _servers.UntilAsync(async () => (await ReasonsOfAsync(second)).Length == 2);

        var reason = (await ReasonsOfAsync(second))[1];
        Assert.Matches($"^clock differs by [45][0-9] s from n1 .+ {direction}$", reason);
        Assert.Empty(await ReasonsOfAsync(first));

        time.By = TimeSpan.Zero;
        await _servers.UntilAliveAsync(2);
        await _servers.UntilAsync(async () => (await ReasonsOfAsync(second)).Length == 0);
    }

    // With the WAN preset, the old address keeps the name for more than a minute.
    [Fact]
    public async Task A_node_that_restarts_on_another_port_says_why_it_waits_in_its_log_and_its_readiness()
    {
        var first = await _servers.StartAsync(NodeServers.Quick() with { Membership = MembershipPreset.Wan });
        var (contact, port) = (first.Host.Options.Address, ChildNode.FreePort());
        var old = await _servers.StartAsync(NodeServers.Quick("c") with { Join = [contact] });
        var reason = $"n1 still knows c at {old.Host.Options.Address}; free in about ";
        await _servers.UntilAliveAsync(2);
        await _servers.CrashAsync(old);

        using var again = await LoggedProcess.StartAsync("dotnet",
        [
            typeof(NodeSettings).Assembly.Location, "--name", "c", "--port", $"{port}", "--join", contact,
            "--membership", "wan",
        ], ready: reason);
        using var answer = await _servers.Client.GetAsync(new Uri($"http://127.0.0.1:{port}/readyz"), Cancel);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Contains(reason, await answer.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_with_another_secret_is_not_ready_and_names_it()
    {
        var first = await _servers.StartAsync(Guarded("n1"));
        var second = await _servers.StartAsync(Guarded("n2") with
        {
            Join = [first.Host.Options.Address],
            Secret = "another sixteen.",
        });
        await _servers.UntilAsync(async () => (await ReasonsOfAsync(second)).Length == 2);

        Assert.Equal(
            $"{first.Host.Options.Address} rejects the messages of this node: "
                + "the signature was made with another secret or for another request",
            (await ReasonsOfAsync(second))[1]);
    }

    // Members n1, n2, ... answer in this order; "x" means that the member rejects the message.
    [Theory]
    [InlineData("x", false)]
    [InlineData("xx", true)]
    [InlineData("x.", false)]
    [InlineData("xxx.", true)]
    [InlineData("xx..", false)]
    public async Task Only_a_node_that_most_members_refuse_counts_as_excluded(string answers, bool isOut)
    {
        var refusals = new PeerRefusals(TimeProvider.System);
        for (var index = 0; index < answers.Length; index++)
        {
            using var answer = new HttpResponseMessage(
                answers[index] == 'x' ? HttpStatusCode.Unauthorized : HttpStatusCode.Accepted);
            await refusals.NoteAsync($"n{index + 1}:1", answer, Cancel);
        }

        Assert.Equal(isOut, refusals.FindReason(ReportOf(answers.Length)) is not null);
    }

    [Fact]
    public async Task A_refusal_is_reported_when_it_begins_and_the_number_of_receivers_is_bounded()
    {
        var refusals = new PeerRefusals(TimeProvider.System);
        var begun = new List<string>();
        refusals.Begun = begun.Add;
        using var refused = new HttpResponseMessage(HttpStatusCode.Unauthorized);
        for (var count = 0; count < PeerRefusals.MaxCount + 1; count++)
        {
            await refusals.NoteAsync($"n{count}:1", refused, Cancel);
            await refusals.NoteAsync($"n{count}:1", refused, Cancel);
        }

        Assert.Equal(PeerRefusals.MaxCount + 1, begun.Count);
        Assert.Equal(1, refusals.Count);
    }

    private static NodeSettings Guarded(string name) =>
        NodeServers.Quick(name) with { Secret = "sixteen letters.", Bind = IPAddress.Loopback };

    private static HostReport ReportOf(int others) => new()
    {
        Name = "n0",
        Value = new NamedValue(42, 0, null),
        Siblings = [],
        Incarnation = 1,
        Health = 0,
        IsJoining = false,
        IsLeaving = false,
        Members = [.. Enumerable.Range(0, others + 1)
            .Select(index => new NamedMember($"n{index}", $"n{index}:1", MemberState.Dead, 1))],
    };

    private async Task<string[]> ReasonsOfAsync(NodeServer node)
    {
        using var answer = await _servers.Client.GetAsync(NodeServers.AddressOf(node, "/readyz"), Cancel);
        return answer.IsSuccessStatusCode ? [] : (await answer.Content.ReadFromJsonAsync<JsonElement>(Cancel))
            .GetProperty("reasons").EnumerateArray().Select(reason => reason.GetString()!).ToArray();
    }
}
