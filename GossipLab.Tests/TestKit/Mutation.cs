using GossipLab.Benchmarks.Inputs;

namespace GossipLab.Tests.TestKit;

/// <summary>Makes small random changes to valid input. The same seed gives the same result.</summary>
internal static class Mutation
{
    private const int MaxEdits = 4;
    private const int MaxSlice = 24;

    // Characters with a meaning in some format, and characters that no format expects: control characters and half of a
    // surrogate pair.
    private const string Marks = "\0\t\n\r \"'\\{}[]()<>:;,.=+-*/%&|!?#@_^~`$0123456789eEuxnN"
        + "\u007f\u0085\u2028\uFEFF\uD83D";

    /// <summary>
    /// Returns one of the samples with 1 to 4 edits: removed, repeated and inserted slices, and unusual characters.
    /// </summary>
    /// <param name="samples">Valid inputs.</param>
    /// <param name="seed">The seed of all random choices.</param>
    public static string Of(IReadOnlyList<string> samples, int seed)
    {
        var random = new Random(seed);
        var text = samples[random.Next(samples.Count)];
        for (var edits = random.Next(MaxEdits) + 1; edits > 0; edits--)
        {
            var (start, length) = Slice(random, text);
            text = random.Next(6) switch
            {
                0 => text.Remove(start, length),
                1 => text.Insert(random.Next(text.Length + 1), text.Substring(start, length)),
                2 => text[..start],
                3 => text.Insert(start, Other(random, samples)),
                4 => string.Concat(text.AsSpan(0, start), Mark(random), text.AsSpan(Math.Min(start + 1, text.Length))),
                _ => text.Insert(start, Mark(random)),
            };
        }

        return text;
    }

    /// <summary>Returns texts that grow by repeating one slice of a sample, or one unusual character.</summary>
    /// <param name="samples">Valid inputs.</param>
    /// <param name="seed">The seed of all random choices.</param>
    public static InputShape Growing(IReadOnlyList<string> samples, int seed)
    {
        var random = new Random(seed);
        var text = samples[random.Next(samples.Count)];
        var (start, length) = Slice(random, text);
        var unit = length == 0 || random.Next(3) == 0 ? Mark(random) : text.Substring(start, length);
        return InputShape.Of(text[..start], unit, random.Next(3) == 0 ? "" : text[start..]);
    }

    private static string Mark(Random random) => Marks[random.Next(Marks.Length)].ToString();

    private static string Other(Random random, IReadOnlyList<string> samples)
    {
        var other = samples[random.Next(samples.Count)];
        var (start, length) = Slice(random, other);
        return other.Substring(start, length);
    }

    private static (int Start, int Length) Slice(Random random, string text)
    {
        var start = random.Next(text.Length + 1);
        return (start, random.Next(Math.Min(MaxSlice, text.Length - start) + 1));
    }
}
