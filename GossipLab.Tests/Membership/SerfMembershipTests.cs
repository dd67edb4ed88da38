using System.Text;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Core.Membership;
using GossipLab.Membership;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Membership;

/// <summary>The library joins clusters of real Serf agents.</summary>
[RealTime]
public sealed class SerfMembershipTests
{
    private const string Key = "AAECAwQFBgcICQoLDA0ODw==";

    [Fact]
    public async Task A_member_receives_changes_and_is_listed_by_the_Serf_agents()
    {
        using var agents = await SerfAgents.StartAsync(
            3, "-profile=local", "-log-level=debug", "-event-handler=user=cat", $"-encrypt={Key}");
        await using var member = Start(agents, Key);
        var cancel = TestContext.Current.CancellationToken;
        await using var changes = member.WatchAsync(cancel).GetAsyncEnumerator(cancel);
        await using var events = member.ReadEventsAsync(cancel).GetAsyncEnumerator(cancel);
        var received = events.MoveNextAsync();

        await UntilAsync(changes, GossipMemberChangeKind.Joined, "n0", "n1", "n2");
        await agents.UntilLoggedAsync(2, "EventMemberJoin: sharp ");
        Assert.Contains("role=web", await agents.ListMembersAsync(2));

        await member.SendEventAsync("deploy", "version 7"u8.ToArray(), TestContext.Current.CancellationToken);
        await agents.UntilLoggedAsync(2, "version 7");
        Assert.True(await received);
        Assert.Equal("deploy", events.Current.Name);

        await agents.RunAsync(1, "event", "reload", "all");
        Assert.True(await events.MoveNextAsync());
        Assert.Equal(("reload", "all"), (events.Current.Name, Encoding.UTF8.GetString(events.Current.Payload.Span)));

        RepeatQueriesAsync(member).Observe();
        await UntilPrintedAsync("Response from 'sharp': in hours",
            () => agents.RunAsync(0, "query", "-no-ack", "uptime", "in hours"));

        await UntilPrintedAsync("Successfully contacted all live nodes", () => agents.RunAsync(0, "reachability"));
        agents.Kill(2);
        await UntilAsync(changes, GossipMemberChangeKind.Failed, "n2");
        await agents.RunAsync(1, "leave");
        await UntilAsync(changes, GossipMemberChangeKind.Left, "n1");

        await member.LeaveAsync(TestContext.Current.CancellationToken);
        await agents.UntilLoggedAsync(0, "EventMemberLeave: sharp ");
        Assert.Contains("EventMemberLeave", agents.LogOf(0).Last(line => line.Contains(": sharp ")));
    }

    [Fact]
    public async Task After_a_crash_a_member_returns_on_another_port()
    {
        using var agents = await SerfAgents.StartAsync(1, "-profile=local");
        var crashed = Start(agents);
        await agents.UntilLoggedAsync(0, "EventMemberJoin: sharp ");
        await crashed.DisposeAsync();
        await agents.UntilLoggedAsync(0, "EventMemberFailed: sharp ");

        await using var returned = Start(agents);

        await UntilPrintedAsync($"sharp {returned.Address} alive role=web", () => FindAsync(agents));
    }

    [Fact]
    public async Task A_name_that_is_in_use_is_reported_and_its_owner_stays()
    {
        using var agents = await SerfAgents.StartAsync(1, "-profile=local");
        await using var owner = Start(agents);
        await agents.UntilLoggedAsync(0, "EventMemberJoin: sharp ");
        await using var second = Start(agents);

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(
            () => second.WaitForJoinAsync(TestContext.Current.CancellationToken));

        Assert.Equal($"The name \"sharp\" is in use by the member at {owner.Address}.", refusal.Message);
        await UntilPrintedAsync($"sharp {owner.Address} alive role=web", () => FindAsync(agents));
    }

