namespace GossipLab.Labs.Playback;

/// <content>Behavior on a full server: less history, shared runs, or a pause with an explanation.</content>
public sealed partial class Lab
{
    private const string SharedText =
        "This run is shown to several visitors, so nobody can change it. Open a lab of your own when there is room.";

    private static readonly TimeSpan RepeatPause = TimeSpan.FromSeconds(4);

    private readonly LabStart? _repeated;
    private TimeSpan _movedAt;

    /// <summary>
    /// Whether this lab repeats one run for all visitors without a lab of their own. Nobody can change it.
    /// </summary>
    public bool IsShared => _repeated is not null;

    // A parked lab needs no history; evicted checkpoints are recomputed when they are needed.
    private void WatchMemory(bool isParked)
    {
        _run.History.MaxCheckpointBytes = isParked ? 0 : _memory.HistoryBytes;
        _full = _memory.Use(RunSize.Of(_run) + _script.Bytes);
        if (_full is not null && !_player.IsTraveling)
        {
            _player.Pause();
        }
    }

    // The end of the run stays visible for a moment before the run starts again.
    private void Repeat()
    {
        if (_repeated is null || _player.IsPlaying)
        {
            _movedAt = Wall;
        }
        else if (Wall - _movedAt > RepeatPause)
        {
            Begin(_run.Options, _repeated);
        }
    }
}
