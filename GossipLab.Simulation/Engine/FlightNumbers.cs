using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// Numbers the messages of a run. The answer to a ping has the number after that of the ping, even if other messages
/// are sent in between. So the numbers are the same whether or not an answered ping passes the event queue.
/// </summary>
internal sealed class FlightNumbers
{
    // Number of the answer to the ping that a node is handling; 0 if there is none, or if it was sent.
    private long _answer;

    /// <summary>The highest number that is used or reserved.</summary>
    public long Last { get; set; }

    public void BeginTimerTurn() => _answer = 0;

    public void BeginMessageTurn(MessageKind kind, long flight) => _answer = kind == MessageKind.Ping ? flight + 1 : 0;

    /// <summary>Returns the number of a message that is sent now.</summary>
    public long Next(MessageKind kind)
    {
        if (kind == MessageKind.Ack && _answer > 0)
        {
            var answer = _answer;
            _answer = 0;
            return answer;
        }

        Last += kind == MessageKind.Ping ? 2 : 1;
        return kind == MessageKind.Ping ? Last - 1 : Last;
    }
}
