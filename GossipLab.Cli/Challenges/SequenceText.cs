using GossipLab.Analysis.Challenges;

namespace GossipLab.Cli.Challenges;

/// <summary>Draws a sequence diagram with ASCII characters: time runs down, and each party is a column.</summary>
internal static class SequenceText
{
    private const int TimeWidth = 10;
    private const int ColumnWidth = 7;

    // The line of a party stands under the second letter of its name.
    private const int Inset = 1;

    /// <summary>Returns the lines of the diagram.</summary>
    public static IEnumerable<string> Draw(MessageSequence sequence)
    {
        var names = string.Concat(sequence.Parties.Select(party => party.PadRight(ColumnWidth - 1) + " "));
        yield return $"{"",TimeWidth}  {names}".TrimEnd();
        foreach (var step in sequence.Steps)
        {
            var note = step switch
            {
                { Note: null } => "",
                { Mark: StepMark.Evidence } => $"  <== {step.Note}",
                _ => $"  ({step.Note})",
            };
            yield return $"{step.At,TimeWidth}  {ArrowOf(step, [.. sequence.Parties])}  {step.Text}{note}";
        }

        if (sequence.Omitted > 0)
        {
            var others = sequence.Omitted == 1 ? "1 other message is" : FormattableString.Invariant(
                $"{sequence.Omitted:N0} other messages are");
            yield return $"{"",TimeWidth}  {others} not shown.";
        }
    }

    private static string ArrowOf(MessageStep step, List<string> parties)
    {
        var row = new char[Inset + (parties.Count - 1) * ColumnWidth + 2];
        Array.Fill(row, step.From is null ? '~' : ' ');
        for (var column = 0; column < parties.Count; column++)
        {
            row[Inset + column * ColumnWidth] = '|';
        }

        if (step is { From: { } sender, To: { } receiver })
        {
            var from = Inset + parties.IndexOf(sender) * ColumnWidth;
            var to = Inset + parties.IndexOf(receiver) * ColumnWidth;
            DrawArrow(row, from, to, isLost: step.Mark == StepMark.Lost);
        }

        return new string(row);
    }

    private static void DrawArrow(char[] row, int from, int to, bool isLost)
    {
        var direction = Math.Sign(to - from);
        if (direction == 0)
        {
            row[from + 1] = '<'; // A message to itself.
            return;
        }

        var tip = to - direction * (isLost ? 3 : 1);
        for (var place = from + direction; place != tip; place += direction)
        {
            row[place] = '-';
        }

        var head = direction > 0 ? '>' : '<';
        row[tip] = isLost ? 'x' : head;
    }
}
