using System.Diagnostics;

namespace GossipLab.Tests.TestKit;

/// <summary>Runs external programs.</summary>
internal static class ExternalProcess
{
    /// <summary>Runs a program to its end and returns its exit code and its output.</summary>
    /// <param name="start">The program, its arguments and its working directory.</param>
    /// <param name="limit">Maximum duration. After it, the program is killed and an exception is thrown.</param>
    /// <param name="cancel">Kills the program when canceled.</param>
    public static async Task<(int Code, string Output)> RunAsync(
        ProcessStartInfo start, TimeSpan limit, CancellationToken cancel)
    {
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        using var process = Process.Start(WithoutTestVariables(start))!; // Start throws if it fails.
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        late.CancelAfter(limit);
        try
        {
            var output = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(late.Token), process.StandardError.ReadToEndAsync(late.Token));
            await process.WaitForExitAsync(late.Token);
            return (process.ExitCode, string.Concat(output));
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    /// <summary>
    /// Makes all .NET programs that the tests start spend less time in the JIT compiler. They live for seconds, so only
    /// their most frequent methods are worth optimizing.
    /// </summary>
    public static void StartFaster()
    {
        // These two are from launchSettings.json, and are meant for this process only.
        Environment.SetEnvironmentVariable("DOTNET_GCgen0size", null);
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", null);

        Environment.SetEnvironmentVariable("DOTNET_EnableWriteXorExecute", "0");
        Environment.SetEnvironmentVariable("DOTNET_EnableDiagnostics", "0");
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "4000"); // hexadecimal
        Environment.SetEnvironmentVariable("DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0");
    }

    /// <summary>Removes the environment variables that a test run sets for its own tools.</summary>
    public static ProcessStartInfo WithoutTestVariables(ProcessStartInfo start)
    {
        foreach (var name in start.Environment.Keys.Where(IsOfTestRun).ToList())
        {
            start.Environment.Remove(name);
        }

        start.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        return start;
    }

    // With CI=true a build would run the analyzers, which have already checked the same sources.
    private static bool IsOfTestRun(string name) => name == "CI"
        || name.StartsWith("MSBUILD", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("TESTINGPLATFORM", StringComparison.Ordinal)
        || name.StartsWith("ASPNETCORE_", StringComparison.Ordinal);
}
