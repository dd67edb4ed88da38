using System.Globalization;
using GossipLab.Core.Protocol;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>Runs the basic scenarios of a cluster of four processes once and prints the results.</summary>
public static class FourNodes
{
    private const int Nodes = 4;

    // The minimum suspicion with memberlist's LAN settings is the multiplier times the interval for fewer than ten
    // members.
    private static readonly TimeSpan MinSuspicion = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(3);

    /// <summary>Runs all scenarios.</summary>
    /// <param name="to">Receives the results.</param>
    /// <param name="isFull">
    /// Whether a crash must be detected in time, which is not guaranteed on a busy machine, and whether simultaneous
    /// writes and a late contact are tried too, which tests do within one process.
    /// </param>
    /// <returns>Descriptions of the failed expectations; empty if all were met.</returns>
    public static async Task<IReadOnlyList<string>> RunAsync(TextWriter to, bool isFull)
    {
        var errors = new List<string>();
        void Note(string what, TimeSpan took, bool isGood = true)
        {
            to.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"{(isGood ? "ok  " : "FAIL")} {took.TotalSeconds,7:0.00} s  {what}"));
            if (!isGood)
            {
                errors.Add(what);
            }
        }

        using (var cluster = new ChildCluster())
        {
            await cluster.StartAsync(Nodes);
            await cluster.Nodes[1].SetAsync(7);
            Note("a value that is set on one node reaches all four", await cluster.UntilAllHoldAsync("7"));
            await DieAndReturnAsync(cluster, isFull ? MinSuspicion + Slack : TimeSpan.MaxValue, Note);
            await FreezeAndResumeAsync(cluster, isFull ? MinSuspicion + Slack : TimeSpan.MaxValue, Note);
            await LeaveAsync(cluster, Note);
        }

        if (isFull)
        {
            await TieAsync([], values: 1, Note);
            await TieAsync(["--tie-break", "keep-mine"], values: 2, Note);
            await JoinLateAsync(Note);
        }

        return errors;
    }

    private static async Task DieAndReturnAsync(
        ChildCluster cluster, TimeSpan longest, Action<string, TimeSpan, bool> note)
    {
        var victim = cluster.Nodes[3];
        victim.Kill();
        var dead = await ChildCluster.UntilBelievedAsync(cluster.Nodes.Take(3), victim, MemberState.Dead);
        note("all others detect a kill -9 within the minimum suspicion plus 3 s", dead,
            dead <= longest);
        victim.Start();
        note("a restarted node rejoins automatically",
            await ChildCluster.UntilBelievedAsync(cluster.Nodes.Take(3), victim, MemberState.Alive), true);
        note("the restarted node receives the value", await cluster.UntilAllHoldAsync("7"), true);
    }

    private static async Task FreezeAndResumeAsync(
        ChildCluster cluster, TimeSpan longest, Action<string, TimeSpan, bool> note)
    {
        var victim = cluster.Nodes[3];
        await victim.FreezeAsync();
        var dead = await ChildCluster.UntilBelievedAsync(cluster.Nodes.Take(3), victim, MemberState.Dead);
        note("all others detect a frozen node within the minimum suspicion plus 3 s", dead, dead <= longest);
        await cluster.Nodes[1].SetAsync(8);
        await victim.SignalAsync("CONT");
        note("a resumed node is believed alive again",
            await ChildCluster.UntilBelievedAsync(cluster.Nodes.Take(3), victim, MemberState.Alive), true);
        note("the resumed node receives the value", await cluster.UntilAllHoldAsync("8"), true);
    }

    private static async Task LeaveAsync(ChildCluster cluster, Action<string, TimeSpan, bool> note)
    {
        var code = await cluster.Nodes[3].TerminateAsync();
        note("a node that is stopped normally counts as left, not as dead",
            await ChildCluster.UntilBelievedAsync(cluster.Nodes.Take(3), cluster.Nodes[3], MemberState.Left),
            code == 0);
    }

    private static async Task TieAsync(string[] flags, int values, Action<string, TimeSpan, bool> note)
    {
        using var cluster = new ChildCluster();
        await cluster.StartAsync(Nodes, flags);
        long generation;
        do
        {
            await Task.WhenAll(cluster.Nodes[1].SetAsync(100), cluster.Nodes[2].SetAsync(200));
            var both = await Task.WhenAll(cluster.Nodes[1].ValueAsync(), cluster.Nodes[2].ValueAsync());
            generation = both[0].Generation == both[1].Generation ? both[0].Generation : 0;
        }
        while (generation == 0);

        var took = await ChildNode.UntilAsync(async () =>
        {
            var held = await Task.WhenAll(cluster.Nodes.Select(node => node.ValueAsync()));
            return held.All(value => value.Generation == generation)
                && held.Select(value => value.Value).Distinct().Count() == values;
        });
        note(values == 1 ? "simultaneous writes on two nodes converge"
            : "with --tie-break keep-mine both values remain", took, true);
    }

    private static async Task JoinLateAsync(Action<string, TimeSpan, bool> note)
    {
        using var cluster = new ChildCluster();
        var contact = cluster.Add(null);
        var early = cluster.Add(contact);
        await early.StartAndWaitAsync();
        await Task.Delay(TimeSpan.FromSeconds(2));
        contact.Start();
        await ChildNode.UntilAsync(contact.IsUpAsync);
        note("a node that starts before its contact joins once the contact runs",
            await ChildCluster.UntilBelievedAsync([contact], early, MemberState.Alive), true);
    }
}
