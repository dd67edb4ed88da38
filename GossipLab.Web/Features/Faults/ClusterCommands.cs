using System.Security.Cryptography;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Faults;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;
using MudBlazor;

namespace GossipLab.Web.Features.Faults;

/// <summary>
/// Carries out a visitor's actions on the nodes of a cluster: prompts for missing input, then posts the command.
/// </summary>
public sealed class ClusterCommands(IClusterSession session, IDialogService dialogs, ISnackbar snackbar)
{
    private const int NoticeMs = 15_000;

    private static readonly DialogOptions Small = new()
    {
        MaxWidth = MaxWidth.ExtraSmall,
        FullWidth = true,
    };

    /// <summary>Carries out an action on a node.</summary>
    public Task ExecuteAsync(NodeActionKind act, NodeId node) => act switch
    {
        NodeActionKind.Kill => PostAsync(new KillNode(node)),
        NodeActionKind.Restart => PostAsync(new RestartNode(node, KeepDisk: true)),
        NodeActionKind.RestartEmpty => PostAsync(new RestartNode(node, KeepDisk: false)),
        NodeActionKind.Pause => PostAsync(new PauseNode(node, null)),
        NodeActionKind.Resume => PostAsync(new ResumeNode(node)),
        NodeActionKind.Leave => PostAsync(new LeaveNode(node)),
        NodeActionKind.SetValue when session.View is { Estimates: not null, Capabilities.HasInputs: false } =>
            WarnAsync(FigureText.NothingToSet),
        NodeActionKind.SetValue when !IsUp(node) || IsPaused(node) => WarnAsync(FaultText.TakesNoValue(node)),
        NodeActionKind.SetValue when session.View.Items is not null => ExecuteAsync(NodeActionKind.PutKey, node),
        NodeActionKind.SetValue when session.View.Broadcast is { } sent =>
            PostAsync(new SetValue(node, sent.Message + 1)),
        >= NodeActionKind.PutKey and <= NodeActionKind.LimitUplink => AskAsync(KeyForms.Of(act, node, session.View)),
        NodeActionKind.SetValue => AskAsync(
            ActionPrompts.Value(node, session.View.ProposedValue), ActionPrompts.ReadValue,
            value => new SetValue(node, value)),
        NodeActionKind.PauseFor => AskAsync(
            ActionPrompts.Pause(node), ActionPrompts.ReadSpan, span => new PauseNode(node, span)),
        NodeActionKind.Slow => AskAsync(
            ActionPrompts.Slow(node), ActionPrompts.ReadSpan, span => new SlowNode(node, span)),
        NodeActionKind.Lossy => AskAsync(
            ActionPrompts.Loss(node), ActionPrompts.ReadLoss, loss => new SetNodeLoss(node, loss)),
        NodeActionKind.CutLink => AskAsync(
            ActionPrompts.Link(node, session.View.Nodes), ReadNode, other => new CutLink(node, other, BothWays: true)),
        NodeActionKind.Join => AskAsync(
            ActionPrompts.Link(node, session.View.Nodes) with { Title = $"{FigureText.JoinTitle} {node}" }, ReadNode,
            contact => new JoinNode(node, contact)),
        _ => throw new ArgumentOutOfRangeException(nameof(act), act, "unknown action"),
    };

    /// <summary>Kills a running node, or restarts a stopped one.</summary>
    /// <param name="node">The node.</param>
    /// <param name="keepsDisk">Whether a restarted node keeps its disk.</param>
    public Task KillOrRestartAsync(NodeId node, bool keepsDisk)
    {
        if (IsUp(node))
        {
            return ExecuteAsync(NodeActionKind.Kill, node);
        }

        return ExecuteAsync(keepsDisk ? NodeActionKind.Restart : NodeActionKind.RestartEmpty, node);
    }

    /// <summary>Pauses a running node, or resumes a paused one.</summary>
    public Task PauseOrResumeAsync(NodeId node) =>
        ExecuteAsync(IsPaused(node) ? NodeActionKind.Resume : NodeActionKind.Pause, node);

    /// <summary>Adds a node that joins through the first running node.</summary>
    public Task AddNodeAsync() => PostAsync(new AddNode(FirstRunning()));

