using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>Plays one run after the other on the calling thread, in virtual time.</summary>
/// <param name="open">Returns the code for one run. If it is disposable, it is disposed after that run.</param>
public sealed class SerialPlayer(Func<IUserCode> open) : IRunPlayer
{
    private IEnumerator<Scenario>? _scenarios;
    private ChallengeRun? _run;
    private IUserCode? _code;

    /// <inheritdoc/>
    public Instant? Reached => _run?.Now;

    /// <inheritdoc/>
    public bool PlayOn(RunBatch batch, Func<bool> goesOn)
    {
        _scenarios ??= batch.Scenarios.GetEnumerator();
        while (_run is not null || _scenarios.MoveNext())
        {
            _code ??= open();
            _run ??= new ChallengeRun(batch.Challenge, _scenarios.Current, _code);
            var run = _run;
            if (!run.Continue(goesOn))
            {
                return false;
            }

            CloseRun();
            if (!batch.Take(run))
            {
                break;
            }
        }

        Dispose();
        return true;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        CloseRun();
        _scenarios?.Dispose();
        _scenarios = null;
    }

    private void CloseRun()
    {
        (_code as IDisposable)?.Dispose();
        _code = null;
        _run = null;
    }
}
