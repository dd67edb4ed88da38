using System.Diagnostics.CodeAnalysis;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// Keeps the file of a class up to date. One write covers all changes since the previous one began. Answers are written
/// at once. Runs and removals can cost many bytes, so they share a budget per second, and answers do not wait for it.
/// What students do in their branches has a second such budget, in which each waits only for their own bytes.
/// </summary>
/// <param name="host">The parts of the server.</param>
/// <param name="code">The first code of the class.</param>
/// <param name="journal">What the file has.</param>
/// <param name="read">Calls a function while the class does not change; returns null if the class has ended.</param>
/// <param name="failingChanged">Called when <see cref="IsFailing"/> has changed.</param>
[SuppressMessage("Design", "CA1001", Justification = "Requests may still wait at a semaphore, which has no handle.")]
internal sealed class ClassFile(
    ClassHost host, string code, ClassJournal journal,
    Func<Func<SavedClass, ClassJournal.Batch>, Task<ClassJournal.Batch?>> read, Action failingChanged)
{
    private const int BytesPerSecond = 1_000_000;

    // A file is written anew when it has grown to twice its size, and by at least this much.
    private const int MinGrowth = 1_000_000;

    // A disk writes whole blocks. When this many answers wait, the write waits a moment for more of them.
    private const int Crowd = 3;
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private readonly SemaphoreSlim _budget = new(1);
    private Task _rest = Task.CompletedTask;
    private long _wholeLength = journal.Length;
    private long _asked;
    private long _answersStored;
    private long _allTried;

    /// <summary>Whether the last write failed.</summary>
    public bool IsFailing { get; private set; }

    /// <summary>Whether the file has grown so much that <see cref="StoreAllAsync"/> writes it anew.</summary>
    public bool IsLong => journal.Length > (2 * _wholeLength) + MinGrowth;

    /// <summary>Stores the students and their answers as they are now.</summary>
    /// <returns>Whether they would survive a crash. After a failure, only <see cref="StoreAllAsync"/> tries.</returns>
    public async Task<bool> StoreAnswersAsync()
    {
        var number = Interlocked.Increment(ref _asked);
        await _turn.WaitAsync();
        try
        {
            if (_answersStored < number && !IsFailing)
            {
                if (Interlocked.Read(ref _asked) - _answersStored >= Crowd)
                {
                    await Task.Delay(Gathering, host.Time);
                }

                Report(await WriteAsync(
                    saved => journal.Length == 0 ? journal.Whole(saved) : journal.Changes(saved, withRuns: false)));
            }

            return _answersStored >= number;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Stores the branch of a student at once, and then rests for as long as its bytes cost.</summary>
    /// <param name="student">The student.</param>
    /// <param name="sharers">Number of callers who share the budget for this; at least 1.</param>
    public async Task StoreBranchAsync(Student student, int sharers)
    {
        var bytes = 0;
        await _turn.WaitAsync();
        try
        {
            if (!IsFailing)
            {
                var write = await WriteAsync(
                    saved => journal.Length == 0 ? journal.Whole(saved) : journal.Changes(saved, student));
                Report(write);
                bytes = write.Bytes;
            }
        }
        finally
        {
            _turn.Release();
        }

        await RestAsync((long)bytes * sharers);
    }

    /// <summary>Completes when all changes made before the call are on disk, or could not be written.</summary>
    public async Task StoreAllAsync()
    {
        var number = Interlocked.Increment(ref _asked);
        await _budget.WaitAsync();
        try
        {
            if (_allTried < number)
            {
                await _rest;
                await WriteAllAsync();
            }
        }
        finally
        {
            _budget.Release();
        }
    }

    /// <summary>Completes when a write that has begun has ended.</summary>
    public async Task WaitAsync()
    {
        await _turn.WaitAsync();
        _turn.Release();
    }

    private async Task WriteAllAsync()
    {
        await _turn.WaitAsync();
        try
        {
            _allTried = Interlocked.Read(ref _asked);
            var write = await WriteAsync(saved => journal.Length == 0 || journal.HasRemoved(saved)
                ? journal.Whole(saved) : journal.Changes(saved, withRuns: true));
            var bytes = write.Bytes;
            if (!write.IsWhole && (IsLong || !write.IsStored))
            {
                var whole = await WriteAsync(journal.Whole);
                bytes += whole.Bytes;
                write = write with { IsStored = write.IsStored || whole.IsStored };
            }

            Report(write);
            _rest = RestAsync(bytes);
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<Write> WriteAsync(Func<SavedClass, ClassJournal.Batch> linesOf)
    {
        var covered = Interlocked.Read(ref _asked);
        if (await read(linesOf) is not { } batch)
        {
            return new Write(IsStored: false, IsWhole: false, Bytes: 0);
        }

        var error = batch switch
        {
            { IsWhole: true } => await host.Store.WriteAsync(code, batch.Bytes),
            { Bytes.Length: 0 } when !IsFailing => null,
            _ => await host.Store.AppendAsync(code, journal.Length, batch.Bytes),
        };
        if (error is null)
        {
            Confirm(batch);
            _answersStored = covered;
        }

        return new Write(error is null, batch.IsWhole, batch.Bytes.Length);
    }

    private void Confirm(ClassJournal.Batch batch)
    {
        batch.Confirm();
        if (batch.IsWhole)
        {
            _wholeLength = journal.Length;
        }

        if (batch.Removes)
        {
            host.Store.DeleteDamaged(code);
        }
    }

    private Task RestAsync(long bytes) =>
        Task.Delay(TimeSpan.FromMilliseconds(1000 * bytes / BytesPerSecond), host.Time);

    private void Report(Write write)
    {
        if (IsFailing == write.IsStored)
        {
            IsFailing = !write.IsStored;
            failingChanged();
        }
    }

    private readonly record struct Write(bool IsStored, bool IsWhole, int Bytes);
}
