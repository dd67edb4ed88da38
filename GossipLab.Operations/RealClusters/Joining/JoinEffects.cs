using GossipLab.Analysis.Programs;

namespace GossipLab.Operations.RealClusters.Joining;

/// <summary>What a visiting member changes in the cluster of a program, to be said before a join.</summary>
public static class JoinEffects
{
    /// <summary>Returns one or two sentences.</summary>
    /// <param name="program">The name of the program, as it was recognized.</param>
    public static string Of(string program) =>
        (ProgramCatalog.Find(program)?.JoinEffect ?? ProgramCatalog.Library.JoinEffect)!; // The library has one.
}
