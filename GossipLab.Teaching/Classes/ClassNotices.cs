namespace GossipLab.Teaching.Classes;

/// <summary>What a teacher is told about limits and the stored class; one notice per kind. Thread-safe.</summary>
/// <param name="time">The clock.</param>
/// <param name="changed">Called when the notices have changed.</param>
internal sealed class ClassNotices(TimeProvider time, Action changed)
{
    // Otherwise one phone could keep a notice on the projector.
    private static readonly TimeSpan QuietFor = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<NoticeKind, long> _dismissedAt = [];
    private volatile ClassNotice[] _shown = [];

    /// <summary>The notices, oldest first.</summary>
    public IReadOnlyList<ClassNotice> Shown => _shown;

    /// <summary>Shows a notice, unless one of its kind is shown or was dismissed a short time ago.</summary>
    public void Add(NoticeKind kind, string text)
    {
        lock (_lock)
        {
            var isQuiet = _dismissedAt.TryGetValue(kind, out var at) && time.GetElapsedTime(at) < QuietFor;
            if (isQuiet || Array.Exists(_shown, notice => notice.Kind == kind))
            {
                return;
            }

            _shown = [.. _shown, new ClassNotice(kind, text)];
        }

        changed();
    }

    /// <summary>Removes the notice of a kind.</summary>
    public void Dismiss(NoticeKind kind)
    {
        lock (_lock)
        {
            _dismissedAt[kind] = time.GetTimestamp();
            _shown = Array.FindAll(_shown, notice => notice.Kind != kind);
        }

        changed();
    }
}
