using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes;

/// <summary>
/// Runs user code and remembers each turn, so that going back in time and second simulations need no process. For a new
/// input after an old turn it starts a process, repeats the inputs so far, and compares what it writes. Thread-safe.
/// </summary>
/// <param name="host">Starts the processes; disposed with this object.</param>
/// <param name="maxBytes">Memory for the turns. When it is used up, each node stops at its next new input.</param>
public sealed class RememberedCode(INodeHost host, long maxBytes) : IUserCode, IDisposable
{
    private const int BytesPerTurn = 300;
    private const int BytesPerLine = 150;
    private const int MaxAttempts = 3;

    private readonly Lock _lock = new();
    private readonly Dictionary<(UserNodeTurn? Previous, TurnInput Input), UserNodeTurn> _turns = [];

    // One process for each node, with the turn at which it stands.
    private readonly Dictionary<int, (IRunningNode Process, UserNodeTurn? Last)> _running = [];
    private bool _isDisposed;

    /// <summary>Estimated memory of the turns, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>Returns whether nobody waits for the run, so that its inputs are not repeated. Default never.</summary>
    public Func<bool>? IsAbandoned { get; init; }

    /// <inheritdoc/>
    public UserNodeTurn Next(UserNodeTurn? previous, TurnInput input)
    {
        YieldPoint.Pass();
        lock (_lock)
        {
            if (_turns.TryGetValue((previous, input), out var known))
            {
                return known;
            }

            var turn = new UserNodeTurn(previous, input, FindRefusal() ?? Run(previous, input));
            Bytes += BytesPerTurn + turn.Output.Sum(line => BytesPerLine + 2L * line.Body.Length)
                + turn.Log.Sum(line => BytesPerLine + 2L * line.Length);
            if (_running.Remove(input.Node.Index, out var running))
            {
                Keep(running.Process, turn);
            }

            _turns[(previous, input)] = turn;
            return turn;
        }
    }

    private TurnOutput? FindRefusal()
    {
        if (_isDisposed)
        {
            return TurnOutput.Failed("This run is closed.");
        }

        if (Bytes > maxBytes)
        {
            return TurnOutput.Failed($"The messages of this run take more than {maxBytes >> 20} MB, "
                + "which is the limit. Send less, or start the run again.");
        }

        return null;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var (process, _) in _running.Values)
            {
                process.Dispose();
            }

            _running.Clear();
            _isDisposed = true;
            host.Dispose();
        }
    }

    private static TurnOutput? Give(IRunningNode process, UserNodeTurn? previous, TurnInput input)
    {
        var skew = (previous?.First.Input ?? input).ClockSkew;
        var output = process.Turn(input.At + skew, input.Line?.ToInput(previous?.Number ?? 0));
        return output?.Wake < Instant.Max && skew > TimeSpan.Zero ? output with { Wake = output.Wake - skew } : output;
    }

    private void Keep(IRunningNode process, UserNodeTurn turn)
    {
        if (turn.Error is null)
        {
            _running[turn.Input.Node.Index] = (process, turn);
        }
        else
        {
            process.Dispose();
        }
    }

    private TurnOutput Run(UserNodeTurn? previous, TurnInput input)
    {
        if (previous is not null && _running.TryGetValue(input.Node.Index, out var running) && running.Last == previous
            && Give(running.Process, previous, input) is { } output)
        {
            return output;
        }

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (Replay(previous, input) is { } replayed)
            {
                return replayed;
            }
        }

        return TurnOutput.Failed("This server runs too many scripts at the moment. Try again in a minute.");
    }

    private TurnOutput? Replay(UserNodeTurn? previous, TurnInput input)
    {
        if (_running.Remove(input.Node.Index, out var old))
        {
            old.Process.Dispose();
        }

        var process = host.Start(input.Node, (previous?.First.Input ?? input).Seed);
        _running[input.Node.Index] = (process, null);
        var earlier = new Stack<UserNodeTurn>();
        for (var turn = previous; turn is not null; turn = turn.Previous)
        {
            earlier.Push(turn);
        }

        foreach (var turn in earlier)
        {
            YieldPoint.Pass();
            if (IsAbandoned?.Invoke() == true)
            {
                return TurnOutput.Failed("The script was stopped because nobody watched it. Start the run again.");
            }

            if (Give(process, turn.Previous, turn.Input) is not { } again)
            {
                return null;
            }

            if (turn.FindDifference(new UserNodeTurn(turn.Previous, turn.Input, again)) is { } difference)
            {
                return again.Error is null ? TurnOutput.Failed($"The node is not repeatable. {difference}")
                    : again with { Lines = [] };
            }
        }

        return Give(process, previous, input);
    }
}
