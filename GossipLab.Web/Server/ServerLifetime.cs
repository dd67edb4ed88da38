using GossipLab.Node.Api;
using GossipLab.Services.Files;
using GossipLab.Views.Links;
using Microsoft.AspNetCore.Connections;

namespace GossipLab.Web.Server;

/// <summary>Runs the dashboard until it is told to stop.</summary>
internal static class ServerLifetime
{
    private const int PortTaken = 3;

    /// <summary>If the command <c>gossiplab</c> has started this process, lets it find and end the dashboard.</summary>
    public static void UseLauncher(this WebApplication app)
    {
        if (Launcher.Parent is null)
        {
            return;
        }

        app.Use((context, next) =>
        {
            if (context.Request.Path == PageRoutes.Health)
            {
                context.Response.Headers[Launcher.VersionHeader] = StatusApi.Version;
            }

            return next(context);
        });
        var lifetime = app.Lifetime;
        lifetime.ApplicationStarted.Register(() =>
            new Thread(() => StopWithInput(lifetime)) { IsBackground = true }.Start());
    }

    /// <summary>Runs the dashboard.</summary>
    /// <returns>The exit code of the process.</returns>
    public static async Task<int> RunToEndAsync(this WebApplication app)
    {
        try
        {
            await app.RunAsync();
            return 0;
        }
        catch (IOException taken) when (taken.InnerException is AddressInUseException)
        {
            await Console.Error.WriteLineAsync($"{taken.Message} Choose another one with --urls http://localhost:PORT");
            return PortTaken;
        }
    }

    private static void StopWithInput(IHostApplicationLifetime lifetime)
    {
        using var input = Console.OpenStandardInput();
        input.CopyTo(Stream.Null);
        lifetime.StopApplication();
    }
}