    /// <summary>Removes all partitions, cut links and changes of single links and nodes.</summary>
    public Task HealAsync() => PostAsync(new HealNetwork());

    /// <summary>
    /// Sets a value or puts a key at the selected node, or else at the first node that can take it. The own value of a
    /// selected node is never given to another.
    /// </summary>
    public Task SetValueAsync() => ExecuteAsync(NodeActionKind.SetValue,
        session.View is { Estimates: not null, Selected: { } owner } ? owner.Id : Chosen());

    /// <summary>Returns whether the process of a node exists; true if that is not known.</summary>
    public bool IsUp(NodeId node) => session.View.IsUp(node);

    /// <summary>
    /// Kills a random running node. The selected node is killed only if no other node runs. In a broadcast most nodes
    /// are leaves, whose death shows nothing, so it takes the largest branch.
    /// </summary>
    public Task KillRandomAsync()
    {
        if (session.View.Broadcast?.LargestBranch is { } branch)
        {
            return ExecuteAsync(NodeActionKind.Kill, branch);
        }

        var others = session.View.NodeRows
            .Where(node => node.Process == ProcessState.Running && node.Id != Chosen()).ToArray();
        return ExecuteAsync(NodeActionKind.Kill,
            others.Length == 0 ? Chosen() : others[RandomNumberGenerator.GetInt32(others.Length)].Id);
    }

    /// <summary>Restarts all stopped nodes with their disks.</summary>
    public async Task RestartStoppedAsync()
    {
        foreach (var node in session.View.Stopped)
        {
            await PostAsync(new RestartNode(node, KeepDisk: true));
        }
    }

    /// <summary>Posts a command, and shows the reason if it is rejected.</summary>
    /// <returns>Whether the command was accepted.</returns>
    public async Task<bool> PostAsync(ClusterCommand command)
    {
        var branch = (session.View as LabView)?.Timeline.Branch.Id;
        if (await session.PostAsync(command) is { } refusal)
        {
            await WarnAsync(refusal.Text);
            return false;
        }

        if (session is Lab lab && LaterActions.Find(lab.View, branch) is { } later)
        {
            Announce(lab, later);
        }

        return true;
    }

    private void Announce(Lab lab, LaterActions later) => snackbar.Add(later.Text, Severity.Info, options =>
    {
        options.Action = FaultText.RemoveLater;
        options.RequireInteraction = false;
        options.VisibleStateDuration = NoticeMs;
        options.OnClick = _ => RemoveAsync(lab, later);
    });

    private async Task RemoveAsync(Lab lab, LaterActions later)
    {
        if (lab.View.Epoch == later.Noticed.Epoch && await lab.SendAsync(later.Removal) is { Refusal: { } refusal })
        {
            await WarnAsync(refusal.Text);
        }
    }

    private Task WarnAsync(string error)
    {
        snackbar.Add(UiSentence.Of(error), Severity.Warning);
        return Task.CompletedTask;
    }

    private async Task AskAsync<TAnswer>(
        ActionPrompt prompt, Func<string, TAnswer?> read, Func<TAnswer, ClusterCommand> command)
        where TAnswer : struct
    {
        var parameters = new DialogParameters<PromptDialog> { { dialog => dialog.ActionPrompt, prompt } };
        var dialog = await dialogs.ShowAsync<PromptDialog>(prompt.Title, parameters, Small);
        if (await dialog.Result is { Canceled: false, Data: string text } && read(text) is { } answer)
        {
            await PostAsync(command(answer));
        }
    }

    private async Task AskAsync(ActionForm form)
    {
        var parameters = new DialogParameters<FormDialog> { { dialog => dialog.Form, form } };
        var dialog = await dialogs.ShowAsync<FormDialog>(form.Title, parameters, Small);
        if (await dialog.Result is { Canceled: false, Data: ClusterCommand command })
        {
            await PostAsync(command);
        }
    }

    private static NodeId? ReadNode(string text) => NodeNames.TryRead(text, out var node) ? node : null;

    private bool IsPaused(NodeId node) => session.View.Find(node)?.Process == ProcessState.Paused;

    private NodeId Chosen() =>
        session.View.Selected is { Process: ProcessState.Running } selected ? selected.Id : FirstRunning();

    private NodeId FirstRunning() => session.View.FirstAwake ?? new NodeId(0);
}
