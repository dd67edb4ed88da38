using System.ComponentModel.DataAnnotations;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Services.Files;
using GossipLab.Services.Scheduling;
using GossipLab.Teaching.Classes;
using GossipLab.UserNodes.Scripts;
using GossipLab.Workers;

namespace GossipLab.Web.Server;

/// <summary>
/// The settings of the dashboard. The defaults are for one person on their own machine; docs/guide/SERVER.md explains
/// the rest. Each property is available as a command-line flag, an environment variable and a key of appsettings.json
/// (<see cref="ServerSetting"/>). A new limit therefore needs only a property with its range, here or in the record of
/// its feature.
/// </summary>
public sealed record ServerOptions
{
    private const string HostName = @"(\*|(\*\.)?[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*)";
    private const string HostNames = $@"{HostName}(\s*,\s*{HostName})*$";

    /// <summary>
    /// Whether the server is public: real nodes are disabled, and the limits are lower. Default false.
    /// </summary>
    public bool Public { get; init; }

    /// <summary>
    /// Host names of the server in addition to localhost and IP addresses, such as lab.example.org or *.example.org;
    /// separated by commas. Requests for other names are rejected. Default none.
    /// </summary>
    [RegularExpression(
        HostNames, ErrorMessage = "host names such as lab.example.org or *.example.org, separated by commas")]
    public string Hosts { get; init; } = "";

    /// <summary>Maximum number of open browser connections; each page has two. Default 2,000.</summary>
    [Range(10, 100_000)]
    public int MaxConnections { get; init; } = 2_000;

    /// <summary>Maximum number of open browser connections from one IP address. Default 1,200.</summary>
    [Range(10, 100_000)]
    public int MaxConnectionsPerAddress { get; init; } = 1_200;

    /// <summary>
    /// Folder for the keys that sign cookies, the list of sign-ins and live classes, so that they outlast a restart
    /// of a container. Default: the folder that ASP.NET Core selects for the user.
    /// </summary>
    public string KeyFolder { get; init; } = "";

    /// <summary>
    /// The server that lists the machines which help with sweeps and searches: redis:HOST:PORT, or localhost:PORT for
    /// processes on this machine. Default none.
    /// </summary>
    [RegularExpression(WorkerClusterOptions.AddressPattern, ErrorMessage = WorkerClusterOptions.AddressForms)]
    public string Farm { get; init; } = "";

    /// <summary>File with the secret that these machines share. Default none.</summary>
    [SecretFile]
    public string FarmSecretFile { get; init; } = "";

    /// <summary>File with the password of the Redis server. Default none.</summary>
    [SecretFile]
    public string FarmRedisPasswordFile { get; init; } = "";

    /// <summary>Whether only teachers get the solutions of the challenges on /build. Default false.</summary>
    public bool HideSolutions { get; init; }

    /// <summary>The sign-in settings for teachers.</summary>
    public TeacherOptions Teacher { get; init; } = new();

    /// <summary>The limits of labs.</summary>
    public LabLimits Labs { get; init; } = new();

    /// <summary>The limits of live classes.</summary>
    public ClassLimits Classes { get; init; } = new();

    /// <summary>The limits of real clusters.</summary>
    public RealClusterLimits Real { get; init; } = new();

    /// <summary>The limits of sweeps and searches.</summary>
    public RunLimits Runs { get; init; } = new();

    /// <summary>The limits of the scripts that visitors write.</summary>
    public ScriptLimits Scripts { get; init; } = new();

    /// <summary>Returns the default settings.</summary>
    /// <param name="isPublic">Whether the server is public.</param>
    public static ServerOptions DefaultsOf(bool isPublic) => isPublic
        ? new() { Public = true, Labs = LabLimits.Public, Real = RealClusterLimits.Public, Runs = RunLimits.Public }
        : new();
}

/// <summary>The sign-in settings for teachers: a password, or accounts of an OpenID Connect provider.</summary>
public sealed record TeacherOptions
{
    /// <summary>File with the teacher password. Default none.</summary>
    [SecretFile]
    public string PasswordFile { get; init; } = "";

    /// <summary>Address of an OpenID Connect provider. Default none.</summary>
    [RegularExpression("https?://.+", ErrorMessage = "an address such as https://login.example.org")]
    public string OpenIdAuthority { get; init; } = "";

    /// <summary>The client id of this dashboard at the provider.</summary>
    public string OpenIdClientId { get; init; } = "";

    /// <summary>File with the client secret of this dashboard at the provider; none for a public client.</summary>
    [SecretFile]
    public string OpenIdSecretFile { get; init; } = "";

    /// <summary>
    /// The accounts of teachers: e-mail addresses or subject identifiers, separated by commas; * for all accounts of
    /// the provider.
    /// </summary>
    public string OpenIdAccounts { get; init; } = "";

    /// <summary>Whether sign-in is configured. Otherwise every visitor is a teacher, except in public mode.</summary>
    public bool IsSet => PasswordFile.Length > 0 || HasOpenId;

    /// <summary>Whether sign-in with accounts of a provider is configured.</summary>
    public bool HasOpenId => OpenIdAuthority.Length > 0;

    /// <summary>Returns null, or a message that names the missing settings.</summary>
    public string? FindError() => HasOpenId && (OpenIdClientId.Length == 0 || OpenIdAccounts.Length == 0)
        ? "--teacher-open-id-authority needs --teacher-open-id-client-id and --teacher-open-id-accounts." : null;

    /// <summary>Returns whether an account belongs to a teacher.</summary>
    /// <param name="subject">The subject identifier of the account.</param>
    /// <param name="email">The verified e-mail address of the account; null if there is none.</param>
    public bool IsTeacher(string? subject, string? email) =>
        OpenIdAccounts.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Any(account =>
            account == "*" || account == subject || account.Equals(email, StringComparison.OrdinalIgnoreCase));
}
