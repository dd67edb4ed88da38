using System.CommandLine;
using System.Diagnostics;
using static System.FormattableString;

namespace GossipLab.Benchmarks.Challenges;

/// <summary>Times <c>gossiplab challenge 3c</c> by the clock, with a program that passes it.</summary>
internal static class SeedBenchmark
{
    private const double MaxRatioOfSeeds = 2;

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var node = new Argument<FileInfo>("node") { Description = "An executable or a .wasm file" };
        node.AcceptExistingOnly();
        var against = new Option<FileInfo>("--against")
        {
            Description = "Takes turns with the gossiplab.dll of another build, in place of 1 seed against 20",
            HelpName = "DLL",
        }.AcceptExistingOnly();
        var command = new Command("seeds", "Times 20 seeds of the challenge 3c against one. Exits with code 1 if the "
            + "node does not pass, or if 20 seeds of an executable take more than twice as long.") { node, against };
        command.SetAction(given => Print(given.GetRequiredValue(node), given.GetValue(against)) ? 0 : 1);
        return command;
    }

    private static bool Print(FileInfo node, FileInfo? other)
    {
        var own = typeof(Cli.CommandLine).Assembly.Location;
        var isModule = node.Extension == ".wasm";
        string[] words = isModule ? [node.FullName] : ["--", node.FullName];
        if (isModule)
        {
            Measure(own, 1, words); // Compiles the module.
        }

        if (isModule && other is not null)
        {
            Measure(other.FullName, 1, words);
        }

        var first = other is null ? Measure(own, 1, words) : Measure(other.FullName, 20, words);
        var ratio = Measure(own, 20, words) / first;
        Console.WriteLine(Invariant($"ratio of the last two: {ratio:0.00}"));
        return isModule || other is not null ? ratio > 0 : ratio <= MaxRatioOfSeeds;
    }

    // Returns null if the node does not pass.
    private static TimeSpan? Measure(string program, int seeds, string[] words)
    {
        string[] arguments = [program, "challenge", "3c", "--seeds", $"{seeds}", .. words];
        var start = Stopwatch.GetTimestamp();
        using var process = Process.Start(new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true })
            ?? throw new InvalidOperationException("dotnet was not started");
        var verdict = process.StandardOutput.ReadToEnd().Split('\n')[0];
        process.WaitForExit();
        var took = Stopwatch.GetElapsedTime(start);
        Console.WriteLine(Invariant($"{took.TotalSeconds:0.0} s: {verdict}"));
        return process.ExitCode == 0 ? took : null;
    }
}
