using Bunit;
using GossipLab.Services.Scheduling;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Web.Parts;

public sealed class MachineTableTests : MudContext
{
    [Fact]
    public void Each_machine_has_its_share_its_speed_and_the_work_that_others_did_for_it()
    {
        var table = Render<MachineTable>(parameters => parameters.Add(table => table.Machines,
        [
            new("server", 2, 30, 1.25),
            new("lab-7 (10.0.0.7:11111)", 8, 90, 1_500)
            {
                LastHeard = TimeSpan.FromSeconds(75), GivenBack = 12, IsLost = true,
            },
        ]));

        var rows = Find(table, TestIds.Machines).QuerySelectorAll("tbody tr")
            .Select(row => string.Join(" | ", row.Children.Select(cell => cell.TextContent.Trim())));
        Assert.Equal(
            ["server | 2 | 25 % | 1.25 | now | 0", "lab-7 (10.0.0.7:11111) | 8 | 75 % | 1,500 | Lost, 75 s ago | 12"],
            rows);
    }

    [Fact]
    public void A_machine_without_runs_says_why()
    {
        var table = Render<MachineTable>(parameters => parameters.Add(
            table => table.Machines, [new("lab-7", 8, 0, 0) { Problem = "install the same version" }]));

        Assert.Equal("install the same version", table.Find("[role=alert]").TextContent);
    }

    [Fact]
    public void Visitors_of_a_public_server_see_no_names_and_addresses()
    {
        Services.AddSingleton(TestVisitors.Student());

        var table = Render<MachineTable>(parameters => parameters.Add(
            table => table.Machines, [new("server", 2, 0, 0), new("lab-7", 8, 0, 0) { Problem = "lab-7 is old" }]));

        Assert.Equal(["Machine 1", "Machine 2"], table.FindAll("tbody th").Select(name => name.TextContent));
        Assert.DoesNotContain("lab-7", table.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_machine_appears_on_an_open_page_while_no_sweep_runs()
    {
        var time = new FakeTimeProvider();
        using var lost = new CancellationTokenSource();
        Services.AddSingleton<TimeProvider>(time).AddSingleton(Server.Scheduler);
        var table = Render<LiveMachineTable>();

        _ = Server.Scheduler.UseAsync(
            new Machine("lab-7", 1, time), (_, _, _) => Task.FromResult<IReadOnlyList<string>?>(null), lost.Token);
        time.Advance(TimeSpan.FromSeconds(2));

        await table.WaitForAssertionAsync(() => Assert.Contains("lab-7", table.Markup, StringComparison.Ordinal));
        await lost.CancelAsync();
    }

    [Fact]
    public void A_server_that_works_alone_shows_no_table() =>
        Assert.Empty(Render<MachineTable>(parameters => parameters.Add(table => table.Machines, [])).Markup.Trim());
}
