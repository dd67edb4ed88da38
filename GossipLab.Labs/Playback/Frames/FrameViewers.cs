using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>
/// The viewers of a stage and the frames they receive. A frame is built once for all viewers that have the previous
/// one. A viewer that is still reading earlier frames is skipped, and its next frame replaces all the frames it missed.
/// A slow viewer therefore gets fewer frames and does not delay the others.
/// </summary>
/// <param name="most">Maximum number of viewers.</param>
public sealed class FrameViewers(int most)
{
    // Number of frames that may be queued for a viewer: one in transmission and one ready. Each may be preceded by a
    // scene frame if the scene changed.
    private const int MaxWaiting = 2;

    private readonly Lock _lock = new(); // Viewers come and go on their own threads while the pump publishes.
    private readonly FrameBuilder _frames = new();
    private readonly List<(uint Last, byte[] Frame)> _built = [];
    private Viewer[] _viewers = [];
    private StageScene _scene = new(0, 0);
    private byte[] _sceneFrame = [];
    private byte[]? _snapshot;
    private int _sceneVersion;

    /// <summary>Number of viewers.</summary>
    public int Count => Volatile.Read(ref _viewers).Length;

    /// <summary>Whether a viewer that has missed a frame has room for one now.</summary>
    public bool HasWaitingViewer =>
        Array.Exists(Volatile.Read(ref _viewers), viewer => viewer.IsBehind && viewer.HasRoom);

    /// <summary>Adds a viewer and returns its frames, starting with a snapshot.</summary>
    /// <param name="woken">Called when the viewer is ready for a frame that it has missed.</param>
    /// <param name="cancel">Removes the viewer.</param>
    /// <exception cref="LabLimitException">The lab has reached its maximum number of viewers.</exception>
    public async IAsyncEnumerable<byte[]> WatchAsync(Action woken, [EnumeratorCancellation] CancellationToken cancel)
    {
        var viewer = new Viewer();
        Add(viewer);
        woken();
        try
        {
            await foreach (var frame in viewer.Frames.Reader.ReadAllAsync(cancel))
            {
                if (viewer.IsBehind && viewer.HasRoom)
                {
                    woken();
                }

                yield return frame;
            }
        }
        finally
        {
            Remove(viewer);
        }
    }

    /// <summary>Builds and sends the next frame to each viewer that has room for it.</summary>
    /// <param name="source">The cluster to draw.</param>
    /// <param name="scene">The data that changes rarely.</param>
    /// <param name="span">The span of virtual time since the last call.</param>
    public void Publish(IStageSource source, StageScene scene, in FrameSpan span)
    {
        var viewers = Volatile.Read(ref _viewers);
        if (viewers.Length == 0)
        {
            return;
        }

        if (_sceneVersion == 0 || !scene.Equals(_scene))
        {
            _scene = scene;
            _sceneFrame = SceneText.Frame(SceneText.Of(scene));
            _sceneVersion++;
        }

        _built.Clear();
        _snapshot = null;
        _frames.BeginFrame(source);
        var isMissed = false;
        foreach (var viewer in viewers)
        {
            isMissed |= !TrySend(viewer, source, span);
        }

        _frames.EndFrame(source, span, isMissed);
    }

    /// <summary>
    /// Makes every viewer start again from a snapshot, because its frames belong to another moment or run.
    /// </summary>
    public void Restart()
    {
        _frames.Reset();
        foreach (var viewer in Volatile.Read(ref _viewers))
        {
            viewer.NeedsSnapshot = true;
            viewer.IsBehind = true;
        }
    }

    /// <summary>Ends the streams of all viewers.</summary>
    public void Close()
    {
        foreach (var viewer in Volatile.Read(ref _viewers))
        {
            viewer.Frames.Writer.TryComplete();
        }
    }

    private void Add(Viewer viewer)
    {
        lock (_lock)
        {
            if (_viewers.Length >= most)
            {
                throw new LabLimitException($"This lab has reached its limit of {most} viewers.");
            }

            _viewers = [.. _viewers, viewer];
        }
    }

    private void Remove(Viewer viewer)
    {
        lock (_lock)
        {
            _viewers = [.. _viewers.Where(other => other != viewer)];
        }
    }

    private bool TrySend(Viewer viewer, IStageSource source, in FrameSpan span)
    {
        if (!viewer.HasRoom)
        {
            // If the viewer takes a frame at this moment, either the viewer sees that it is behind, or this check sees
            // its free room.
            viewer.IsBehind = true;
            Interlocked.MemoryBarrier();
            if (!viewer.HasRoom)
            {
                return false;
            }
        }

        var frame = viewer.NeedsSnapshot || !_frames.CanBuildSince(viewer.Last)
            ? Snapshot(source, span)
            : Since(viewer.Last, source, span);
        // Set before the frame is written: a viewer that reads the frame immediately must not see itself as behind.
        var isNewScene = viewer.Scene != _sceneVersion;
        viewer.Last = _frames.Sequence;
        viewer.Scene = _sceneVersion;
        viewer.NeedsSnapshot = false;
        viewer.IsBehind = false;
        if (isNewScene)
        {
            viewer.Frames.Writer.TryWrite(_sceneFrame);
        }

        viewer.Frames.Writer.TryWrite(frame);
        return true;
    }

    private byte[] Snapshot(IStageSource source, in FrameSpan span) =>
        _snapshot ??= _frames.BuildSnapshot(source, span);

    private byte[] Since(uint last, IStageSource source, in FrameSpan span)
    {
        foreach (var (known, frame) in _built)
        {
            if (known == last)
            {
                return frame;
            }
        }

        var built = _frames.BuildSince(last, source, span);
        _built.Add((last, built));
        return built;
    }

    private sealed class Viewer
    {
        private volatile bool _isBehind = true;

        public Channel<byte[]> Frames { get; } = Channel.CreateBounded<byte[]>(2 * MaxWaiting);

        public bool HasRoom => Frames.Reader.Count < MaxWaiting;

        public bool IsBehind
        {
            get => _isBehind;
            set => _isBehind = value;
        }

        public bool NeedsSnapshot { get; set; } = true;

        public uint Last { get; set; }

        public int Scene { get; set; }
    }
}
