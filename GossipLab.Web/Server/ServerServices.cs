using System.Net;
using GossipLab.Operations.RealClusters.Joining;
using GossipLab.Services.Classes;
using GossipLab.Teaching.Classes;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace GossipLab.Web.Server;

/// <summary>Applies the server settings.</summary>
internal static partial class ServerServices
{
    /// <summary>
    /// Adds the settings, the limits of each feature, the services that identify visitors and teachers, and the one
    /// that cleans up after a crash.
    /// </summary>
    public static void AddServer(this IServiceCollection services, ServerOptions options)
    {
        services.AddSingleton(options);
        services.AddSingleton(options.Labs);
        services.AddSingleton(options.Real);
        services.AddSingleton(options.Scripts);
        services.AddSingleton<UserNodes.Scripts.ScriptSandbox>();
        services.AddBrowserLimits(options);
        AddThreadsForPages();
        services.AddVisitors(everybodyIsTeacher: !options.Public && !options.Teacher.IsSet);
        services.AddSignIn(options.Teacher);
        services.AddHostedService<AbandonedMembers>();
        services.AddDataProtection().SetApplicationName("GossipLab");
        var keys = options.KeyFolder.Length > 0 ? new DirectoryInfo(options.KeyFolder) : null;
        var folder = keys ?? FileSystemXmlRepository.DefaultKeyStorageDirectory;

        // Windows encrypts the keys in the default folder, but only those of the default store.
        if (folder is not null && (keys is not null || !OperatingSystem.IsWindows()))
        {
            services.AddOptions<KeyManagementOptions>()
                .Configure<ILoggerFactory>((management, logs) => management.XmlRepository = new KeyStore(folder, logs));
        }

        services.AddSingleton(provider => new SignIns(folder, provider.GetRequiredService<ILogger<SignIns>>()));
        services.AddSingleton(options.Classes);
        services.AddSingleton<IClassStore>(provider => new ClassStore(
            Path.Combine(folder?.FullName ?? AppContext.BaseDirectory, "gossiplab-classes"),
            provider.GetRequiredService<ILogger<ClassStore>>()));
    }

    /// <summary>
    /// Rejects requests from other sites and authenticates users. Must run before any middleware that acts on a
    /// request.
    /// </summary>
    public static void UseServer(this WebApplication app, ServerOptions options)
    {
        app.Use(new RequestGuard(options.Hosts).InvokeAsync);
        app.UseBrowserLimits();
        if (options.Teacher.IsSet)
        {
            app.UseAuthentication();
        }

        app.Lifetime.ApplicationStarted.Register(() =>
        {
            if (!options.Public && !options.Teacher.IsSet && app.Urls.Any(IsReachable))
            {
                LogOpen(app.Logger);
            }
        });
    }

    // The tick of a large lab keeps a thread of the pool for 24 ms. With one thread per processor, a click of another
    // visitor would wait for it several times.
    private static void AddThreadsForPages()
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, (2 * Environment.ProcessorCount) + 2), ports);
    }

    // Host names other than localhost, such as * and +, stand for all addresses.
    private static bool IsReachable(string url)
    {
        var host = BindingAddress.Parse(url).Host;
        return !host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
            && !(IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "All visitors of this server can start nodes on this machine. "
        + "Set --public true or --teacher-password-file, see docs/guide/SERVER.md")]
    private static partial void LogOpen(ILogger logger);
}
