using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Walk;

/// <summary>
/// A random walk through home, story, lab, lessons, design and compare in a real browser, with the clock running. It
/// uses any visible control, and checks the rules of <see cref="WalkVisit"/> after each action. The seed decides all
/// choices, but the time at which they happen varies, so a violation is reported with the actions that repeat it.
/// Every second visit has 100 ms of latency. The picture of a paused run is compared with the run, and each visit ends
/// with a pause.
/// </summary>
/// <param name="context">The browser profile.</param>
/// <param name="dashboard">A dashboard that nobody else uses, so that its errors belong to this walk.</param>
/// <param name="patience">Maximum time until a page must show the effect of an action.</param>
public sealed class RandomWalk(IBrowserContext context, LocalDashboard dashboard, TimeSpan patience)
{
    private const int ActionsPerVisit = 40;
    private const int ActionsPerReport = 400;

    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(100);

    // After the removal of other actions, many controls never appear.
    private static readonly TimeSpan ControlWait = TimeSpan.FromMilliseconds(500);

    /// <summary>Maximum number of visits that shorten the actions of one violation. Default 12.</summary>
    public int MaxReplays { get; init; } = 12;

    /// <summary>Number of pictures so far that agreed with their runs.</summary>
    public int Pictures { get; private set; }

    /// <summary>The address at which every visit starts. Default null: a random page.</summary>
    public string? Start { get; init; }

    /// <summary>Walks, and goes on with a new visit after a violation.</summary>
    /// <param name="seed">The seed of all choices.</param>
    /// <param name="actionCount">Number of actions. Attempts to use a covered control do not count.</param>
    /// <param name="output">Receives the progress, each violation with its actions, and a summary.</param>
    /// <returns>The number of violations.</returns>
    public async Task<int> WalkAsync(int seed, int actionCount, TextWriter output)
    {
        var chooser = new ActionChooser(seed);
        var done = 0;
        var violations = 0;
        using var delayed = new DelayedNetwork(dashboard.Address, Latency);
        for (var visits = 0; done < actionCount; visits++)
        {
            var network = visits % 2 == 0 ? null : delayed;
            var count = Math.Min(ActionsPerVisit, actionCount - done);
            var (actions, violation) = await VisitAsync(chooser, count, network);
            done += actions.Count;
            if (done % ActionsPerReport < actions.Count && done < actionCount)
            {
                await output.WriteLineAsync($"seed {seed}: {done} of {actionCount} actions");
            }

            if (violation is not null)
            {
                violations++;
                var shortened = await ShortenAsync(actions, violation, network);
                var way = network is null ? "" : " with latency";
                await output.WriteLineAsync($"seed {seed}, action {done}{way}: violated \"{violation.Rule}\": "
                    + $"{violation.Problem}\n  {string.Join("\n  ", shortened)}\n");
            }
        }

        await output.WriteLineAsync($"seed {seed}: {done} actions, {chooser.ControlCount} different controls, "
            + $"{Pictures} pictures, {violations} violations");
        return violations;
    }

    private async Task<(List<WalkAction> Actions, PageError? Violation)> VisitAsync(
        ActionChooser chooser, int count, DelayedNetwork? network)
    {
        await using var visit = await WalkVisit.StartAsync(context, dashboard, patience, network);
        var actions = new List<WalkAction>();
        PageError? violation = null;
        while (actions.Count < count && violation is null)
        {
            var action = visit.Reading switch
            {
                not null when actions.Count == ActionsPerVisit - 1 => new WalkAction(WalkActionKind.Pause),
                { } page => chooser.Choose(page),
                null when Start is not null => new WalkAction(WalkActionKind.Open, Text: Start),
                null => chooser.ChooseStart(),
            };
            (var isDone, violation) = await visit.DoAsync(action);
            if (isDone)
            {
                actions.Add(action);
            }
        }

        Pictures += visit.Pictures;
        return (actions, violation);
    }

    // Removes ever smaller runs of actions while the same rule is violated: delta debugging (Zeller and Hildebrandt,
    // 2002). The first action opens the page and the last one shows the violation, so both stay.
    private async Task<List<WalkAction>> ShortenAsync(
        List<WalkAction> actions, PageError violation, DelayedNetwork? network)
    {
        var replays = 0;
        for (var length = actions.Count - 2; length > 0; length /= 2)
        {
            for (var start = 1; start + length < actions.Count && replays++ < MaxReplays;)
            {
                List<WalkAction> shorter = [.. actions[..start], .. actions[(start + length)..]];
                var isRepeated = (await ReplayAsync(shorter, network))?.Rule == violation.Rule;
                (actions, start) = isRepeated ? (shorter, start) : (actions, start + length);
            }
        }

        return actions;
    }

    private async Task<PageError?> ReplayAsync(IEnumerable<WalkAction> actions, DelayedNetwork? network)
    {
        await using var visit = await WalkVisit.StartAsync(context, dashboard, patience, network);
        foreach (var action in actions)
        {
            if ((await visit.RepeatAsync(action, ControlWait)).Violation is { } violation)
            {
                return violation;
            }
        }

        return null;
    }
}
