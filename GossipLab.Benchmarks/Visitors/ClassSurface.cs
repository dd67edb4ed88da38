using System.Net.Http.Json;
using GossipLab.Benchmarks.Classes;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>
/// One address takes all seats that it gets, acts on each as often as allowed, tries wrong codes and holds silent
/// connections, while students at another address join and take part.
/// </summary>
/// <param name="name">The name in the table.</param>
/// <param name="page">The page from which the teacher starts the class.</param>
/// <param name="routes">The routes of the surface.</param>
internal abstract class ClassSurface(string name, string page, params string[] routes) : Surface(name, routes)
{
    private const int Seats = 500, Students = 2;

    private static readonly ParallelOptions Some = new() { MaxDegreeOfParallelism = 16 };

    private string _code = "";

    internal override async Task<Target> PrepareAsync(Venue venue)
    {
        var tab = await venue.Invite(venue.Dashboard).OpenAsync(PageRoutes.Glossary);
        await tab.Page.GotoAsync(new Uri(new Uri(tab.Page.Url), PageRoutes.SignIn).ToString());
        await tab.Page.GetByTestId("password").FillAsync(Venue.Password);
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Locator("main[data-interactive]").WaitForAsync();
        await tab.GoAsync(page);
        await tab.Page.GetByTestId("class-start").ClickAsync();
        _code = (await tab.Page.GetByTestId("class-code").InnerTextAsync()).Replace(" ", "", StringComparison.Ordinal);
        return venue.Dashboard;
    }

    internal override async Task AttackAsync(Guest hostile)
    {
        var seats = new List<SimulatedStudent>();
        await Parallel.ForAsync(0, Seats, Some, async (_, _) =>
        {
            try
            {
                var seat = await JoinAsync(hostile);
                lock (seats)
                {
                    seats.Add(seat);
                }
            }
            catch (HttpRequestException)
            {
                // The address has all seats that it gets.
            }
        });
        foreach (var (number, seat) in seats.Index())
        {
            var count = 0;
            hostile.Repeat(() => ActAsync(seat, number, count++));
        }

        hostile.Repeat(() => TryCodeAsync(hostile, _code));
        hostile.Repeat(() => TryCodeAsync(hostile, "WRONG1"));
        await new SilentConnections(hostile).HoldAsync();
    }

    internal override Task<TimeSpan> VisitAsync(Guest honest, int round) => Tab.TimeAsync(async () =>
    {
        for (var number = 0; number < Students; number++)
        {
            await using var student = await JoinAsync(honest);
            await TakePartAsync(student).WaitAsync(Tab.Patience);
        }
    });

    /// <summary>Sends one action of a hostile seat.</summary>
    /// <param name="seat">The seat.</param>
    /// <param name="number">Its number, from 0.</param>
    /// <param name="count">Number of its earlier actions.</param>
    protected abstract Task ActAsync(SimulatedStudent seat, int number, int count);

    /// <summary>Does what an honest student does after joining.</summary>
    protected abstract Task TakePartAsync(SimulatedStudent student);

    private static async Task TryCodeAsync(Guest hostile, string code)
    {
        using var content = JsonContent.Create(new { code, token = $"{Guid.NewGuid():N}" });
        await content.LoadIntoBufferAsync();
        using var reply = await hostile.Http.PostAsync("/join/api/join", content);
    }

    private async Task<SimulatedStudent> JoinAsync(Guest guest)
    {
#pragma warning disable CA2000 // The guest owns the student; after a refusal it is disposed below.
        var student = new SimulatedStudent(guest.Entrance, _code);
#pragma warning restore CA2000
        try
        {
            await student.JoinAsync($"{Guid.NewGuid()}"[..13]).WaitAsync(Tab.Patience);
            return guest.Own(student);
        }
        catch
        {
            await student.DisposeAsync();
            throw;
        }
    }
}
