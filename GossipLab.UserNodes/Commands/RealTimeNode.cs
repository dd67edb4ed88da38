using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Commands;

/// <summary>
/// Any executable, in real time. Each turn waits until the clock has reached its time. A timer collects the output:
/// each millisecond after the last line, and later every 8 ms. No two nodes do that in the same microsecond, so a
/// record gives the same events again.
/// </summary>
internal sealed class RealTimeNode : IRunningNode
{
    private const int MaxPollMilliseconds = 8;
    private static readonly TimeSpan MaxStart = TimeSpan.FromSeconds(10);

    private readonly CommandProcess _process;
    private readonly NodeId _node;
    private readonly RunClock _clock;
    private volatile bool _hasWritten;
    private bool _isStarting = true;
    private Instant _lastLine;
    private string? _unsent;

    /// <param name="process">The process that has just started; disposed with the node.</param>
    /// <param name="node">The node that runs it.</param>
    /// <param name="clock">The time of the run. It stands still until the process has written something.</param>
    public RealTimeNode(CommandProcess process, NodeId node, RunClock clock)
    {
        _node = node;
        _clock = clock;
        _process = process;
        _process.Follow(_process.Output, text =>
        {
            _process.Write(text.Span);
            _hasWritten = true;
        });
    }

    public TurnOutput Turn(Instant now, string? line)
    {
        if (!_isStarting && _clock.Advance(now) is { Ticks: > 0 } wait)
        {
            Thread.Sleep((int)Math.Ceiling(wait.TotalMilliseconds));
        }

        if (line is null)
        {
            return _process.HasClosedOutput ? _process.End("The node does not read its input.") : Collect(now);
        }

        _process.Send(line);
        _process.EndTurn();
        if (_isStarting)
        {
            _isStarting = false;
            SpinWait.SpinUntil(() => _hasWritten || _process.HasClosedOutput, MaxStart);
            _clock.Resume(now);
        }

        _lastLine = now;
        return new TurnOutput([], [], NextPoll(now)) { Unsent = _unsent };
    }

    public void Dispose() => _process.Dispose();

    private TurnOutput Collect(Instant now)
    {
        var output = _process.Take(Instant.Max);
        _unsent = output.Unsent;
        if (output.Lines.Count > 0)
        {
            _lastLine = now;
        }

        return output with { Wake = NextPoll(now) };
    }

    // Idle nodes of a run are asked in the same millisecond, so that its thread wakes once for all.
    private Instant NextPoll(Instant now)
    {
        var idle = (ulong)Math.Clamp((now - _lastLine).TotalMilliseconds / 2, 1, MaxPollMilliseconds);
        var gap = TimeSpan.MicrosecondsPerMillisecond << (int)ulong.Log2(idle);
        return new Instant(((now.Microseconds - _node.Index) / gap + 1) * gap + _node.Index);
    }
}
