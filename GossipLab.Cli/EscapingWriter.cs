using System.Globalization;
using System.Text;

namespace GossipLab.Cli;

/// <summary>
/// Shows characters that would control a terminal in the form <c>\u001b</c>, which means the same in a JSON string.
/// Line ends and tabs pass.
/// </summary>
/// <param name="inner">Receives the text. It is not disposed.</param>
internal sealed class EscapingWriter(TextWriter inner) : TextWriter(inner.FormatProvider)
{
    public override Encoding Encoding => inner.Encoding;

    // TextWriter leads all other overloads to these.
    public override void Write(char value) => inner.Write(Escape([value]));

    public override void Write(char[] buffer, int index, int count) => inner.Write(Escape(buffer.AsSpan(index, count)));

    public override void Write(string? value) => inner.Write(Escape(value));

    public override void WriteLine() => inner.WriteLine();

    // One call, so that the lines of several threads do not mix.
    public override void WriteLine(string? value) => inner.WriteLine(Escape(value));

    public override void Flush() => inner.Flush();

    private static string Escape(ReadOnlySpan<char> text)
    {
        var shown = new StringBuilder(text.Length);
        for (var index = 0; index < text.Length; index++)
        {
            var letter = text[index];
            var isLayout = letter is '\n' or '\t' || text[index..].StartsWith("\r\n", StringComparison.Ordinal);
            if (!isLayout && (char.IsControl(letter) || ChangesDirection(letter)))
            {
                shown.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:x4}");
            }
            else
            {
                shown.Append(letter);
            }
        }

        return shown.ToString();
    }

    private static bool ChangesDirection(char letter) =>
        letter is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');
}
