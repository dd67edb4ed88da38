namespace GossipLab.Benchmarks.RealNodes;

/// <summary>
/// Checks the section "Guarantees" of docs/reference/NODE.md at full size, with the default settings.
/// </summary>
internal static class GuaranteeBenchmark
{
    private const int MaxShown = 5;

    private static readonly TimeSpan MaxRejoin = TimeSpan.FromSeconds(15);

    // After this time, the other node has forgotten the stopped one.
    private static readonly TimeSpan LongStop = TimeSpan.FromSeconds(50);

    // The time includes the start of a process, so the starts of different trials must not compete for the processors.
    public static async Task<int> RestartAsync()
    {
        var runs = new List<Task<bool>>();
        foreach (var (keepsData, kind) in from keepsData in (bool[])[false, true]
                                          from kind in Enum.GetValues<StopKind>()
                                          select (keepsData, kind))
        {
            runs.Add(Task.FromResult(await RestartAsync(keepsData, kind, TimeSpan.Zero)));
            runs.Add(RestartAsync(keepsData, kind, LongStop));
        }

        return (await Task.WhenAll(runs)).All(isGood => isGood) ? 0 : 1;
    }

    public static async Task<int> HistoryAsync(int count, int seed)
    {
        Print($"seed {seed}");
        var steps = HistoryTrial.RandomSteps(count, seed);
        Print($"{steps.Count} steps: {steps.Sum(step => step.Killed.Count)} kills, {
            steps.Sum(step => step.Frozen.Count)} freezes, {steps.Count(step => step.Side.Count > 0)} partitions");
        var runs = await Task.WhenAll(
            HistoryTrial.RunAsync(steps, hasVoters: false, seed), HistoryTrial.RunAsync(steps, hasVoters: true, seed));
        var isGood = Report(runs[0], hasVoters: false) & Report(runs[1], hasVoters: true);

        // Sets at one node break the guarantees of majority writes. A checker that does not see this is blind.
        var control = HistoryChecker.Check(runs[0], hasVoters: true).CountBy(one => one.Guarantee).ToDictionary();
        Print($"control, the history without voters: {control.GetValueOrDefault(6):N0} sets contradict guarantee 6, {
            control.GetValueOrDefault(7):N0} guarantee 7");
        return isGood && control.ContainsKey(6) && control.ContainsKey(7) ? 0 : 1;
    }

    private static async Task<bool> RestartAsync(bool keepsData, StopKind kind, TimeSpan time)
    {
        var results = await RestartTrial.RunAsync(keepsData, [(kind, time)]);
        foreach (var (stop, took) in results)
        {
            Print($"{(took <= MaxRejoin ? "ok  " : "FAIL")} {took.TotalSeconds,6:0.0} s  {stop}, {
                (keepsData ? "with" : "without")} --data");
        }

        return results.All(result => result.Took <= MaxRejoin);
    }

    private static bool Report(History history, bool hasVoters)
    {
        var found = HistoryChecker.Check(history, hasVoters);
        var sets = history.Operations.Where(one => one.Set is not null).CountBy(set => set.Outcome)
            .OrderBy(count => count.Key).Select(count => FormattableString.Invariant($"{count.Value:N0} {count.Key}"));
        Print($"{(hasVoters ? "with" : "without")} voters: {history.Operations.Count:N0} operations; sets: {
            string.Join(", ", sets)}");
        Print($"  {found.Count} contradictions, {found.Count(one => one.Guarantee == 1)} refused sets took effect");
        foreach (var contradiction in found.Take(MaxShown))
        {
            Print($"  guarantee {contradiction.Guarantee}: {contradiction.Evidence}");
        }

        return found.Count == 0;
    }

    private static void Print(FormattableString text) => Console.WriteLine(FormattableString.Invariant(text));
}
