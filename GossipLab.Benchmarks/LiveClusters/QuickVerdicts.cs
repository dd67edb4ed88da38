namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>A part of the table of verdicts on loopback addresses and with short timeouts, for tests.</summary>
public static class QuickVerdicts
{
    /// <summary>Returns a cell for each fault.</summary>
    /// <param name="program">The name of the program, such as "Serf".</param>
    /// <param name="faults">The faults; a partition is not possible.</param>
    /// <param name="find">Returns the path of an executable.</param>
    public static async Task<IReadOnlyList<VerdictCell>> RunAsync(
        string program, IEnumerable<string> faults, Func<string, string> find) => await VerdictTable.RunAsync(
        new ProgramSetup(program, await ProgramNetwork.CreateAsync(ProgramCluster.Addresses))
        {
            Find = find, IsQuick = true,
        }, faults, TextWriter.Null);
}
