namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>A cluster of a real program with its default ports, for the table of verdicts.</summary>
/// <param name="setup">Where and how the program runs.</param>
internal abstract class ProgramCluster(ProgramSetup setup) : IDisposable
{
    /// <summary>The number of addresses that a cluster needs, with that of an extra member.</summary>
    public const int Addresses = 5;

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-verdicts").FullName;
    private readonly ChildProgram?[] _programs = new ChildProgram?[Addresses];

    /// <summary>The names of the supported programs.</summary>
    public static IReadOnlyList<string> Names { get; } =
        ["Serf", "Consul", "Nomad", "Alertmanager", "Redis", "Valkey", "Garnet"];

    public ProgramSetup Setup => setup;

    /// <summary>Number of members. The next number is that of the extra member.</summary>
    public abstract int Count { get; }

    /// <summary>The port at which members are asked.</summary>
    public abstract int Port { get; }

    public ChildProgram this[int node] => _programs[node] ?? throw new InvalidOperationException("not started");

    public static ProgramCluster Of(ProgramSetup setup) => setup.Program is "Redis" or "Valkey" or "Garnet"
        ? new RedisLikeCluster(setup) : new MemberlistCluster(setup);

    /// <summary>Starts a member with the data of its last run, and kills that run if it still exists.</summary>
    public void Start(int node)
    {
        _programs[node]?.Dispose();
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{node}")).FullName;
        _programs[node] = new ChildProgram(setup.Network.At(node, LineOf(node, folder)));
    }

    /// <summary>Makes a started member a part of the cluster, unless it does so by itself.</summary>
    public virtual Task JoinAsync(int node) => Task.CompletedTask;

    /// <summary>Removes a member as the documentation of the program says.</summary>
    public abstract Task LeaveAsync(int node);

    public void Dispose()
    {
        Array.ForEach(_programs, program => program?.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    protected string AddressOf(int node) => setup.Network.AddressOf(node);

    protected abstract string[] LineOf(int node, string folder);
}

/// <summary>Where and how a real program runs.</summary>
/// <param name="Program">One of <see cref="ProgramCluster.Names"/>.</param>
/// <param name="Network">The addresses of its members.</param>
internal sealed record ProgramSetup(string Program, ProgramNetwork Network)
{
    /// <summary>Returns the path of an executable. Default: it is in PATH.</summary>
    public Func<string, string> Find { get; init; } = name => name;

    /// <summary>Whether timeouts are shorter than the program's defaults, and outages are not prolonged.</summary>
    public bool IsQuick { get; init; }
}
