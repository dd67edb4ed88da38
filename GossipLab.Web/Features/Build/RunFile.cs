using System.Text;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Build;

/// <summary>Writes runs of challenges, which can have more commands than a file may have.</summary>
internal static class RunFile
{
    /// <summary>Maximum size of a failure in the browser's storage, which must leave room for the code.</summary>
    public const int MaxKeptBytes = 100_000;

    /// <summary>Returns the text of a run; null if it is larger than a limit, or could not be read again.</summary>
    public static string? Write(Scenario scenario, int maxBytes)
    {
        if (scenario.Commands.Count > Scenario.MaxCommands)
        {
            return null;
        }

        var text = ScenarioJson.Write(scenario);
        return Encoding.UTF8.GetByteCount(text) <= maxBytes ? text : null;
    }
}
