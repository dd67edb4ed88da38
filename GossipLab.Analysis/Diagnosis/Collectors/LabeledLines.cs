using System.Globalization;
using System.Text;
using System.Text.Json;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Reads lines whose added values have names: JSON, CSV with a header, and the output of logcli.</summary>
internal static class LabeledLines
{
    private const int MaxDepth = 3;
    private const int MaxFields = 100;
    private const long SecondsUntil1970 = 62_135_596_800;

    private static readonly string[] TextKeys = ["message", "line", "log", "textpayload", "content", "raw", "msg"];
    private static readonly string[] TimeKeys = ["realtimetimestamp", "timestamp", "time", "ts", "date", "datetime"];

    /// <summary>Reads an object of journalctl, logcli, Docker or Fluent Bit; null if the line is none.</summary>
    public static CollectedLine? TryReadJson(string line)
    {
        if (line is not ['{', .., '}'])
        {
            return null;
        }

        var fields = new List<LineField>();
        try
        {
            using var document = JsonDocument.Parse(line);
            Collect(document.RootElement, "", fields, MaxDepth);
            var isWrapper = document.RootElement.EnumerateObject()
                .Any(one => one.Name is "MESSAGE" or "log" or "line" or "textPayload");
            if (Unwrap(fields) is { } inner && (isWrapper || LogTime.HasFullDate(inner.Text)))
            {
                return WithHeaderOfJournal(inner);
            }
        }
        catch (Exception broken) when (broken is JsonException or InvalidOperationException)
        {
            return null;
        }

        // The program itself wrote the object. Most of its fields are about other members.
        return new CollectedLine(line, fields.FindAll(one => one.Key is "pod" or "podname" or "hostname"));
    }

    /// <summary>Reads <c>time {pod="a", job="b"} line</c>; null if the line has another form.</summary>
    public static CollectedLine? TryReadLabels(string line)
    {
        var space = line.IndexOf(' ', StringComparison.Ordinal);
        var rest = line.AsSpan(space + 1).TrimStart(' ');
        if (space < 0 || rest is not ['{', not '"', ..] || !LogTime.HasFullDate(line.AsSpan(0, space)))
        {
            return null;
        }

        var fields = new List<LineField>();
        rest = rest[1..];
        while (rest is not ['}', ..])
        {
            var equals = rest.IndexOf("=\"");
            var length = equals < 0 ? -1 : rest[(equals + 2)..].IndexOf('"');
            if (length < 0 || fields.Count == MaxFields)
            {
                return null;
            }

            var key = LineField.KeyOf(rest[..equals].ToString());
            fields.Add(new LineField(key, rest.Slice(equals + 2, length).ToString()));
            rest = rest[(equals + length + 3)..].TrimStart(", ");
        }

        return new CollectedLine(rest[1..].TrimStart(' ').ToString(), fields) { Time = line[..space] };
    }

    /// <summary>Returns a reader for the rows of a table; null if the line is no header of logs.</summary>
    public static Func<string, CollectedLine?>? TryReadHeader(string header)
    {
        foreach (var separator in ",;\t")
        {
            string[] keys = [.. Split(header, separator).Select(LineField.KeyOf)];
            if (keys.Length > 1 && keys.Intersect(TextKeys).Any() && !LogTime.TryFind(header, out _, out _)
                && !header.StartsWith('{'))
            {
                return row => Unwrap([.. keys.Zip(Split(row, separator), (key, cell) => new LineField(key, cell))]);
            }
        }

        return null;
    }

    private static CollectedLine? Unwrap(List<LineField> fields)
    {
        var all = new CollectedLine("", fields);
        if (TextKeys.Select(all.Find).FirstOrDefault(text => text is not null) is not { } line)
        {
            return null;
        }

        return new CollectedLine(line, fields.FindAll(one => !TextKeys.Contains(one.Key)))
        {
            Time = TimeKeys.Select(all.Find).Select(TimeOf).FirstOrDefault(time => time is not null),
        };
    }

    // The journal has the lines of all programs. Those of systemd belong to the unit that they are about.
    private static CollectedLine WithHeaderOfJournal(CollectedLine line)
    {
        if (line.Find("syslogidentifier") is not { } tag || line.Time is null)
        {
            return line;
        }

        var process = line.Find("pid") is { } id ? $"[{id}]" : "";
        var unit = tag == SupervisorLines.Tag ? line.Find("unit") : null;
        return line with
        {
            Text = $"{line.Time} {tag}{process}: {line.Text}",
            Fields = unit is null ? line.Fields : [new LineField("systemdunit", unit), .. line.Fields],
        };
    }

    // A number counts seconds since 1970, or thousandths, millionths or billionths of them.
    private static string? TimeOf(string? value)
    {
        if (value is not { Length: >= 10 } || !value.All(char.IsAsciiDigit))
        {
            return LogTime.HasFullDate(value) ? value : null;
        }

        var milliseconds = long.Parse(value.PadRight(13, '0').AsSpan(0, 13), CultureInfo.InvariantCulture);
        var time = TimeSpan.FromSeconds(SecondsUntil1970, milliseconds);
        return string.Create(
            CultureInfo.InvariantCulture, $"{DateOnly.FromDayNumber(time.Days):yyyy-MM-dd}T{time:hh\\:mm\\:ss\\.fff}Z");
    }

    private static void Collect(JsonElement value, string name, List<LineField> fields, int depth)
    {
        if (value.ValueKind == JsonValueKind.Object && depth > 0)
        {
            foreach (var property in value.EnumerateObject().TakeWhile(_ => fields.Count < MaxFields))
            {
                Collect(property.Value, $"{name}.{property.Name}", fields, depth - 1);
            }
        }
        else if (value.ValueKind is JsonValueKind.String or JsonValueKind.Number)
        {
            fields.Add(new LineField(LineField.KeyOf(name), value.ToString()));
        }
        else if (value.ValueKind == JsonValueKind.Array && name == ".MESSAGE")
        {
            // The journal writes a text with control characters, such as colors, as its bytes.
            byte[] bytes = [.. value.EnumerateArray().Select(one => one.TryGetByte(out var code) ? code : (byte)' ')];
            fields.Add(new LineField("message", Encoding.UTF8.GetString(bytes)));
        }
    }

    // RFC 4180. A cell with a line break ends with its first line.
    private static List<string> Split(string row, char separator)
    {
        var cells = new List<string>();
        var cell = new StringBuilder();
        var isQuoted = false;
        for (var place = 0; place < row.Length && cells.Count < MaxFields; place++)
        {
            if (isQuoted && row.AsSpan(place).StartsWith("\"\""))
            {
                cell.Append('"');
                place++;
            }
            else if (row[place] == '"' && (isQuoted || cell.Length == 0))
            {
                isQuoted = !isQuoted;
            }
            else if (row[place] == separator && !isQuoted)
            {
                cells.Add(cell.ToString());
                cell.Clear();
            }
            else
            {
                cell.Append(row[place]);
            }
        }

        cells.Add(cell.ToString());
        return cells;
    }
}