    [Fact]
    public async Task A_member_takes_part_in_a_key_rotation_and_keeps_the_new_key()
    {
        const string Next = "Dw4NDAsKCQgHBgUEAwIBAA==";
        var (cancel, folder) = (TestContext.Current.CancellationToken, Directory.CreateTempSubdirectory().FullName);
        await File.WriteAllTextAsync($"{folder}/serf.json", $"[\"{Key}\"]", cancel);
        using var agents = await SerfAgents.StartAsync(1, $"-keyring-file={folder}/serf.json");
        var options = new GossipMembershipOptions
        {
            Name = "sharp", BindAddress = "127.0.0.1", Port = 0, Contacts = { agents.AddressOf(0) },
            EncryptionKeys = { Key }, KeyringFile = $"{folder}/sharp.json",
        };
        await using var member = new GossipMembership(options);
        member.Start();
        await member.WaitForJoinAsync(cancel);

        foreach (var step in (string[])[$"-install={Next}", $"-use={Next}", $"-remove={Key}"])
        {
            await UntilPrintedAsync("Successfully", () => agents.RunAsync(0, "keys", step));
        }

        await UntilPrintedAsync("[2/2]", () => agents.RunAsync(0, "keys", "-list"));
        await using var restarted = new GossipMembership(options);
        Assert.Equal([Next], member.EncryptionKeys);
        Assert.Equal([Next], restarted.EncryptionKeys);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_member_asks_an_agent_and_loses_the_contact_while_that_is_frozen()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var agents = await SerfAgents.StartAsync(1, "-event-handler=query:echo=cat", "-tag=role=db");
        await using var member = new GossipMembership(new GossipMembershipOptions
        {
            Name = "sharp", BindAddress = "127.0.0.1", Port = 0,
            Protocol = MembershipOptions.Local with
            {
                ProbeInterval = TimeSpan.FromMilliseconds(200), ProbeTimeout = TimeSpan.FromMilliseconds(100),
                SuspicionMultiplier = 10,
            },
        });
        member.Start();
        await member.JoinAsync(agents.AddressOf(0), cancel);
        var question = new GossipQuestion("echo", "hi"u8.ToArray())
        {
            Tags = new Dictionary<string, string> { ["role"] = "^[[:lower:]]b$" }, Timeout = Patience.Max,
        };
        await UntilPrintedAsync("hi", async () => Encoding.UTF8.GetString(
            (await member.QueryAsync(question, cancel)).Answers.GetValueOrDefault("n0").Span));

        agents.Pause(0);
        await ChildNode.UntilAsync(() => Task.FromResult(!member.IsInContact));
        agents.Resume(0);

        await ChildNode.UntilAsync(() => Task.FromResult(member.IsInContact));
    }

    private static GossipMembership Start(SerfAgents agents, params string[] keys)
    {
        var options = new GossipMembershipOptions
        {
            Name = "sharp", BindAddress = "127.0.0.1", Port = 0, Protocol = MembershipOptions.Local,
        };
        options.Contacts.Add(agents.AddressOf(0));
        options.Tags.Add("role", "web");
        Array.ForEach(keys, options.EncryptionKeys.Add);
        var member = new GossipMembership(options);
        member.Start();
        return member;
    }

    private static async Task RepeatQueriesAsync(GossipMembership member)
    {
        await foreach (var query in member.ReadQueriesAsync())
        {
            await query.RespondAsync(query.Payload);
        }
    }

    // The agents take a moment on a busy machine, and no line of their logs tells when all is done.
    private static Task<TimeSpan> UntilPrintedAsync(string text, Func<Task<string>> ask) =>
        ChildNode.UntilAsync(async () => (await ask()).Contains(text, StringComparison.Ordinal));

    private static async Task<string> FindAsync(SerfAgents agents) => (await agents.ListMembersAsync(0)).Split('\n')
        .Select(line => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries)))
        .FirstOrDefault(line => line.StartsWith("sharp ", StringComparison.Ordinal), "");

    private static async Task UntilAsync(
        IAsyncEnumerator<GossipMemberChange> changes, GossipMemberChangeKind kind, params string[] names)
    {
        var missing = names.ToHashSet();
        while (missing.Count > 0 && await changes.MoveNextAsync().AsTask().WaitAsync(Patience.Max))
        {
            if (changes.Current.Kind == kind)
            {
                missing.Remove(changes.Current.Member.Name);
            }
        }

        Assert.Empty(missing);
    }
}
