using GossipLab.Core.Hosting;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Home;

/// <summary>
/// What a visitor can do with the run on the home page: play, kill and restart a node, and see the causes of its death.
/// </summary>
/// <param name="lab">The lab of the page.</param>
/// <param name="runs">Replays the run to find causes.</param>
/// <param name="time">The clock of the tour through the causes.</param>
/// <param name="changed">Called when the tour has other words.</param>
internal sealed class HomeSession(Lab lab, VisitorRuns runs, TimeProvider time, Action changed) : IDisposable
{
    /// <summary>The index of the node that the page suggests to kill.</summary>
    public const int Suggested = 5;

    private CancellationTokenSource? _tour;
    private Pace _pace = Pace.Watchable;

    /// <summary>The node that the button kills or restarts.</summary>
    public NodeId Target { get; private set; } = new(Math.Min(Suggested, lab.View.Nodes - 1));

    /// <summary>The death whose causes are offered; null for none.</summary>
    public DeathBelief? Death { get; private set; }

    /// <summary>The words of the tour, which replace the caption; null for none.</summary>
    public string? Words { get; private set; }

    public bool IsTouring => _tour is not null;

    /// <summary>Follows a new view of the lab.</summary>
    public void Note(LabView view)
    {
        var member = view.Subject.Member;
        if (member is null && !IsTouring && FindJustKilled(view) is { } killed)
        {
            member = killed;
            lab.SendAsync(new SetSubject(StageSubject.Of(killed))).Observe();
        }

        if (!IsTouring && member != Death?.Member)
        {
            Death = null;
        }

        if (Death is null && !lab.IsShared && member is { } dead && FindBeliever(view, dead) is { } believer)
        {
            Death = new DeathBelief(believer, dead, view.Now);
        }

        if (!IsTouring && Death is { } death && view.Find(death.Member) is { IsUp: true, BelievingDead: 0 })
        {
            Death = null;
        }
    }

    public async Task SelectAsync(NodeId node)
    {
        await EndTourAsync();
        await lab.SelectAsync(node);
    }

    public async Task ToggleAsync()
    {
        if (!IsTouring)
        {
            await lab.SendAsync(new TogglePlay());
            return;
        }

        await EndTourAsync();
        await lab.SendAsync(new Pause());
    }

    /// <summary>Ends the tour, and returns the command that kills a running node or restarts a stopped one.</summary>
    public async Task<ClusterCommand> KillOrRestartAsync(NodeId node)
    {
        await EndTourAsync();
        Target = node;
        return lab.View.IsUp(node) ? new KillNode(node) : new RestartNode(node, KeepDisk: true);
    }

    /// <summary>Lets the run play on after a command.</summary>
    /// <param name="post">Posts the command, and tells the visitor if it is refused.</param>
    public async Task ActAsync(Func<Task> post)
    {
        await lab.SelectAsync(null);
        await post();
        Death = null;
        await lab.SendAsync(new Play());
    }

    /// <summary>Plays the causes of the death, or ends their tour. It completes when the tour has ended.</summary>
    public async Task ToggleWhyAsync()
    {
        if (IsTouring || Death is not { } death)
        {
            await EndTourAsync();
            return;
        }

        _tour = new CancellationTokenSource();
        _pace = lab.View.Pace;
        try
        {
            await new CauseTour(lab, runs, time).PlayAsync(death, Say, _tour.Token);
            await EndTourAsync();
        }
        catch (OperationCanceledException)
        {
            // The visitor did something else.
        }
    }

    public async Task EndTourAsync()
    {
        if (_tour is not { } tour)
        {
            return;
        }

        _tour = null;
        Words = null;
        await tour.CancelAsync();
        tour.Dispose();
        await ReturnToPresentAsync();
    }

    public void Dispose()
    {
        if (_tour is not null)
        {
            _tour.Cancel();
            _tour.Dispose();
            _tour = null;
            ReturnToPresentAsync().Observe(); // In the past, a command in the lab screen would replace the death.
        }
    }

    // The scenario can set its value just after the visitor's kill. The caption would then follow that value.
    private static NodeId? FindJustKilled(LabView view)
    {
        var scripted = view.InitialScenario.Commands;
        if (view.Membership != MembershipKind.Swim
            || view.Scenario.Commands.Except(scripted).ToList() is not [.., { Command: KillNode kill } last])
        {
            return null;
        }

        var isOvertaken = scripted.Any(one => one.Command is SetValue && one.At >= last.At && one.At <= view.Now);
        return isOvertaken ? kill.Node : null;
    }

    // The node that the caption has named comes first.
    private static NodeId? FindBeliever(LabView view, NodeId member) =>
        view.RunningRule is { Tone: Tone.Dead } rule ? rule.Node : view.Find(member)?.FirstBelievingDead;

    private async Task ReturnToPresentAsync() =>
        await lab.SendAsync(new SetPace(_pace), new JumpToLive(), new SelectNode(null), new Play());

    private void Say(string words)
    {
        Words = words;
        changed();
    }
}
