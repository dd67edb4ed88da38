using System.Diagnostics.Metrics;
using GossipLab.Core.Membership;
using GossipLab.Membership;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace GossipLab.Tests.Membership;

/// <summary>The membership as a service of a program.</summary>
[RealTime]
public sealed class HostedMembershipTests
{
    [Fact]
    public async Task A_program_is_healthy_when_it_has_joined()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var first = Build("first");
        await first.StartAsync(cancel);
        var address = first.Services.GetRequiredService<GossipMembership>().Address!.ToString(); // It has started.
        using var second = Build("second", address);
        using var lonely = Build("lonely", "127.0.0.1:1");
        await second.StartAsync(cancel);
        await lonely.StartAsync(cancel);
        await second.Services.GetRequiredService<GossipMembership>().WaitForJoinAsync(cancel);

        Assert.Equal(HealthStatus.Healthy, await CheckAsync(second));
        Assert.Equal(HealthStatus.Unhealthy, await CheckAsync(lonely));
        Assert.Equal(2, CountAlive(second));

        await Task.WhenAll(second.StopAsync(cancel), lonely.StopAsync(cancel));
        Assert.Equal(HealthStatus.Unhealthy, await CheckAsync(second));
        await first.StopAsync(cancel);
    }

    [Fact]
    public async Task Invalid_settings_prevent_the_start_and_are_all_named()
    {
        using var host = Build("with spaces", "nowhere:0", "0.0.0.0");
        var options = host.Services.GetRequiredService<IOptions<GossipMembershipOptions>>();

        var invalid = await Assert.ThrowsAsync<OptionsValidationException>(
            () => host.StartAsync(TestContext.Current.CancellationToken));

        Assert.Equal(
            [
                "Name must be 1 to 128 printable characters without spaces, not \"with spaces\".",
                "Contacts must be HOST or HOST:PORT, not \"nowhere:0\".",
                "Contacts must be HOST or HOST:PORT, not \"0.0.0.0\".",
            ],
            invalid.Failures);
        Assert.Throws<OptionsValidationException>(() => options.Value);
    }

    [Fact]
    public async Task An_error_in_the_code_of_the_program_ends_the_member_and_its_readers()
    {
        var cancel = TestContext.Current.CancellationToken;
        var options = new GossipMembershipOptions
        {
            Name = "broken", BindAddress = "127.0.0.1", Port = 0,
            AllowsAddress = _ => throw new InvalidOperationException("broken rule"),
        };
        options.Contacts.Add("127.0.0.1:1");
        await using var member = new GossipMembership(options);
        await using var changes = member.WatchAsync(cancel).GetAsyncEnumerator(cancel);
        member.Start();

        var error = await Assert.ThrowsAsync<InvalidOperationException>(async () =>
        {
            while (await changes.MoveNextAsync())
            {
            }
        });

        Assert.Equal("broken rule", error.Message);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => member.WaitForJoinAsync(cancel));
        await member.DisposeAsync(); // Can be repeated.
    }

    [Fact]
    public async Task New_tags_replace_the_old_ones_at_other_members()
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(Patience.Max);
        var cancel = patience.Token;
        await using var first = new GossipMembership(OptionsOf("first"));
        first.Start();
        await using var second = new GossipMembership(OptionsOf("second", $"{first.Address}"));
        second.Start();
        var before = await second.WatchAsync(cancel).FirstAsync(change => change.Member.Name == "first", cancel);
        var update = second.WatchAsync(cancel)
            .FirstAsync(change => change.Kind == GossipMemberChangeKind.Updated, cancel).AsTask();

        await first.SetTagsAsync(new Dictionary<string, string> { ["role"] = "database" }, cancel);

        var after = (await update).Member;
        Assert.Equal(KeyValuePair.Create("zone", "east"), Assert.Single(before.Member.Tags));
        Assert.Equal("first", after.Name);
        Assert.Equal(KeyValuePair.Create("role", "database"), Assert.Single(after.Tags));
    }

    [Fact]
    public async Task Tags_of_more_than_512_bytes_are_rejected()
    {
        await using var member = new GossipMembership(OptionsOf("first"));
        member.Start();
        var tags = new Dictionary<string, string> { ["role"] = new('x', 513) };

        await Assert.ThrowsAnyAsync<ArgumentException>(
            () => member.SetTagsAsync(tags, TestContext.Current.CancellationToken));
    }

    private static GossipMembershipOptions OptionsOf(string name, params string[] contacts)
    {
        var options = new GossipMembershipOptions
        {
            Name = name, BindAddress = "127.0.0.1", Port = 0, Tags = { ["zone"] = "east" },
        };
        Array.ForEach(contacts, options.Contacts.Add);
        return options;
    }

    private static IHost Build(string name, params string[] contacts)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddHostedService<EarlyService>();
        builder.Services.AddGossipMembership(options =>
        {
            (options.Name, options.BindAddress, options.Port) = (name, "127.0.0.1", 0);
            options.Protocol = MembershipOptions.Local;
            Array.ForEach(contacts, options.Contacts.Add);
        });
        builder.Services.AddHealthChecks().AddGossipMembership();
        return builder.Build();
    }

    private static async Task<HealthStatus> CheckAsync(IHost host) => (await host.Services
        .GetRequiredService<HealthCheckService>().CheckHealthAsync(TestContext.Current.CancellationToken)).Status;

    private static int CountAlive(IHost host)
    {
        var alive = 0;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, to) =>
        {
            if (instrument.Name == "gossip.members"
                && instrument.Meter.Scope == host.Services.GetRequiredService<IMeterFactory>())
            {
                to.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((_, count, tags, _) =>
            alive += tags[0].Value is "alive" ? count : 0);
        listener.Start();
        listener.RecordObservableInstruments();
        return alive;
    }

    /// <summary>A service that uses the membership, but was added before it.</summary>
    private sealed class EarlyService(GossipMembership gossip) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            Assert.NotNull(gossip.Address);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
