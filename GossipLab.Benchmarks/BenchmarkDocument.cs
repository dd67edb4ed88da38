using System.Text.RegularExpressions;

namespace GossipLab.Benchmarks;

/// <summary>
/// Reads and writes docs/reference/BENCHMARKS.md. Each of its parts is written by its own command.
/// </summary>
internal static partial class BenchmarkDocument
{
    private const string NodesLead = """
        # Real nodes

        Written by `dotnet run -c Release --project GossipLab.Benchmarks -- nodes throughput`. The nodes are processes
        on one machine without data folders. They run SWIM with memberlist's LAN settings in addition to the gossip;
        requests come from 16 clients on the same machine. The article's program, written in Go, took 2.65 s with 4
        nodes and 3.79 s with 10 (means of 8 writes; its settings are those of "usual"). The time is random: a
        simulation of "usual" with 2,000 seeds has medians of 1.9 s with 4 nodes (p5 to p95: 0.6 to 3.5 s), 4.4 s with
        10 (2.6 to 7.0 s) and 8.2 s with 50 (6.2 to 11.1 s), so means of 24 writes differ by half a second.

        """;

    /// <summary>Path of the docs folder.</summary>
    public static string Docs => Path.Combine(FindRoot(), "docs");

    private static string File => Path.Combine(Docs, "reference", "BENCHMARKS.md");

    /// <summary>Replaces the part about real nodes.</summary>
    public static void WriteNodes(string table) => Replace(NodesLead.TrimEnd() + "\n" + table);

    /// <summary>Replaces one part of the document. A part that does not exist yet is added at the end.</summary>
    /// <param name="part">The new part. Its first line is a heading of the first level, which identifies it.</param>
    public static void Replace(string part)
    {
        var parts = Parts().Split(Read()).Where(old => old.Length > 0).ToList();
        var place = parts.FindIndex(old => old.Split('\n')[0] == part.Split('\n')[0]);
        if (place < 0)
        {
            parts.Add(part);
        }
        else
        {
            parts[place] = part;
        }

        System.IO.File.WriteAllText(File, string.Join("\n\n", parts.Select(text => text.Trim())) + "\n");
    }

    [GeneratedRegex("^(?=# )", RegexOptions.Multiline)]
    private static partial Regex Parts();

    private static string Read() => System.IO.File.Exists(File) ? System.IO.File.ReadAllText(File) : string.Empty;

    /// <summary>Finds the folder of the solution, wherever the program was started.</summary>
    public static string FindRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (System.IO.File.Exists(Path.Combine(folder.FullName, "GossipLab.sln")))
            {
                return folder.FullName;
            }
        }

        throw new DirectoryNotFoundException("GossipLab.sln was not found in any folder above the program");
    }
}
