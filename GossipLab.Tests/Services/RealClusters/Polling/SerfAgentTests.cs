using GossipLab.Labs.Clusters;
using GossipLab.Membership;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Real Serf agents are watched, and do not notice it.</summary>
[RealTime]
public sealed class SerfAgentTests
{
    private const string Key = "AAECAwQFBgcICQoLDA0ODw==";
    private const string OtherKey = "Dw4NDAsKCQgHBgUEAwIBAA==";

    private static readonly string[] Names = ["n0", "n1", "n2", "n3", "n4"];

    [Fact]
    public async Task A_pause_and_a_crash_are_seen_as_the_members_see_them()
    {
        using var agents = await SerfAgents.StartAsync(5, "-profile=local");
        await using var watch = new PollRig(PollRig.Memberlist());
        await watch.FindAsync(agents.AddressOf(2));
        await watch.UntilAsync(() => Names.All(name => watch.Believe(ObservedBelief.Alive, name, Names)));

        agents.Pause(3);
        await watch.UntilAsync(() => Names.Any(name =>
            watch.Believe(ObservedBelief.Suspect, "n3", name) || watch.BelieveGone("n3", name)));
        agents.Resume(3);
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Alive, "n3", Names)
            && watch.Cluster.IsCurrent(watch.Cluster.Find("n3")!.Value)); // It was found.
        agents.Kill(4);
        await watch.UntilAsync(() => watch.BelieveGone("n4", Names[..4]));
        await watch.UntilAsync(() => watch.Verdict is { Down: ["n4"], Disputed: [], Silent: [] });

        Assert.True(watch.Cluster.BeliefOf(3, 3).Incarnation > 1, "The paused member did not refute.");
        Assert.Contains(watch.Changes, change => change.Contains(": n4 ") && change.EndsWith(" -> Dead"));
    }

    [Fact]
    public async Task The_agents_neither_list_the_watcher_nor_log_it()
    {
        using var agents = await SerfAgents.StartAsync(3, "-profile=local");
        await using var watch = new PollRig(PollRig.Memberlist());
        await watch.FindAsync(agents.AddressOf(0));
        await watch.UntilAsync(() => Names[..3].All(name => watch.Believe(ObservedBelief.Alive, name, Names[..3])));

        await watch.UntilAsync(() => watch.Cluster.AnsweredAt(0)?.Seconds > 3);

        Assert.Equal(3, (await agents.ListMembersAsync(0)).Trim().Split('\n').Length);
        Assert.DoesNotContain(agents.LogOf(0), line => (line.Contains("[WARN]") || line.Contains("[ERR]"))
            && !Names.Any(line.Contains)); // On a busy machine, agents suspect each other.
    }

    [Fact]
    public async Task An_encrypted_cluster_is_watched_with_any_of_several_keys()
    {
        using var agents = await SerfAgents.StartAsync(2, "-profile=local", $"-encrypt={Key}");
        await using var watch = new PollRig(PollRig.Memberlist("", Key, OtherKey));

        await watch.FindAsync(agents.AddressOf(0));

        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Alive, "n1", "n0", "n1"));
    }

    [Fact]
    public async Task Wrong_keys_are_reported_without_their_content()
    {
        using var plain = await SerfAgents.StartAsync(1);
        using var encrypted = await SerfAgents.StartAsync(1, $"-encrypt={Key}");

        Assert.Equal("the cluster is encrypted: enter its key", await AskAsync(encrypted));
        Assert.Equal("the key is wrong: it does not decrypt the member's answer", await AskAsync(encrypted, OtherKey));
        Assert.Equal("the cluster is not encrypted: remove the key", await AskAsync(plain, Key));
    }

    [Fact]
    public async Task A_wrong_label_and_a_wrong_key_are_told_apart()
    {
        var options = new GossipMembershipOptions
        {
            Name = "labelled", BindAddress = "127.0.0.1", Port = 0, Label = "blue", EncryptionKeys = { Key },
        };
        await using var member = new GossipMembership(options); // Serf 0.9 has no labels.
        member.Start();

        Assert.Null(await AskAsync("blue", Key));
        Assert.Equal("the key is wrong: it does not decrypt the member's answer", await AskAsync("blue", OtherKey));
        Assert.Equal("the member closed the connection without an answer: the label is wrong, or the cluster has none",
            await AskAsync("red", Key));
        Assert.Equal("the member closed the connection without an answer: the cluster needs a label, or another "
            + "program uses this port", await AskAsync("", Key));

        async Task<string?> AskAsync(string label, string key) => (await PollRig.Memberlist(label, key)
            .AskAsync(member.Address!.ToString(), TestContext.Current.CancellationToken)) // It has started.
            .Problem?.Text;
    }

    private static async Task<string?> AskAsync(SerfAgents agents, params string[] keys) => (await PollRig
        .Memberlist("", keys).AskAsync(agents.AddressOf(0), TestContext.Current.CancellationToken)).Problem?.Text;
}
