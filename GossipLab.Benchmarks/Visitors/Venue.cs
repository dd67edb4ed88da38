using System.Net;
using GossipLab.Benchmarks.Trust;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>The dashboard and the browsers for one measurement. It ends everything that was started for it.</summary>
/// <param name="browsers">The browsers of the visitors.</param>
/// <param name="server">A public dashboard with <see cref="Password"/>.</param>
/// <param name="network">The third byte of the visitors' addresses, so that earlier visits do not count.</param>
internal sealed class Venue(VisitorBrowsers browsers, DashboardProcess server, byte network) : IAsyncDisposable
{
    /// <summary>The teacher password.</summary>
    public const string Password = "only for this benchmark";

    private readonly Stack<Func<ValueTask>> _endings = [];
    private byte _host = 1;

    public Target Dashboard => new(server.Address.Port, server.Id);

    /// <summary>Returns an honest visitor with a new address.</summary>
    public Guest Invite(Target target) => Invite(target, browsers.Honest);

    /// <summary>Returns a hostile visitor with a new address.</summary>
    public Guest InviteHostile(Target target) => Invite(target, browsers.Hostile);

    /// <summary>Adds something to do at the end, before all that was added earlier.</summary>
    public void AtEnd(Func<ValueTask> ending) => _endings.Push(ending);

    /// <inheritdoc cref="AtEnd(Func{ValueTask})"/>
    public void AtEnd(Action ending) => AtEnd(() =>
    {
        ending();
        return ValueTask.CompletedTask;
    });

    public async ValueTask DisposeAsync()
    {
        while (_endings.TryPop(out var ending))
        {
            await ending();
        }
    }

    private Guest Invite(Target target, IBrowser browser)
    {
        _host++;
        var guest = new Guest(browser, new IPAddress([127, 0, network, _host]), target.Port);
        AtEnd(guest.DisposeAsync);
        return guest;
    }
}

/// <summary>
/// Two browsers, each with its own driver. In one browser, the clicks of the honest visitor would wait behind the
/// uploads and downloads of the hostile one, whatever the server does.
/// </summary>
internal sealed record VisitorBrowsers(IBrowser Honest, IBrowser Hostile);
