namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// An event stream from an untrusted sender. A line reader keeps a whole line in memory, so this stream fails when more
/// bytes arrive than one event may have.
/// </summary>
/// <param name="inner">The wrapped stream; disposed together with this one.</param>
/// <param name="maxBytes">Maximum number of bytes between two calls of <see cref="ResetLimit"/>.</param>
internal sealed class BoundedStream(Stream inner, int maxBytes) : Stream
{
    private int _read;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Resets the limit, because an event was complete.</summary>
    public void ResetLimit() => _read = 0;

    public override async ValueTask<int> ReadAsync(
        Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Count(await inner.ReadAsync(buffer, cancellationToken).ConfigureAwait(false));

    public override int Read(byte[] buffer, int offset, int count) => Count(inner.Read(buffer, offset, count));

    public override void Flush()
    {
        // There is nothing to flush: the stream is read-only.
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            inner.Dispose();
        }

        base.Dispose(disposing);
    }

    private int Count(int bytes)
    {
        _read += bytes;
        return _read <= maxBytes ? bytes
            : throw new IOException($"more than {maxBytes} bytes arrived without the end of an event");
    }
}
