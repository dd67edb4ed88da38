using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using GossipLab.Membership;
using GossipLab.Node.Settings;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Silent connections fill a port, while Prometheus asks for metrics, each time on a new connection.</summary>
/// <param name="name">The name in the table.</param>
/// <param name="findLine">Returns the command line of the program for a port.</param>
internal sealed class PortSurface(string name, Func<Venue, int, string[]> findLine) : Surface(name)
{
    private const int Scrapes = 1_500;

    public static PortSurface OfNode() => new("metrics of a node", (_, port) =>
        ["dotnet", typeof(NodeSettings).Assembly.Location, "--port", $"{port}", "--log", "off", "--end-with-input"]);

    public static PortSurface OfWatch() => new("metrics of watch", (venue, port) =>
    {
        var member = new GossipMembership(new GossipMembershipOptions { BindAddress = "127.0.0.1", Port = 0 });
        venue.AtEnd(member.DisposeAsync);
        member.Start();
        var program = typeof(CommandOptions).Assembly.Location;
        return ["dotnet", program, "watch", $"{member.Address}", "--metrics", $"{port}"];
    });

    internal override async Task<Target> PrepareAsync(Venue venue)
    {
        var port = ChildNode.FreePort();
#pragma warning disable CA2000 // The venue ends the program.
        var program = new ChildProgram(findLine(venue, port));
#pragma warning restore CA2000
        venue.AtEnd(program.Dispose);
        var target = new Target(port, program.Id);
        await using var first = venue.Invite(target);
        return await ChildProgram.UntilAsync(Tab.Patience, () => AnswersAsync(first))
            ? target : throw new IOException($"the program does not answer: {program.LastLines}");
    }

    internal override Task AttackAsync(Guest hostile) => new SilentConnections(hostile).HoldAsync();

    internal override Task<TimeSpan> VisitAsync(Guest honest, int round) => Tab.TimeAsync(async () =>
    {
        for (var count = 0; count < Scrapes; count++)
        {
            await ScrapeAsync(honest);
        }
    });

    private static async Task<bool> AnswersAsync(Guest guest)
    {
        try
        {
            await ScrapeAsync(guest);
            return true;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static async Task ScrapeAsync(Guest guest)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/metrics") { Headers = { ConnectionClose = true } };
        using var reply = await guest.Http.SendAsync(request);
        reply.EnsureSuccessStatusCode();
    }
}
