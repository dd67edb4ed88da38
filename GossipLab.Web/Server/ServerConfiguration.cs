namespace GossipLab.Web.Server;

/// <summary>Reads <see cref="ServerOptions"/> from flags, environment variables and appsettings.json.</summary>
internal static class ServerConfiguration
{
    private const string DefaultAddress = "http://localhost:5080";
    private static readonly string[] AddressSettings = ["urls", "http_ports", "https_ports"];

    /// <summary>The exit code of the program when a setting is invalid.</summary>
    public const int WrongSetting = 2;

    // Settings of the ASP.NET Core host, and of features that read a single key themselves.
    private static readonly string[] OtherFlags =
    [
        "urls", "http_ports", "https_ports", "environment", "contentRoot", "webRoot", "applicationName",
        "lessons", "sweeps",
    ];

    /// <summary>
    /// Adds environment variables and command-line flags under their short names. Flags have priority.
    /// </summary>
    /// <param name="configuration">The configuration of the host.</param>
    /// <param name="arguments">The arguments of the program.</param>
    public static void AddServerSettings(this IConfigurationManager configuration, IEnumerable<string> arguments)
    {
        configuration.AddInMemoryCollection(
            from setting in ServerSetting.All
            let value = Environment.GetEnvironmentVariable(setting.Variable)
            where !string.IsNullOrEmpty(value)
            select KeyValuePair.Create(setting.Key, (string?)value));
        configuration.AddCommandLine(
            [.. Complete([.. arguments])],
            ServerSetting.All.ToDictionary(setting => setting.Flag, setting => setting.Key));
    }

    /// <summary>Reads and validates the settings.</summary>
    /// <param name="configuration">The configuration that contains the settings.</param>
    /// <param name="arguments">The command-line arguments of the program, to find misspelled flags.</param>
    /// <param name="options">The settings; the defaults if there is an error.</param>
    /// <returns>Null, or an error message for the person who started the server.</returns>
    public static string? TryRead(
        IConfiguration configuration, IEnumerable<string> arguments, out ServerOptions options)
    {
        options = new ServerOptions();
        var error = arguments.Select(FindUnknownFlag)
            .Concat(ServerSetting.All.Select(setting => configuration[setting.Key] is { } text
                ? setting.FindError(text) : null))
            .Concat(configuration.GetSection(ServerSetting.Section).AsEnumerable().Select(FindUnknownKey))
            .FirstOrDefault(found => found is not null);
        if (error is null)
        {
            var section = configuration.GetSection(ServerSetting.Section);
            options = ServerOptions.DefaultsOf(section.GetValue<bool>(nameof(ServerOptions.Public)));
            section.Bind(options);
        }

        return error ?? options.Teacher.FindError() ?? WorkerServices.FindError(options);
    }

    /// <summary>Uses the addresses from the configuration, or http://localhost:5080 if none are set.</summary>
    public static void UseConfiguredAddresses(this IWebHostBuilder host, IConfiguration configuration)
    {
        var isTold = configuration.GetSection("Kestrel:Endpoints").Exists()
            || Array.Exists(AddressSettings, name => !string.IsNullOrEmpty(configuration[name]));
        if (!isTold)
        {
            host.UseUrls(DefaultAddress);
        }
    }

    // The configuration provider ignores a flag without a value, so "--public" is replaced by "--public=true".
    private static IEnumerable<string> Complete(string[] arguments) => arguments.Select((argument, index) =>
        ServerSetting.All.Any(setting => setting.IsSwitch && setting.Flag == argument)
        && (index + 1 == arguments.Length || arguments[index + 1].StartsWith("--", StringComparison.Ordinal))
            ? $"{argument}=true" : argument);

    // A flag with a colon is a configuration key that any component may use, such as --Logging:LogLevel:DefaultAddress.
    private static string? FindUnknownFlag(string argument)
    {
        var flag = argument.Split('=')[0];
        return !flag.StartsWith("--", StringComparison.Ordinal) || flag.Contains(':', StringComparison.Ordinal)
            || ServerSetting.All.Any(setting => setting.Flag.Equals(flag, StringComparison.OrdinalIgnoreCase))
            || OtherFlags.Contains(flag[2..], StringComparer.OrdinalIgnoreCase) || IsOfHost(flag[2..])
            ? null : $"Unknown setting {flag}. See docs/guide/SERVER.md for all settings.";
    }

    // Test hosts pass the environment variables of ASP.NET Core as flags.
    private static bool IsOfHost(string name) => Environment.GetEnvironmentVariables().Keys.Cast<string>()
        .Any(variable => variable.Equals($"ASPNETCORE_{name}", StringComparison.OrdinalIgnoreCase)
            || variable.Equals($"DOTNET_{name}", StringComparison.OrdinalIgnoreCase));

    private static string? FindUnknownKey(KeyValuePair<string, string?> entry) => entry.Value is null
        || ServerSetting.All.Any(setting => setting.Key.Equals(entry.Key, StringComparison.OrdinalIgnoreCase))
        ? null : $"Unknown setting {entry.Key}. See docs/guide/SERVER.md for all settings.";
}
