namespace GossipLab.Web.Features.Stage;

/// <summary>
/// Limits changes of the spoken caption to one every 1.5 seconds, so that a screen reader can finish each one.
/// </summary>
internal sealed class Announcer(TimeProvider time)
{
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(1.5);

    private long? _changedAt;

    /// <summary>The caption in the live region.</summary>
    public string Caption { get; private set; } = "";

    /// <summary>
    /// Offers the newest caption. It replaces the current one if that is at least 1.5 seconds old or the run is paused.
    /// </summary>
    public void Offer(string caption, bool isPaused)
    {
        if (caption == Caption)
        {
            return;
        }

        if (isPaused || _changedAt is not { } before || time.GetElapsedTime(before) >= MinInterval)
        {
            Caption = caption;
            _changedAt = time.GetTimestamp();
        }
    }
}
