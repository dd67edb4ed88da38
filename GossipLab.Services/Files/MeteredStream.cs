namespace GossipLab.Services.Files;

/// <summary>A stream from an archive that ends when its reader has had enough.</summary>
/// <param name="inner">The stream. It stays open.</param>
/// <param name="tryTake">Counts the bytes of each read, and returns whether they are within the limit.</param>
internal sealed class MeteredStream(Stream inner, Func<int, bool> tryTake) : Stream
{
    // The reader of tar archives asks for a name at once, however long its header says that it is.
    private const int MaxRead = 1 << 20;

    private long _position; // The reader of xz computes its padding from it.

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => _position;
        set => throw new NotSupportedException();
    }

    public override int Read(byte[] buffer, int offset, int count) => Take(inner.Read(buffer, offset, Check(count)));

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Check(buffer.Length);
        return Take(await inner.ReadAsync(buffer, cancellationToken));
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    private static int Check(int count) =>
        count <= MaxRead ? count : throw new InvalidDataException("A header of the archive is too long.");

    private int Take(int count)
    {
        _position += count;
        return tryTake(count) ? count : 0;
    }
}
