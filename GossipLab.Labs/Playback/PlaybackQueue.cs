using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Labs.Playback.PlaybackState;

namespace GossipLab.Labs.Playback;

/// <summary>
/// Carries out the requests to a lab in the order of their arrival. A request that needs the destination of a jump or a
/// step waits for it, so the result does not depend on the budget. It has no clock or thread.
/// </summary>
public sealed class PlaybackQueue
{
    /// <summary>Maximum number of lists of requests that have not completed.</summary>
    public const int MaxPending = 256;

    private static readonly Refusal Busy =
        new(RefusalKind.TooFast, "The lab is still busy with earlier requests. Wait for it, or press Stop.");

    private readonly IPlaybackHost _host;
    private readonly Queue<Batch> _waiting = new();
    private readonly List<Batch> _arriving = []; // All their requests were applied.

    /// <summary>Creates a queue without requests.</summary>
    /// <param name="player">The player of the first run.</param>
    /// <param name="host">The lab.</param>
    public PlaybackQueue(LabPlayer player, IPlaybackHost host)
    {
        _host = host;
        Player = player;
        player.Arrived = host.OnPictureReplaced;
    }

    /// <summary>The player of the present run.</summary>
    public LabPlayer Player { get; private set; }

    /// <summary>Number of the present run, counted from 1.</summary>
    public int Epoch { get; private set; } = 1;

    /// <summary>Whether any list of requests has not completed.</summary>
    public bool HasPending => _waiting.Count + _arriving.Count > 0;

    private LabRun Run => Player.Run;

    /// <summary>Adds a list of requests. No other request comes between them; a refused one ends the list.</summary>
    /// <param name="requests">The requests; none to wait for the arrival only.</param>
    /// <param name="completed">Called once, now or in a later turn, when the list has completed.</param>
    /// <param name="budget">The work that may be done at once.</param>
    public void Send(IReadOnlyList<PlaybackRequest> requests, Action<PlaybackResult> completed, WorkBudget budget)
    {
        if (requests is [var first, ..] && Interrupts(first))
        {
            Stop();
        }

        if (_waiting.Count + _arriving.Count >= MaxPending)
        {
            completed(PlaybackResult.Refused(Busy));
            return;
        }

        _waiting.Enqueue(new Batch(requests, completed));
        Continue(budget);
    }

    /// <summary>Advances the run by one tick, and carries out the requests that waited for an arrival.</summary>
    /// <inheritdoc cref="LabPlayer.Advance"/>
    public FrameSpan Advance(TimeSpan wall, WorkBudget budget)
    {
        if (!Player.IsMoving)
        {
            return Player.Advance(wall, budget);
        }

        Continue(budget);
        var now = Run.Cluster.Now;
        return new FrameSpan(now, now, 0, Player.State is Playing, IsJump: true);
    }

    /// <summary>Continues a step or a jump and the requests behind it, until the budget is used up.</summary>
    public void Continue(WorkBudget budget)
    {
        while (true)
        {
            if (_waiting.TryPeek(out var batch) && CanApply(batch.Next))
            {
                ApplyNext(batch);
                continue;
            }

            Player.Continue(budget);
            if (Player.IsMoving)
            {
                return;
            }

            CompleteArriving(PlaybackResult.Done);
            if (_waiting.Count == 0)
            {
                return;
            }
        }
    }

    /// <summary>Pauses the run where it is. All requests that have not completed are superseded.</summary>
    public void Stop()
    {
        Abandon();
        Player.Stop();
    }

    /// <summary>Supersedes all requests that have not completed. A step or a jump that has begun goes on.</summary>
    public void Abandon()
    {
        CompleteArriving(PlaybackResult.Superseded);
        while (_waiting.TryDequeue(out var batch))
        {
            batch.Completed(PlaybackResult.Superseded);
        }
    }

    // A step has no known destination, so a pause ends it, unless a command waits for that step. A run to a condition
    // may last minutes, and what a visitor does meanwhile is meant for the moment on the stage.
    private bool Interrupts(PlaybackRequest request) => request switch
    {
        Cancel => true,
        ShowScene show => _host.FindRefusal(show.Scene.Scenario) is null,
        DisplayRequest => false,
        Pause => Player.State is Stepping && _waiting.All(batch => batch.Requests.All(one => one is TimeRequest)),
        _ => Player.State is Stepping { IsRun: true } && _waiting.Count == 0,
    };

