using System.Globalization;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Commands;

/// <summary>
/// A user node under a shim. A turn begins with the line "TIME INPUT". Within the output, the shim writes notes between
/// the characters 1 and 2, which JSON never has: L and text of the log, U and output that is not flushed, or W and the
/// next timer, which ends the turn.
/// </summary>
internal sealed class ShimNode(CommandProcess process) : IRunningNode
{
    private const int MaxNoteLength = 4_000;

    private readonly CommandProcess _process = process;
    private readonly StringBuilder _note = new();

    public TurnOutput Turn(Instant now, string? line)
    {
        _process.Send(FormattableString.Invariant($"{now.Microseconds} {line}"));
        for (var isNote = false; _process.Output.Read() is >= 0 and var letter;)
        {
            if (letter == 1)
            {
                isNote = true;
                _note.Clear();
            }
            else if (letter == 2 && isNote)
            {
                isNote = false;
                if (_note.ToString() is ['W', .. var time]
                    && long.TryParse(time, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var wake))
                {
                    _process.EndTurn();
                    return _process.Take(wake < 0 ? Instant.Max : new Instant(wake));
                }

                TakeNote(_note.ToString());
            }
            else if (isNote && (_note.Length < MaxNoteLength || letter == '\n'))
            {
                _note.Append((char)letter);
            }
            else if (!isNote && !_process.Write([(char)letter]))
            {
                return _process.Take(Instant.Max);
            }
        }

        return _process.End("The node has not waited for 20 s, so virtual time cannot go on. Is this an endless "
            + "loop? If it waits in a way that the shim does not know, use --real-time.");
    }

    public void Dispose() => _process.Dispose();

    private void TakeNote(string note)
    {
        if (note is ['U', .. var unflushed])
        {
            _process.NoteUnflushed(unflushed);
        }
        else
        {
            _process.Log(note.AsSpan(Math.Min(1, note.Length)));
        }
    }
}
