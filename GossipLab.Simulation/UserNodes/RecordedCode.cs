using System.Diagnostics.CodeAnalysis;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// Replays what user nodes did in one run, without their code. A node stops at the first input that the record does
/// not have, for example in a branch.
/// </summary>
public sealed class RecordedCode : IUserCode
{
    /// <summary>Maximum size of a record after it was unpacked, in bytes.</summary>
    public const int MaxBytes = 16 << 20;

    private const string Beyond = "The record has no answer to this input. Other inputs need the "
        + "code itself: run it with gossiplab challenge.";

    private static readonly JsonSerializerOptions Json = new()
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private readonly Dictionary<(int Node, long StartedAt), List<RecordedTurn>> _processes = [];

    internal RecordedCode(IEnumerable<List<RecordedTurn>> processes)
    {
        foreach (var turns in processes)
        {
            _processes[(turns[0].Node, turns[0].At)] = turns;
        }
    }

    /// <summary>Returns the record of a run.</summary>
    /// <param name="turns">All turns of the run, in order.</param>
    public static RecordedCode Of(IEnumerable<UserNodeTurn> turns) =>
        new(turns.GroupBy(turn => turn.First).Select(Compact));

    /// <summary>Packs the turns of a run into a text for a scenario file.</summary>
    /// <param name="turns">All turns of the run up to some time, in order.</param>
    /// <returns>Null if the record would exceed <see cref="MaxBytes"/>.</returns>
    public static string? Write(IEnumerable<UserNodeTurn> turns)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(Of(turns)._processes.OrderBy(one => one.Key)
            .Select(one => one.Value), Json);
        using var packed = new MemoryStream();
        using (var brotli = new BrotliStream(packed, CompressionLevel.Optimal))
        {
            brotli.Write(bytes);
        }

        return bytes.Length > MaxBytes ? null : Convert.ToBase64String(packed.ToArray());
    }

    /// <summary>Reads a text that <see cref="Write"/> returned; null if it is none.</summary>
    /// <param name="text">The text; it is not trusted.</param>
    public static RecordedCode? Read(string text)
    {
        List<RecordedTurn>[]? processes = null;
        return text.Length > 0 && ParserGuard.FindError(() => processes = Unpack(text)) is null && processes is not null
            && Array.TrueForAll(processes, turns => turns is [_, ..] && turns.TrueForAll(IsComplete))
            ? new RecordedCode(processes) : null;
    }

    /// <inheritdoc/>
    public UserNodeTurn Next(UserNodeTurn? previous, TurnInput input)
    {
        var start = previous?.First.Input.At ?? input.At;
        var turn = _processes.GetValueOrDefault((input.Node.Index, start.Microseconds))
            ?.ElementAtOrDefault(previous is null ? 0 : previous.Number + 1);
        return new UserNodeTurn(previous, input, turn?.At == input.At.Microseconds && turn.Input == HashOf(input.Line)
            ? new TurnOutput(turn.Lines, turn.Log, new Instant(turn.Wake), turn.Error) { Unsent = turn.Unsent }
            : TurnOutput.Failed(Beyond));
    }

    // A browser has no Brotli. It runs no user code either, and passes such a scenario on to the dashboard.
    internal static bool MayBeRecord(string text) => OperatingSystem.IsBrowser() || Read(text) is not null;

    internal static uint HashOf(NodeLine? line)
    {
        ulong hash = 0;
        foreach (var letter in line is null ? "" : line.Source + line.Body)
        {
            hash = KeyedRandom.Mix(hash ^ letter);
        }

        return (uint)hash;
    }

    private static bool IsComplete(RecordedTurn? turn) =>
        turn is not null && turn.Lines.Concat(turn.Log).All(line => line is not null);

    // Timers that did nothing are left out. A user node in real time is asked for its output by such timers.
    private static List<RecordedTurn> Compact(IEnumerable<UserNodeTurn> process)
    {
        var kept = new List<RecordedTurn>();
        var wake = long.MaxValue;
        foreach (var turn in process.Reverse())
        {
            if (turn is { Input.Line: null, Number: > 0, Output.Count: 0, Log.Count: 0, Error: null }
                && turn.Unsent == turn.Previous?.Unsent)
            {
                continue;
            }

            var (node, at, line, _, _) = turn.Input;
            string[] lines = [.. turn.Output.Select(one => one.ToString())];
            kept.Add(new RecordedTurn(node.Index, at.Microseconds, HashOf(line), lines, turn.Log, wake, turn.Error)
            {
                Unsent = turn.Unsent,
            });
            wake = line is null ? at.Microseconds : KeepAfter(wake, at);
        }

        kept.Reverse();
        return kept;
    }

    // A timer that follows a line at the same instant must not fire before that line.
    private static long KeepAfter(long wake, Instant line) => wake > line.Microseconds ? wake : long.MaxValue;

    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "A browser has no Brotli, and fails before.")]
    private static List<RecordedTurn>[]? Unpack(string text)
    {
        using var packed = new MemoryStream(Convert.FromBase64String(text));
        using var brotli = new BrotliStream(packed, CompressionMode.Decompress);
        using var bytes = new MemoryStream();
        var part = new byte[1 << 16];
        while (bytes.Length <= MaxBytes && brotli.Read(part) is > 0 and var count)
        {
            bytes.Write(part, 0, count);
        }

        return bytes.Length > MaxBytes ? null : JsonSerializer.Deserialize<List<RecordedTurn>[]>(bytes.ToArray(), Json);
    }

    internal sealed record RecordedTurn(
        int Node, long At, uint Input, IReadOnlyList<string> Lines, IReadOnlyList<string> Log, long Wake,
        UserCodeError? Error)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Unsent { get; init; }
    }
}
