using System.ComponentModel;
using System.Diagnostics;

namespace GossipLab.Cli.Setup;

/// <summary>Opens an address in the user's browser.</summary>
internal static class DefaultBrowser
{
    // A browser in the session of the terminal would end with Ctrl+C, and write its messages there.
    private const string Detach = """
        command -v "$1" >/dev/null || exit 1
        $(command -v setsid) "$@" </dev/null >/dev/null 2>&1 &
        """;

    /// <summary>Starts the program that the variable BROWSER names, or else the default browser.</summary>
    /// <returns>False if there is no such program, or no screen.</returns>
    public static bool TryOpen(string address)
    {
        try
        {
            if (OperatingSystem.IsWindows())
            {
                using var browser = Process.Start(new ProcessStartInfo(address) { UseShellExecute = true });
                return true;
            }

            if (FindOpener(Environment.GetEnvironmentVariable) is not { } opener)
            {
                return false;
            }

            using var shell = Process.Start("/bin/sh", ["-c", Detach, "sh", opener, address]);
            shell.WaitForExit();
            return shell.ExitCode == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }

    /// <summary>Returns the program that opens an address on Linux or macOS; null if there is no screen.</summary>
    /// <param name="variable">Reads an environment variable.</param>
    public static string? FindOpener(Func<string, string?> variable)
    {
        if (variable("BROWSER") is [_, ..] chosen && !chosen.AsSpan().ContainsAny(':', '%'))
        {
            return chosen;
        }

        if (OperatingSystem.IsMacOS())
        {
            return "open";
        }

        // Without a screen, xdg-open would start a text browser. It understands lists and patterns in BROWSER.
        return variable("DISPLAY") is [_, ..] || variable("WAYLAND_DISPLAY") is [_, ..] ? "xdg-open" : null;
    }
}
