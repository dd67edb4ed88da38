using GossipLab.Programs;
using GossipLab.Programs.Scripts;
using GossipLab.Simulation.Programs;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>Runs the script of a lab's present run, if its scenario has one.</summary>
/// <param name="sandbox">Runs scripts; null if the server runs none.</param>
internal sealed class LabScript(ScriptSandbox? sandbox) : IDisposable
{
    private RememberedProgram? _program;

    /// <summary>Estimated memory of what the script has written, in bytes.</summary>
    public long Bytes => _program?.Bytes ?? 0;

    /// <summary>Ends the script of the run before, and returns the scenario with its own script attached.</summary>
    public Scenario Start(Scenario scenario)
    {
        Dispose();
        return scenario.Program is { Script: { } script } setup && sandbox is not null
            ? ProgramProtocol.Attach(scenario, setup, _program = sandbox.Open(script)) : scenario;
    }

    public void Dispose()
    {
        _program?.Dispose();
        _program = null;
    }
}
