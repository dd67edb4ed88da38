using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;

namespace GossipLab.Teaching.Classes;

/// <summary>A lab that belongs to a class. Like any other, it stands still while no stage shows it.</summary>
internal sealed class ClassLab
{
    private readonly LabDirectory _labs;
    private readonly IDisposable _subscription;
    private (int Epoch, long Event, long At, LabStatus Status, int Commands, int Branches)? _saved;

    /// <param name="labs">The labs of the server.</param>
    /// <param name="scene">The run.</param>
    /// <param name="start">The initial playback settings.</param>
    /// <param name="changed">Called when the view of the lab has changed.</param>
    /// <exception cref="LabLimitException">The server has no room for the lab.</exception>
    public ClassLab(LabDirectory labs, Scene scene, LabStart start, Func<Task> changed)
    {
        _labs = labs;
        Lab = labs.OpenKept(scene, start);
        _subscription = Lab.Subscribe(changed, new Visitor { IsConnected = false });
    }

    public Lab Lab { get; }

    /// <summary>Opens a saved lab; null if there is no text or it cannot be read.</summary>
    public static ClassLab? Restore(LabDirectory labs, string? text, Func<Task> changed, LabStart? start = null) =>
        text is not null && SavedLab.Read(text) is { } saved
            ? new ClassLab(labs, saved.Initial, (start ?? new LabStart()) with { Saved = saved }, changed) : null;

    /// <summary>Returns the text of the lab; null if it has not changed since the last call, or has none now.</summary>
    public async Task<string?> SaveChangesAsync()
    {
        var view = Lab.View;
        var state = (view.Epoch, view.Event, view.Now.Microseconds, view.Status, view.Scenario.Commands.Count,
            view.Timeline.Branches.Count);
        if (state == _saved || await Lab.SaveAsync() is not { } saved)
        {
            return null;
        }

        _saved = state;
        return saved.Write();
    }

    public void Close()
    {
        _subscription.Dispose();
        _labs.Close(Lab);
    }
}
