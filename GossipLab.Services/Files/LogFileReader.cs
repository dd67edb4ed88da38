using System.Text;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Services.Files;

/// <summary>Reads log files of any size with bounded memory.</summary>
public sealed class LogFileReader
{
    private const int PieceLength = 1 << 16;
    private readonly char[] _piece = new char[PieceLength];

    /// <summary>The reader that receives the text.</summary>
    public ClusterLogReader Log { get; } = new();

    /// <summary>Maximum number of characters of all files together. Default: no limit.</summary>
    public long MaxLength { get; init; } = long.MaxValue;

    /// <summary>Number of characters that were read so far.</summary>
    public long Length { get; private set; }

    /// <summary>Whether text was skipped because of the limit.</summary>
    public bool IsTruncated => Length > MaxLength;

    /// <summary>Reads text that continues the file that was begun last.</summary>
    /// <param name="text">The text as UTF-8.</param>
    /// <param name="advanced">Called after each piece.</param>
    /// <param name="cancel">Stops reading.</param>
    public async Task ReadAsync(Stream text, Action? advanced, CancellationToken cancel)
    {
        using var reader = new StreamReader(text, Encoding.UTF8, bufferSize: PieceLength);
        while (!IsTruncated && await reader.ReadAsync(_piece, cancel) is > 0 and var length)
        {
            Log.Append(_piece.AsSpan(0, (int)Math.Min(length, MaxLength - Length)));
            Length += length;
            advanced?.Invoke();
        }
    }
}
