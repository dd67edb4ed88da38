namespace GossipLab.Analysis.Programs.Akka;

/// <summary>The cluster of Akka, and of its fork Pekko.</summary>
internal static class AkkaProgram
{
    /// <summary>Akka on the JVM, and Akka.NET.</summary>
    public static ProgramDefinition Akka { get; } = new("akka", "Akka")
    {
        Settings = AkkaFormat.Akka,
    };

    /// <summary>Apache Pekko, which is simulated as Akka.</summary>
    public static ProgramDefinition Pekko { get; } = new("pekko", "Pekko")
    {
        Title = "Pekko, a fork of Akka",
        Settings = AkkaFormat.Pekko,
    };
}
