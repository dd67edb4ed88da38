using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Causes;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Home;

/// <summary>The belief of a node that a member is dead, at a time when it held it.</summary>
internal sealed record DeathBelief(NodeId Observer, NodeId Member, Instant At);

/// <summary>Plays the causes of a death on the stage, from the command to the belief.</summary>
internal sealed class CauseTour(Lab lab, VisitorRuns runs, TimeProvider time)
{
    /// <summary>Time for which each cause is shown.</summary>
    public static readonly TimeSpan StepTime = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan MoveTime = TimeSpan.FromSeconds(0.6);

    /// <summary>Returns the first cause of each kind that happened at a node, oldest first.</summary>
    public static IReadOnlyList<CauseNode> StepsOf(CauseGraph graph) =>
    [
        .. graph.Nodes.Where(cause => cause.Form is CauseForm.Command or CauseForm.Effect or CauseForm.Absence)
            .OrderBy(cause => cause.At).ThenByDescending(cause => cause.Depth)
            .DistinctBy(cause => cause == graph.Root ? default : (cause.Form, cause.Rule, IsCause: true)),
    ];

    /// <summary>Plays all steps, and leaves the run paused at the last one.</summary>
    /// <param name="belief">The belief to explain.</param>
    /// <param name="say">Shows the words of a step.</param>
    /// <param name="cancel">Ends the tour.</param>
    /// <exception cref="OperationCanceledException">The tour was ended.</exception>
    public async Task PlayAsync(DeathBelief belief, Action<string> say, CancellationToken cancel)
    {
        await lab.SendAsync(new Pause());
        say(HomeText.Searching);
        var inquiry = new Inquiry(lab.View.Scenario, CauseQuestion.OfBelief(belief.Observer, belief.Member), belief.At);
        await runs.PlayAsync(inquiry.Play, static () => { }, cancel);
        var steps = await runs.AnswerAsync(_ => inquiry.Explain() is { } graph ? StepsOf(graph) : [], cancel);
        foreach (var (index, step) in steps.Index())
        {
            var gap = step.At - lab.View.Now;
            var select = new SelectNode(step.Node.IsValid ? step.Node : null);
            if (index > 0 && gap > TimeSpan.Zero)
            {
                await lab.SendAsync(new SetPace(Pace.At(gap / MoveTime)), new Play(step.At), select);
            }
            else
            {
                await lab.SendAsync(new JumpTo(step.At), select);
            }

            cancel.ThrowIfCancellationRequested();
            say(HomeText.Cause(index + 1, steps.Count, Shorten(step.Text)));
            await Task.Delay(StepTime, time, cancel);
        }
    }

    // A cause can have a chain of reasons. The caption has room for the cause and the last reason.
    private static string Shorten(string text) =>
        UiSentence.Of(text.Split(": ") is [var first, _, .., var last] ? $"{first}: {last}" : text);
}
