using System.Globalization;
using System.Text;

namespace GossipLab.Teaching.Classes;

/// <summary>The rules for nicknames: everyone can see them, and tell them apart.</summary>
internal static class Nickname
{
    /// <summary>Maximum number of UTF-16 code units.</summary>
    public const int MaxLength = 20;

    // Cyrillic and Greek letters that look like the Latin letter below them, and signs that look like l and O.
    private const string Foreign = "аеорсухіјѕһԁԛԝӏАВЕКМНОРСТХУІЈЅοναιρΑΒΕΖΗΙΚΜΝΟΡΤΥΧıɡ1|0";
    private const string Latin = "aeopcyxijshdqwlABEKMHOPCTXYIJSovaipABEZHIKMNOPTYXigllO";

    private const int LettersPerStyle = 52;

    /// <summary>Returns a nickname without outer and repeated spaces; empty for null.</summary>
    public static string Tidy(string? nickname) =>
        string.Join(' ', (nickname ?? "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Returns whether a tidy nickname is short, visible, and unlike "Student 7".</summary>
    public static bool IsValid(string name)
    {
        var runes = name.EnumerateRunes().ToList();
        var isNumbered = name.Split(' ') is [var word, var number] && number.Any(char.IsDigit)
            && LookAlike($"{word} 2", ClassText.Student(2));
        return name.Length <= MaxLength && !runes.Exists(IsInvisible) && !isNumbered
            && (runes is not [var first, ..] || !IsMark(first));
    }

    /// <summary>Returns whether a reader could take one nickname for another.</summary>
    public static bool LookAlike(string one, string other)
    {
        var left = ShapesOf(one);
        var right = ShapesOf(other);
        return one.Equals(other, StringComparison.OrdinalIgnoreCase)
            || left.Equals(right, StringComparison.OrdinalIgnoreCase)
            || left.Replace('I', 'l') == right.Replace('I', 'l');
    }

    // Format characters could also turn the text around them. The numbers are letters and symbols without any ink.
    private static bool IsInvisible(Rune rune) =>
        Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control or UnicodeCategory.Format
            or UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned
        || rune.Value is 0x034F or 0x115F or 0x1160 or 0x17B4 or 0x17B5 or (>= 0x180B and <= 0x180F) or 0x2800
            or 0x3164 or 0xFFA0 or 0xFFFC or 0xFFFD or 0x1D159 or (>= 0xE0100 and <= 0xE01EF);

    private static bool IsMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark;

    private static string ShapesOf(string name) => Ascii.IsValid(name)
        ? name.Replace('1', 'l').Replace('|', 'l').Replace('0', 'O')
        : string.Concat(name.EnumerateRunes().Select(ShapeOf));

    private static string ShapeOf(Rune rune)
    {
        var plain = rune.Value switch
        {
            >= 0xFE00 and <= 0xFE0F => "", // Variation selectors, which emoji have.
            >= 0xFF01 and <= 0xFF5E => $"{(char)(rune.Value - 0xFF01 + '!')}", // Full-width forms.
            >= 0x1D400 and <= 0x1D6A3 => $"{LetterOf((rune.Value - 0x1D400) % LettersPerStyle)}", // Bold, italic, …
            _ => rune.ToString(),
        };
        return plain is [var letter] && Foreign.IndexOf(letter) is >= 0 and var place ? $"{Latin[place]}" : plain;
    }

    private static char LetterOf(int index) =>
        (char)(index < LettersPerStyle / 2 ? 'A' + index : 'a' + index - (LettersPerStyle / 2));
}
