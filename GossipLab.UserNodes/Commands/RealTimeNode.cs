using System.Diagnostics;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Commands;

/// <summary>
/// Any executable, in real time. Each turn waits until the clock has reached its time, and a timer collects the output
/// every 2 ms. No two nodes do that in the same microsecond, so a record gives the same events again.
/// </summary>
internal sealed class RealTimeNode : IRunningNode
{
    private const int PollMicroseconds = 2_000;
    private static readonly TimeSpan MaxStart = TimeSpan.FromSeconds(10);

    private readonly CommandProcess _process;
    private readonly NodeId _node;
    private readonly Stopwatch _clock;
    private readonly UserCommand _command;
    private volatile bool _hasWritten;
    private bool _isStarting = true;

    /// <param name="start">The command to start.</param>
    /// <param name="node">The node that runs it.</param>
    /// <param name="clock">The time of the run. It stands still while a user node starts.</param>
    /// <param name="command">Is told how far the run is behind the clock.</param>
    public RealTimeNode(ProcessStartInfo start, NodeId node, Stopwatch clock, UserCommand command)
    {
        _node = node;
        _clock = clock;
        _command = command;
        clock.Stop();
        _process = new CommandProcess(start);
        _process.Follow(_process.Output, text =>
        {
            _process.Write(text.Span);
            _hasWritten = true;
        });
    }

    public TurnOutput Turn(Instant now, string? line)
    {
        _clock.Start();
        var delay = _clock.Elapsed - (now - Instant.Zero);
        if (delay > _command.MaxDelay)
        {
            _command.MaxDelay = delay;
        }

        Thread.Sleep(delay < TimeSpan.Zero ? -delay : TimeSpan.Zero);
        var polls = (now.Microseconds - _node.Index) / PollMicroseconds;
        var next = new Instant((polls + 1) * PollMicroseconds + _node.Index);
        if (line is null)
        {
            return _process.HasExited ? _process.End("The node does not read its input.") : _process.Take(next);
        }

        _process.Send(line);
        _process.EndTurn();
        if (_isStarting)
        {
            _isStarting = false;
            _clock.Stop();
            SpinWait.SpinUntil(() => _hasWritten || _process.HasExited, MaxStart);
            _clock.Start();
        }

        return new TurnOutput([], [], next);
    }

    public void Dispose() => _process.Dispose();
}
