namespace GossipLab.Benchmarks.Visitors;

/// <summary>A place where visitors can start work: what a hostile visitor does there, and an honest one.</summary>
/// <param name="name">The name in the table.</param>
/// <param name="routes">The routes of the dashboard that lead to this kind of work.</param>
public abstract class Surface(string name, params string[] routes)
{
    /// <summary>Number of tabs that a hostile visitor opens.</summary>
    internal const int Tabs = 6;

    /// <summary>The name in the table.</summary>
    public string Name => name;

    /// <summary>The routes of the dashboard that lead to this kind of work.</summary>
    public IReadOnlyList<string> Routes => routes;

    /// <summary>Creates all surfaces. Each serves one measurement.</summary>
    public static IReadOnlyList<Surface> CreateAll() =>
    [
        new LabSurface(), new LinkSurface(), new EmbedSurface(), UploadSurface.OfLessons(), UploadSurface.OfStories(),
        new BuildSurface(), new TuneSurface(), new DiagnoseSurface(), new SweepSurface(), new DesignSurface(),
        new ClassBranchSurface(), new ClassAnswerSurface(), new ExportSurface(), PortSurface.OfWatch(),
        PortSurface.OfNode(),
    ];

    /// <summary>Prepares what both visitors will use.</summary>
    internal virtual Task<Target> PrepareAsync(Venue venue) => Task.FromResult(venue.Dashboard);

    /// <summary>Completes when the attack is under way. It lasts until the visitor is disposed.</summary>
    internal abstract Task AttackAsync(Guest hostile);

    /// <summary>Does the honest task once, and returns for how long the visitor waited.</summary>
    /// <param name="honest">The visitor.</param>
    /// <param name="round">Differs in each call, so that no result has to come from a cache.</param>
    internal abstract Task<TimeSpan> VisitAsync(Guest honest, int round);
}
