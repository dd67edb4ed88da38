using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Attaching the dashboard to nodes that are already running.</summary>
[RealTime]
public sealed class AttachJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task Nodes_are_found_by_the_address_of_one_and_keep_running_when_the_viewer_stops()
    {
        await using var servers = new NodeServers();
        var first = await servers.StartAsync(NodeServers.Quick("n1"));
        var address = first.Host.Options.Address;
        await servers.StartAsync(NodeServers.Quick("n2") with { Join = [address] });
        await servers.UntilAliveAsync(2);
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/real");

        await visit.Find("attach-gossiplab").ClickAsync();
        await Expect(visit.Find("attach-gossiplab")).ToHaveAttributeAsync("aria-checked", "true");
        await visit.Find("attach-address").FillAsync("nowhere.invalid");
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("attach-fault"))
            .ToContainTextAsync("nowhere.invalid:8080: the host name is unknown (DNS)");
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await visit.Find("attach-address").FillAsync(address);
        await visit.Page.Keyboard.PressAsync("Enter");

        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-heard", "2");
        await first.Host.SetAsync(7, cancel: TestContext.Current.CancellationToken);
        await Expect(visit.Find("node-n1")).ToHaveAttributeAsync("data-value", "7");
        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-informed", "2");
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await visit.Find("real-stop").ClickAsync();
        await visit.Find("real-start").WaitForAsync();

        Assert.Equal(7, first.Host.Value?.Value);
        Faults.AssertNone(visit.Errors);
    }

    [Theory]
    [InlineData(1440, 900)]
    [InlineData(844, 390)]
    [InlineData(390, 844)]
    public async Task A_long_verdict_covers_nothing_and_leaves_room_for_the_stage(int width, int height)
    {
        await using var servers = new NodeServers();
        var node = await servers.StartAsync(NodeServers.Quick("n1"));
        var screen = new VisitOptions { Width = width, Height = height };
        await using var owner = await WatchAsync("attach-gossiplab", node.Host.Options.Address, members: 1, screen);
        await using var guest = await browser.VisitAsync(screen);
        await guest.GoAsync(new Uri(owner.Page.Url).PathAndQuery);

        foreach (var visit in (Visit[])[owner, guest])
        {
            var sizes = await visit.Find("watch-state").EvaluateAsync<double[]>("""
                verdict => {
                  verdict.insertAdjacentHTML('beforeend', '<p>A note.</p>'.repeat(40));
                  const next = (verdict.closest('.notice') ?? verdict).nextElementSibling;
                  const overlap = verdict.getBoundingClientRect().bottom - next.getBoundingClientRect().top;
                  return [overlap, document.querySelector('.stage-area, .stage-box').clientHeight];
                }
                """);

            Assert.InRange(sizes[0], -1, 1);
            Assert.InRange(sizes[1], 280, height);
        }

        await owner.Find("real-stop").ClickAsync();
        await owner.Find("real-start").WaitForAsync();
    }

    [Fact]
    public async Task Page_and_command_show_Serf_members_that_move_pause_and_crash()
    {
        using var agents = await SerfAgents.StartAsync(5, "-profile=local", "-tag=dc=Oslo");
        using var command = await LoggedProcess.StartCommandAsync(["watch", agents.AddressOf(0)], "last answer");
        await using var visit = await WatchAsync("attach-memberlist", agents.AddressOf(0), members: 5);

        await agents.MoveAsync(2, "-profile=local", "-tag=dc=Oslo");
        await Expect(Member(visit, agents.AddressOf(2))).ToContainTextAsync("4 alive");
        await command.UntilAsync($"n2 answers at {agents.AddressOf(2)}");
        agents.Pause(3);
        await Expect(Member(visit, agents.AddressOf(3))).Not.ToContainTextAsync("4 alive");
        await command.UntilAsync(": n3 alive -> ");
        agents.Resume(3);
        await Expect(Member(visit, agents.AddressOf(3))).ToContainTextAsync("4 alive");
        await command.UntilAsync("n3 has incarnation");
        agents.Kill(4);

        await Expect(Member(visit, agents.AddressOf(4))).ToContainTextAsync("dead");
        await command.UntilAsync(": n4 alive -> ");
        await Expect(visit.Find("watch-state")).ToContainTextAsync("1 of 5 members is down");
        await visit.Find("watch-history").ClickAsync();
        await Expect(visit.Find("watch-timeline").Locator("tr").Filter(new() { HasText = "n4" }).Locator(".failed"))
            .Not.ToHaveCountAsync(0);
        await Expect(visit.Find("matrix").Locator("tbody th").First).ToContainTextAsync("s ago");
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await visit.Find("watch-design").ClickAsync();
        await Expect(visit.Find("design-canvas")).ToContainTextAsync("Oslo");
        await Expect(visit.Find("design-row-zone-0").GetByLabel("Nodes")).ToHaveValueAsync("5");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task Page_and_command_show_Redis_nodes_that_move_pause_and_crash()
    {
        using var nodes = await RedisNodes.StartAsync(5);
        using var command = await LoggedProcess.StartCommandAsync(
            ["watch", nodes.AddressOf(0), "--redis"], "last answer");
        await using var visit = await WatchAsync("attach-redis", nodes.AddressOf(0), members: 5);

        await Expect(Member(visit, nodes.AddressOf(0))).ToContainTextAsync("primary");
        await nodes.MoveAsync(2);
        await Expect(Member(visit, nodes.AddressOf(2))).ToContainTextAsync("4 alive");
        await command.UntilAsync($"answers at {nodes.AddressOf(2)}");
        var paused = await Member(visit, nodes.AddressOf(3)).GetByRole(AriaRole.Button).GetAttributeAsync("title");
        nodes.Pause(3);
        await Expect(Member(visit, nodes.AddressOf(3))).ToContainTextAsync("4 dead");
        await command.UntilAsync($"{paused} alive -> ");
        nodes.Resume(3);
        await Expect(Member(visit, nodes.AddressOf(3))).ToContainTextAsync("4 alive");
        await command.UntilAsync($"{paused} dead -> alive");
        nodes.Kill(4);

        await Expect(Member(visit, nodes.AddressOf(4))).ToContainTextAsync("4 dead");
        await Expect(visit.Find("watch-state")).ToContainTextAsync("1 of 5 members is down");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_page_can_check_only_the_gossip_of_a_server_that_cannot_be_asked()
    {
        using var agents = await SerfAgents.StartAsync(1, "-tag=role=consul", "-tag=build=1.7.3", "-tag=port=1");
        await using var visit = await WatchAsync("attach-memberlist", agents.AddressOf(0), members: 1);
        await Expect(visit.Find("watch-state")).ToContainTextAsync("choose \"Check only the gossip\"");
        await visit.Find("real-stop").ClickAsync();

        await visit.Find("attach-more").GetByText("Agent logs and settings").ClickAsync();
        await visit.Find("attach-gossip-only").CheckAsync();
        await visit.Find("attach-address").FillAsync(agents.AddressOf(0));
        await visit.Page.Keyboard.PressAsync("Enter");

        await Expect(visit.Find("watch-state")).ToContainTextAsync("Only membership was checked.");
        await Expect(visit.Find("watch-state")).ToHaveAttributeAsync("data-level", "well");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_title_and_the_list_of_running_clusters_count_a_member_that_joins_later()
    {
        using var agents = await SerfAgents.StartAsync(2, "-profile=local");
        await using var visit = await WatchAsync("attach-memberlist", agents.AddressOf(0), members: 2);

        await agents.AddAsync("-profile=local");

        await Expect(visit.Find("real-title")).ToContainTextAsync("3 nodes");
        var link = $"a[href$='{new Uri(visit.Page.Url).Query}']";
        await visit.GoAsync("/real");
        await Expect(visit.Find("real-running").Locator(link)).ToContainTextAsync("3 nodes");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_page_joins_a_Serf_cluster_after_a_warning_and_leaves_it()
    {
        using var agents = await SerfAgents.StartAsync(2);
        await using var visit = await WatchAsync("attach-memberlist", agents.AddressOf(0), members: 2);

        await visit.Find("watch-join").ClickAsync();
        await visit.Find("watch-join-now").ClickAsync();
        await agents.UntilLoggedAsync(0, "EventMemberJoin: gossiplab");
        await visit.Find("watch-leave").ClickAsync();

        await agents.UntilLoggedAsync(0, "EventMemberLeave: gossiplab");
        Faults.AssertNone(visit.Errors);
    }

    private static ILocator Member(Visit visit, string address) =>
        visit.Find("watched-members").Locator("tr").Filter(new() { HasText = address });

    private async Task<Visit> WatchAsync(string program, string address, int members, VisitOptions? options = null)
    {
        var visit = await browser.VisitAsync(options);
        await visit.GoAsync("/real");
        await visit.Find(program).ClickAsync();
        await Expect(visit.Find(program)).ToHaveAttributeAsync("aria-checked", "true");
        await visit.Find("attach-address").FillAsync(address);
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-heard", $"{members}");
        return visit;
    }
}
