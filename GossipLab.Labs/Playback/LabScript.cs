using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Labs.Playback;

/// <summary>Runs the script of a lab's present run, if its scenario has one.</summary>
/// <param name="sandbox">Runs scripts; null if the server runs none.</param>
/// <param name="owner">The visitor for whom it runs.</param>
internal sealed class LabScript(ScriptSandbox? sandbox, ScriptOwner owner) : IDisposable
{
    private RememberedCode? _code;

    /// <summary>Estimated memory of what the script has written, in bytes.</summary>
    public long Bytes => _code?.Bytes ?? 0;

    /// <summary>Ends the script of the run before, and returns the scenario with its own script attached.</summary>
    public Scenario Start(Scenario scenario)
    {
        Dispose();
        if (scenario.UserCode is not { Script: { } script } setup || sandbox is null)
        {
            return scenario;
        }

        _code = sandbox.Open(script, owner);
        return UserNodeProtocol.Attach(scenario, setup, _code);
    }

    public void Dispose()
    {
        _code?.Dispose();
        _code = null;
    }
}
