using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// Adds flags to a command line. The characters beside a flag do not tell how it is separated from the next one:
/// <c>"--a"</c> can be an item of a list or the value of a variable. So there are several ways, and the writer takes
/// the first one that it can read back.
/// </summary>
internal static class FlagInsertion
{
    /// <summary>Returns the ways to add flags, the one that looks most like the other flags first.</summary>
    /// <param name="reading">The command line.</param>
    /// <param name="missing">Names and values of the new flags.</param>
    public static IEnumerable<TextEdit> BesideOthers(
        SettingReading reading, IReadOnlyList<(string Name, string Value)> missing)
    {
        var text = CommentMask.Apply(reading.Found.Text.Text);
        var prefix = missing[0].Name.Split('.')[0] + ".";
        var model = reading.Format.Keys.Select(key => reading.Find(key)?.Entry).MaxBy(entry => entry?.KeyAt)
            ?? reading.Root.Entries.First(flag => flag.Key.StartsWith(prefix, StringComparison.Ordinal));
        var dashes = text[model.KeyAt + 1] == '-' ? "--" : "-";
        return Before(text, model, [.. missing.Select(one => $"{dashes}{one.Name}={one.Value}")]);
    }

    /// <summary>Returns the ways to add one flag after the command of an agent.</summary>
    /// <param name="reading">The command line.</param>
    /// <param name="agent">The command.</param>
    /// <param name="word">The flag as a word of a shell.</param>
    /// <param name="item">The flag as an item of a list.</param>
    public static IEnumerable<TextEdit> AfterAgent(
        SettingReading reading, AgentCommandLine agent, string word, string item)
    {
        var text = CommentMask.Apply(reading.Found.Text.Text);
        var end = agent.EndIn(text);
        if (!agent.TakesQuotedFlag(reading.Found.Text, end))
        {
            yield break;
        }

        if (end < text.Length && text[end] is '"' or '\'')
        {
            var quote = text[end];
            var escaped = item.Replace("\"", "\\\"", StringComparison.Ordinal);
            yield return new TextEdit(end + 1, 0, $", {quote}{(quote == '"' ? escaped : item)}{quote}");
        }

        yield return new TextEdit(end, 0, $" {word}");
        yield return new TextEdit(end, 0, $", '{item}'");
    }

    /// <summary>Returns the edit that adds a flag whose value is the next word or the next item of a list.</summary>
    /// <param name="text">The command line.</param>
    /// <param name="model">Such a flag. Its key begins after its two dashes.</param>
    /// <param name="name">The name of the new flag, without dashes.</param>
    /// <param name="value">Its value.</param>
    /// <returns>Null if the model and its value may be one argument, which cannot hold a second flag.</returns>
    public static TextEdit? BeforePair(string text, ConfigurationEntry model, string name, string value)
    {
        var between = text[(model.KeyAt + model.Key.Length)..model.Start];
        var quote = between[0] is '"' or '\'' ? between[..1] : "";
        if (between.AsSpan().ContainsAny(',', '-'))
        {
            var item = quote.Length > 0 ? $"{quote}{value}{quote}" : $"\"{value}\"";
            return new TextEdit(model.KeyAt, 0, $"{name}{between}{item}{between[quote.Length..]}{quote}--");
        }

        var before = CommentMask.Apply(text).AsSpan(0, model.KeyAt - 2);
        var isWord = before is [.., ' ' or '\t' or '\n']
            && before.TrimEnd() is not ([] or [.., ',' or '['] or [.., ' ', '-'] or [.., '\n', '-'] or ['-']);
        return isWord ? new TextEdit(model.KeyAt, 0, $"{name} {value} --") : null;
    }

    private static IEnumerable<TextEdit> Before(string text, ConfigurationEntry model, string[] flags)
    {
        var line = model.KeyAt == 0 ? 0 : text.LastIndexOf('\n', model.KeyAt - 1) + 1;
        var end = text.IndexOf('\n', model.End) is >= 0 and var found ? found : text.Length;

        // A value that is not read, such as [$(POD_IP)]:9094, can go on after a bracket or a comma.
        var rest = text.AsSpan(model.End..end).IndexOfAny(" \t\"'") is >= 0 and var stop ? model.End + stop : end;
        var before = text[line..model.KeyAt];
        var after = text[rest..end].TrimEnd();
        var quote = before is [.., '"' or '\''] ? before[^1..] : "";
        var isList = quote.Length > 0 && after.StartsWith(quote, StringComparison.Ordinal);
        var list = EnclosingBracket(text, model.KeyAt);
        var comma = list == '[' && !IsNixList(text, model.End) ? "," : "";
        if (before.AsSpan().Trim(" \t-\"'").Length == 0 && after.AsSpan().Trim(" \t\\,\"'").Length == 0
            && (line > 0 || end < text.Length || before.Contains('-', StringComparison.Ordinal)))
        {
            var lineEnd = text.AsSpan(0, end).EndsWith("\r") ? "\r\n" : "\n";
            var isContinued = text.AsSpan(0, line).TrimEnd().EndsWith("\\") || after.EndsWith('\\');
            yield return Each(line, flag => $"{before}{flag}{quote}{comma}{(isContinued ? " \\" : "")}{lineEnd}");
        }

        if (isList)
        {
            yield return Each(model.KeyAt, flag => $"{flag}{quote}{comma} {quote}");
        }

        yield return Each(model.KeyAt, flag => $"{flag} ");
        yield return Each(model.KeyAt, flag => $"{flag}, ");

        TextEdit Each(int at, Func<string, string> write) => new(at, 0, string.Concat(flags.Select(write)));
    }

    // Returns the last opening bracket before a position that is not closed; 0 if there is none.
    private static char EnclosingBracket(string text, int at)
    {
        var closed = 0;
        while (--at >= 0)
        {
            if (text[at] is ']' or ')')
            {
                closed++;
            }
            else if (text[at] is '[' or '(')
            {
                closed--;
            }

            if (closed < 0)
            {
                return text[at];
            }
        }

        return '\0';
    }

    // Nix has no commas in lists, and a semicolon after them.
    private static bool IsNixList(string text, int at) =>
        text.IndexOf("];", at, StringComparison.Ordinal) is >= 0 and var end
        && text.AsSpan(text.LastIndexOf('[', at - 1)..end) is var list
        && !list.Contains("\",", StringComparison.Ordinal) && !list.Contains("',", StringComparison.Ordinal);
}
