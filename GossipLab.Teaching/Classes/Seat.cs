using System.Runtime.CompilerServices;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// All that the server holds for a student who follows: the latest page, and the streams that send it. A stream has the
/// frames of a stage, and between them pages: the byte 3, the class page as JSON, a line feed, and the student page. A
/// page without these parts says that the student is no longer in the class.
/// </summary>
/// <param name="student">The student.</param>
internal sealed class Seat(Student student)
{
    /// <summary>Maximum number of open pages of a student. A further one ends the stream of the oldest.</summary>
    public const int MaxStreams = 3;

    /// <summary>Maximum number of requests of a student per second, so that nobody can hold up the class.</summary>
    public const int MaxRequests = 20;

    private const byte PageKind = 3, DeltaKind = 1, PlayingFlag = 1;

    private readonly Lock _admitting = new();
    private (long Start, int Count) _requests;
    private volatile SeatScreen _screen = new([], [], null, TimeSpan.Zero);
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isEnded;
    private int _opened;
    private int _connected;

    /// <summary>The page of a student who is not in a class.</summary>
    public static byte[] Gone { get; } = [PageKind];

    public Student Student => student;

    public bool IsConnected => Volatile.Read(ref _connected) > 0;

    /// <summary>The address from which the student joined; null after a restart, because it is not stored.</summary>
    public string? Address { get; set; }

    /// <summary>The owner of the student's runs. Busy ones share the processors like the labs of visitors.</summary>
    public VisitorId Owner => new(student.TokenHash) { Address = Address ?? "" };

    /// <summary>Whether the student page must be built again.</summary>
    public bool IsStale { get; set; } = true;

    /// <summary>The student's own run; null while it is closed.</summary>
    public StudentRun? Run { get; set; }

    /// <summary>The timestamp of the student's last command to a node; null before the first.</summary>
    public long? ActedAt { get; set; }

    /// <summary>Counts a request, and returns whether it is within the limit. Any thread may call it.</summary>
    public bool Admit(TimeProvider time)
    {
        lock (_admitting)
        {
            _requests = _requests.Count > 0 && time.GetElapsedTime(_requests.Start) < TimeSpan.FromSeconds(1)
                ? (_requests.Start, _requests.Count + 1) : (time.GetTimestamp(), 1);
            return _requests.Count <= MaxRequests;
        }
    }

    /// <summary>Replaces what the student sees. Nothing is sent if it is the same.</summary>
    public void Show(SeatScreen screen)
    {
        var shown = _screen;
        if (shown.Shared != screen.Shared || shown.Lab != screen.Lab || !shown.Own.AsSpan().SequenceEqual(screen.Own))
        {
            _screen = screen;
            Wake();
        }
    }

    /// <summary>Ends all streams, without a word: the pages then connect again and learn why.</summary>
    public void End()
    {
        _isEnded = true;
        Wake();
    }

    /// <summary>Returns the pages and frames for one browser. A slow one skips pages, and gets fewer frames.</summary>
    /// <param name="connected">Called when the stream begins, and when it ends.</param>
    /// <param name="time">The clock for the time between frames.</param>
    /// <param name="cancel">Ends the stream.</param>
    public async IAsyncEnumerable<byte[]> FollowAsync(
        Action connected, TimeProvider time, [EnumeratorCancellation] CancellationToken cancel)
    {
        var number = Interlocked.Increment(ref _opened);
        Interlocked.Increment(ref _connected);
        Wake();
        connected();
        await using var ending = cancel.Register(Wake);
        await using var feed = new FrameFeed(time);
        try
        {
            SeatScreen? sent = null;
            while (Volatile.Read(ref _changed).Task is var changed && !_isEnded && !cancel.IsCancellationRequested
                && Volatile.Read(ref _opened) - number < MaxStreams)
            {
                if (_screen is { Shared.Length: > 0 } screen && !ReferenceEquals(screen, sent))
                {
                    sent = screen;
                    yield return [PageKind, .. screen.Shared, (byte)'\n', .. screen.Own];
                    await feed.FollowAsync(screen.Lab);
                }

                if (await Task.WhenAny(changed, feed.Next ?? changed) != changed && await feed.TakeAsync() is { } frame)
                {
                    yield return frame;
                    feed.Continue(frame is [DeltaKind, _, var flags, ..] && (flags & PlayingFlag) != 0
                        ? _screen.FrameGap : TimeSpan.Zero);
                }
            }
        }
        finally
        {
            Interlocked.Decrement(ref _connected);
            connected();
        }
    }

    private void Wake() =>
        Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

    // The frames of one lab after another, as a task that can be awaited together with other changes.
    private sealed class FrameFeed(TimeProvider time) : IAsyncDisposable
    {
        private CancellationTokenSource? _stop;
        private IAsyncEnumerator<byte[]>? _frames;
        private Lab? _lab;

        public Task<byte[]?>? Next { get; private set; }

        public async ValueTask FollowAsync(Lab? lab)
        {
            if (lab == _lab)
            {
                return;
            }

            await DisposeAsync();
            _lab = lab;
            if (lab is not null)
            {
                _stop = new CancellationTokenSource();
                _frames = lab.FramesAsync(_stop.Token).GetAsyncEnumerator(CancellationToken.None);
                Continue(TimeSpan.Zero);
            }
        }

        public void Continue(TimeSpan gap) =>
            Next = _frames is null || _stop is null ? null : ReadAsync(_frames, gap, _stop.Token);

        // Null if the lab was closed.
        public async ValueTask<byte[]?> TakeAsync()
        {
            var next = Next;
            Next = null;
            return next is null ? null : await next;
        }

        public async ValueTask DisposeAsync()
        {
            if (_stop is null || _frames is null)
            {
                return;
            }

            await _stop.CancelAsync();
            await (Next ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _frames.DisposeAsync();
            _stop.Dispose();
            _stop = null;
            _frames = null;
            Next = null;
        }

        private async Task<byte[]?> ReadAsync(IAsyncEnumerator<byte[]> frames, TimeSpan gap, CancellationToken stop)
        {
            await Task.Delay(gap, time, stop);
            return await frames.MoveNextAsync() ? frames.Current : null;
        }
    }
}

/// <summary>What a student sees.</summary>
/// <param name="Shared">The class page as JSON; the same array for all students.</param>
/// <param name="Own">The student page as JSON.</param>
/// <param name="Lab">The lab whose frames are sent; null for none.</param>
/// <param name="FrameGap">Time between two frames of a playing run, which leaves the processors to the teacher.</param>
internal sealed record SeatScreen(byte[] Shared, byte[] Own, Lab? Lab, TimeSpan FrameGap);
