using System.Runtime.CompilerServices;

namespace GossipLab.Membership;

/// <summary>Passes items to all readers. A reader that is too slow loses the oldest items, and is told so.</summary>
/// <typeparam name="T">The type of the items.</typeparam>
/// <param name="dropped">Called with each item that a reader loses.</param>
/// <param name="resume">Returns what a reader gets after a loss, for the number of lost and the kept items.</param>
/// <param name="isVirtual">Whether readers continue on the thread that publishes, as in virtual time.</param>
internal sealed class Subscriptions<T>(
    Action dropped, Func<int, IReadOnlyList<T>, IEnumerable<T>> resume, bool isVirtual = false)
{
    /// <summary>Maximum number of items that wait for one reader.</summary>
    public const int MaxWaiting = 4096;

    // Readers come and go on their own threads.
    private readonly Lock _gate = new();
    private Reader[] _readers = [];
    private bool _isEnded;
    private Exception? _error;

    /// <summary>Whether somebody reads the items.</summary>
    public bool HasReaders => Volatile.Read(ref _readers).Length > 0;

    /// <summary>Passes an item to all readers.</summary>
    /// <param name="item">The item.</param>
    /// <param name="update">Updates the state from which new readers start.</param>
    public void Publish(T item, Action? update = null)
    {
        lock (_gate)
        {
            update?.Invoke();
            foreach (var reader in _readers)
            {
                reader.Items.Enqueue(item);
                if (reader.Items.Count > MaxWaiting)
                {
                    reader.Items.Dequeue();
                    if (reader.Missed < int.MaxValue)
                    {
                        reader.Missed++;
                    }

                    dropped();
                }
            }

            WakeAll();
        }
    }

    /// <summary>Ends all readers.</summary>
    /// <param name="error">The error that they get after the last item; null for none.</param>
    public void End(Exception? error)
    {
        lock (_gate)
        {
            _isEnded = true;
            _error = error;
            WakeAll();
        }
    }

    /// <summary>Reads items until the end.</summary>
    /// <param name="start">Returns the items that a new reader gets first.</param>
    /// <param name="cancel">Ends the reading.</param>
    public async IAsyncEnumerable<T> ReadAsync(
        Func<IEnumerable<T>> start, [EnumeratorCancellation] CancellationToken cancel)
    {
        var reader = new Reader();
        IReadOnlyList<T>? items;
        lock (_gate)
        {
            items = [.. start()];
            _readers = [.. _readers, reader];
        }

        try
        {
            for (; items is not null; items = Take(reader))
            {
                foreach (var item in items)
                {
                    yield return item;
                }

                cancel.ThrowIfCancellationRequested();
                await (reader.Signal?.Task.WaitAsync(cancel) ?? Task.CompletedTask).ConfigureAwait(false);
            }
        }
        finally
        {
            lock (_gate)
            {
                _readers = Array.FindAll(_readers, other => other != reader);
            }
        }
    }

    private void WakeAll() => Array.ForEach(_readers, reader => reader.Signal?.TrySetResult());

    // Returns no items, and sets the signal, if the reader has to wait; null at the end.
    private List<T>? Take(Reader reader)
    {
        lock (_gate)
        {
            reader.Signal = null;
            if (reader.Missed > 0)
            {
                List<T> items = [.. resume(reader.Missed, [.. reader.Items])];
                reader.Items.Clear();
                reader.Missed = 0;
                return items;
            }

            if (reader.Items.TryDequeue(out var item))
            {
                return [item];
            }

            if (_error is not null)
            {
                System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(_error);
            }

            reader.Signal = new(
                isVirtual ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously);
            return _isEnded ? null : [];
        }
    }

    private sealed class Reader
    {
        public Queue<T> Items { get; } = new();

        public int Missed { get; set; }

        public TaskCompletionSource? Signal { get; set; }
    }
}
