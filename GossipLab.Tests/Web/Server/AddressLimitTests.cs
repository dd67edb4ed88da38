using System.Net;
using System.Security.Claims;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Server;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Web.Server;

/// <summary>A visitor who drops the cookie is a new visitor, but keeps the IP address.</summary>
public sealed class AddressLimitTests
{
    private static readonly Claim Teacher = new(Visitor.TeacherClaim, "test");

    [Theory]
    [InlineData("192.0.2.1", "::ffff:192.0.2.1", "192.0.2.2")]
    [InlineData("2001:db8::1", "2001:db8::7:2", "2001:db8:0:1::1")]
    public async Task Labs_are_limited_per_address_except_for_teachers(string first, string same, string other)
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxPerAddress = 1 });
        using var page = Open(labs, TestVisitors.From(first)).Subscribe(() => Task.CompletedTask);

        var refused = Assert.Throws<LabLimitException>(() => Open(labs, TestVisitors.From(same)));
        Open(labs, TestVisitors.From(other));
        Open(labs, TestVisitors.From(same, Teacher));

        Assert.StartsWith("Visitors with your IP address have reached the limit of 1 open labs.", refused.Message);
        Assert.Equal(3, labs.Count);
    }

    [Fact]
    public async Task An_address_at_its_limit_loses_its_own_unwatched_lab_and_no_other()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxPerAddress = 1, ParkAfter = TimeSpan.Zero });
        var (other, own) = (Open(labs, TestVisitors.From("192.0.2.2")), Open(labs, TestVisitors.From("192.0.2.1")));

        Open(labs, TestVisitors.From("192.0.2.1"));

        Assert.Null(labs.Find(own.Id));
        Assert.Same(other, labs.Find(other.Id));
    }

    [Fact]
    public void Jobs_are_limited_per_address_except_for_teachers()
    {
        using var scheduler = new RunScheduler(new RunLimits { MaxParallel = 1, MaxJobsPerAddress = 1 },
            new FakeTimeProvider(), NullLogger<RunScheduler>.Instance);
        Visitor[] visitors =
        [
            TestVisitors.From("192.0.2.1"), TestVisitors.From("192.0.2.1"), TestVisitors.From("192.0.2.2"),
            TestVisitors.From("192.0.2.1", Teacher),
        ];

        var refusals = visitors.Select(
            visitor => scheduler.Submit(visitor.Id, new GatedRuns(1), out var refusal) is null ? refusal : "").ToList();

        Assert.Equal(
            ["", "Visitors with your IP address have 1 unfinished sweeps and searches. Try again later.", "", ""],
            refusals);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void By_default_an_address_has_room_for_a_class_of_30_but_cannot_fill_the_server(bool isPublic)
    {
        var options = ServerOptions.DefaultsOf(isPublic);

        Assert.InRange(options.Labs.MaxPerAddress, 30 * 4, options.Labs.MaxCount / 2);
        Assert.InRange(options.Runs.MaxJobsPerAddress, 30 * 2, options.Runs.MaxJobs * 2 / 3);
    }

    [Fact]
    public async Task Requests_without_a_cookie_are_different_visitors_with_one_address()
    {
        var (first, second) = (await VisitorOfRequestAsync(), await VisitorOfRequestAsync());

        Assert.NotEqual(first, second);
        Assert.Equal(("192.0.2.1", "192.0.2.1"), (first.Address, second.Address));
        Assert.Equal(first, first with { Address = "192.0.2.2" });
    }

    private static Lab Open(LabDirectory labs, Visitor visitor) => labs.Open(LabRig.Rumour(), LabRig.Manual, visitor);

    // Circuits read the visitor from the user of their request.
    private static async Task<VisitorId> VisitorOfRequestAsync()
    {
        await using var services = new ServiceCollection().AddSingleton<Visitor>().BuildServiceProvider();
        var request = new DefaultHttpContext { RequestServices = services };
        request.Connection.RemoteIpAddress = IPAddress.Parse("192.0.2.1");
        await new VisitorCookie(new EphemeralDataProtectionProvider(), everybodyIsTeacher: false)
            .InvokeAsync(request, _ => Task.CompletedTask);
        return Visitor.Of(request.User).Id;
    }
}