    private bool CanApply(PlaybackRequest? request) => (Player.State, request) switch
    {
        (Paused or Playing, _) => true,
        (_, null or Cancel or ShowScene or SetPace) => true,
        (Stepping, DisplayRequest) => true,
        (Jumping, Play or Pause) => true,
        (Jumping { Jump.IsReplaceable: true }, JumpTo or JumpToLive or TogglePlay) => true,
        (Jumping jumping, TogglePlay) => !(jumping.Jump.At >= Player.Scene.End),
        _ => false,
    };

    private void ApplyNext(Batch batch)
    {
        if (batch.Next is not { } request)
        {
            _waiting.Dequeue();
            if (Player.IsMoving && batch.WaitsForArrival)
            {
                _arriving.Add(batch);
                return;
            }

            batch.Completed(PlaybackResult.Done);
            return;
        }

        batch.Applied++;
        var before = Player.State as Jumping;
        if (Apply(request) is { } refusal)
        {
            _waiting.Dequeue();
            batch.Completed(PlaybackResult.Refused(refusal));
        }
        else if (request is Cancel or ShowScene || before?.Jump != (Player.State as Jumping)?.Jump)
        {
            CompleteArriving(PlaybackResult.Superseded);
        }
    }

    private Refusal? Apply(PlaybackRequest request)
    {
        var branches = new BranchEditor(Player);
        switch (request)
        {
            case TimeRequest time:
                Move(time);
                return null;
            case DisplayRequest display:
                Display(display);
                return null;
            case DeleteBranch delete:
                branches.Delete(delete.Id);
                return null;
        }

        return request switch
        {
            ShowScene show => Show(show),
            PostCommand post => Post(post.Command),
            Fork => branches.Fork(),
            ForkWithChange change => branches.Fork(change),
            ForkWithCommands commands => branches.Fork(commands),
            RenameBranch rename => branches.Rename(rename),
            _ => throw new ArgumentOutOfRangeException(nameof(request), request, "unknown request"),
        };
    }

    private void Move(TimeRequest request)
    {
        // Such a step often ends at a message that the value would hide.
        if (request is StepForward { Kind: StepKind.Event or StepKind.Period }
            && Run.Narrator.Subject == StageSubject.Value)
        {
            Display(new SetSubject(StageSubject.AllMessages));
        }

        Player.Apply(request);
    }

    private void Display(DisplayRequest request)
    {
        switch (request)
        {
            case SetPace set:
                Player.Pace = set.Pace;
                break;
            case SelectNode select:
                Run.Selected = Run.FindNode(select.Node);
                break;
            case SelectFlight select:
                Run.SelectedFlight = select.Flight;
                break;
            case SetLens set:
                Run.Lens = Run.FindNode(set.Observer);
                break;
            case SetSubject set:
                Run.Narrator.Choose(set.Subject);
                _host.OnPictureReplaced(); // Other messages in flight are shown.
                break;
            case ShowExchange show:
                Run.Narration.WantsExchange = show.IsShown;
                break;
            case ShowNames show:
                Run.NodeNames = show.Names;
                break;
        }
    }

    private Refusal? Show(ShowScene request)
    {
        if (_host.FindRefusal(request.Scene.Scenario) is { } refusal)
        {
            return refusal;
        }

        var run = _host.CreateRun(request.Scene.Scenario);
        run.Rules.Inherit(Run.Rules);
        var start = new LabStart
        {
            IsPlaying = request.Plays,
            IsManual = Player.IsManual,
            WaitsForStage = Player.WaitsForStage,
            ReplacesRun = true,
        };
        Player = new LabPlayer(run, request.Scene, start) { Arrived = _host.OnPictureReplaced };
        Epoch++;
        _host.OnPictureReplaced();
        return null;
    }

    private Refusal? Post(ClusterCommand command)
    {
        if (Run.Cluster.ErrorOf(command) is { } error)
        {
            return new Refusal(RefusalKind.Invalid, error);
        }

        if (Run.FindCommandError() is { } limit)
        {
            return new Refusal(RefusalKind.Full, limit);
        }

        Run.Cue = null;
        _host.OnCommand();
        Run.RunWhile(Run.Post(command), static () => true);
        return null;
    }

    private void CompleteArriving(PlaybackResult result)
    {
        foreach (var batch in _arriving)
        {
            batch.Completed(result);
        }

        _arriving.Clear();
    }

    private sealed record Batch(IReadOnlyList<PlaybackRequest> Requests, Action<PlaybackResult> Completed)
    {
        public int Applied { get; set; }

        public PlaybackRequest? Next => Requests.ElementAtOrDefault(Applied);

        public bool WaitsForArrival => Requests.Count == 0 || Requests.Any(request => request is not DisplayRequest);
    }
}
