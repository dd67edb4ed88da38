using System.Diagnostics.CodeAnalysis;

namespace GossipLab.Teaching.Classes;

/// <summary>Keeps the file of a class up to date. One write covers all changes since the previous one began.</summary>
/// <param name="store">The files.</param>
/// <param name="code">The code of the class.</param>
/// <param name="serialize">Returns the present content; null if the class has ended.</param>
/// <param name="errorChanged">Called when <see cref="Error"/> has changed.</param>
[SuppressMessage("Design", "CA1001", Justification = "Requests may still wait at the semaphore, which has no handle.")]
internal sealed class ClassFile(ClassStore store, string code, Func<Task<byte[]?>> serialize, Action errorChanged)
{
    private readonly SemaphoreSlim _turn = new(1);
    private long _asked;
    private long _covered;

    /// <summary>The reason why the last write failed; null if it did not.</summary>
    public string? Error { get; private set; }

    /// <summary>
    /// Completes when all changes that were made before the call are on disk, or could not be written.
    /// </summary>
    public async Task StoreAsync()
    {
        var number = Interlocked.Increment(ref _asked);
        await _turn.WaitAsync();
        try
        {
            if (_covered >= number)
            {
                return;
            }

            _covered = Interlocked.Read(ref _asked);
            if (await serialize() is { } content && await Task.Run(() => store.Write(code, content)) is var error
                && error != Error)
            {
                Error = error;
                errorChanged();
            }
        }
        finally
        {
            _turn.Release();
        }
    }
}
