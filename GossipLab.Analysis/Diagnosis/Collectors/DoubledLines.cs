using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Notices that each line of a log arrives twice: through two collectors, or also through syslog.</summary>
internal sealed class DoubledLines
{
    private readonly List<char> _last = [];
    private bool _awaitsCopy;
    private bool _hasSingleLine;
    private bool _hasSyslogCopies;

    /// <summary>Records a line about the cluster, and returns whether it is the copy of another.</summary>
    public bool IsCopy(ReadOnlySpan<char> line, TimeSpan? time)
    {
        var last = CollectionsMarshal.AsSpan(_last);

        // A journal that is printed without its headers still has the copies for syslog.
        if (time is null && SyslogLine.CanBeCopy(line))
        {
            _hasSyslogCopies |= last.EndsWith(line);
            return _hasSyslogCopies;
        }

        if (time is not { Milliseconds: > 0 })
        {
            return false;
        }

        // A program can write a line twice within a millisecond, but not each of its lines.
        _hasSingleLine |= _awaitsCopy && !line.SequenceEqual(last);
        var isCopy = _awaitsCopy && !_hasSingleLine;
        _awaitsCopy = !isCopy;
        _last.Clear();
        _last.AddRange(line);
        return isCopy;
    }
}
