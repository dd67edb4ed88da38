using System.Buffers;

namespace GossipLab.Core.Diagnosis;

/// <summary>Recognizes the program of a log. Of several programs or pools, it chooses the one with problems.</summary>
internal sealed class ProgramMarks
{
    private static readonly (string Text, string Program)[] Marks =
        [.. LogProgram.All.SelectMany(program => program.Marks.Select(mark => (mark, program.Name)))];

    private static readonly SearchValues<string> Texts =
        SearchValues.Create([.. Marks.Select(mark => mark.Text)], StringComparison.Ordinal);

    private readonly Dictionary<string, long> _problems = []; // By the names of the programs that were seen.

    /// <summary>Looks for a mark in a line.</summary>
    public void Add(ReadOnlySpan<char> line, bool isProblem)
    {
        if (line.IndexOfAny(Texts) is not (>= 0 and var start))
        {
            return;
        }

        foreach (var (text, program) in Marks)
        {
            if (line[start..].StartsWith(text))
            {
                _problems[program] = _problems.GetValueOrDefault(program) + (isProblem ? 1 : 0);
            }
        }
    }

    /// <summary>Returns the program that fits the lines best.</summary>
    public LogProgram Choose()
    {
        var best = LogProgram.All.Where(one => _problems.ContainsKey(one.Name)).MaxBy(one => _problems[one.Name]);

        // After its start, Tempo writes the same lines as Loki.
        return best == LogProgram.Loki && _problems.ContainsKey(LogProgram.Tempo.Name)
            ? LogProgram.Tempo : best ?? LogProgram.Memberlist;
    }
}
