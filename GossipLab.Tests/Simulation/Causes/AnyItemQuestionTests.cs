using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols.Store;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Tests.Simulation.Causes.ItemAnswer;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>In any run with keys, every question has an answer that agrees with the census and the events.</summary>
public sealed class AnyItemQuestionTests
{
    private const int Keys = 3;

    [Fact]
    public void Every_node_and_key_of_random_runs_has_a_true_answer()
    {
        for (var number = 1UL; number <= 60; number++)
        {
            var (scenario, seconds) = RandomRun(number);
            var cluster = new SimulatedCluster(scenario);
            cluster.RunUntil(Time(seconds));
            var census = cluster.Items!; // The run has keys.
            var questions = from node in Enumerable.Range(0, census.NodeCount)
                            from key in Enumerable.Range(0, Keys)
                            from question in ItemQuestions.Of(census, N(node), key)
                            select question;
            foreach (var question in questions.Distinct())
            {
                var answer = new ItemAnswer(scenario, question, seconds);
                Assert.True(Agrees(answer, question), $"random run {number}, {question}\n{answer}");
            }
        }
    }

    [Fact]
    public void Every_rule_and_message_of_the_store_has_an_answer_in_the_log()
    {
        var asked = new Dictionary<string, int>();
        Scenario[] special =
        [
            Library("keys-full-packet"), Library("keys-digest", (StoreSettings.PacketBytes, 100)),
            Library("keys-deleted-returns", (StoreSettings.Exchange, ExchangeMethod.Digest)),
        ];
        foreach (var scenario in Enumerable.Range(1, 60).Select(one => RandomRun((ulong)one).Scenario).Concat(special))
        {
            var trace = new Trace();
            new SimulatedCluster(scenario, trace).RunUntil(Time(65));
            foreach (var entry in trace.Entries.Where(entry => entry.OwnRule is not null || entry.Message.Type is { }))
            {
                var kind = entry.OwnRule?.Name ?? $"{entry.Kind} {entry.Message.KindName}";
                asked[kind] = asked.GetValueOrDefault(kind) + 1;
                if (asked[kind] % 8 == 1 && asked[kind] < 100)
                {
                    var answer = new ItemAnswer(scenario, CauseQuestion.OfEvent(entry), 65);
                    Assert.True(answer.Graph.Summary.Count > 0 || answer.Commands.Length > 0, $"{kind}\n{answer}");
                    Assert.False(answer.Graph.IsTruncated, $"{kind}\n{answer}");
                    Assert.Contains(entry.Stamp.Node.ToString(), answer.Graph.Root.Text);
                }
            }
        }

        Assert.All(StoreRules.All, rule => Assert.Contains(rule.Name, asked.Keys));
    }

    [Fact]
    public void An_event_that_is_known_only_by_its_number_has_the_same_causes()
    {
        var narrow = Why(Library("keys-deleted-returns"), 0, K, seconds: 70);

        var wide = new ItemAnswer(narrow.Inquiry.Scenario, CauseQuestion.OfEvent(narrow.Graph.Root.Event), 70);

        Assert.Equal(narrow.ToString(), wide.ToString());
    }

    [Fact]
    public void A_question_about_the_one_value_leads_to_the_last_written_key()
    {
        foreach (var question in new[] { CauseQuestion.OfValue(N(4)), CauseQuestion.OfNotInformed(N(4)) })
        {
            var answer = new ItemAnswer(Library("keys-digest"), question, 0.5);

            Assert.Null(answer.Graph);
            Assert.Null(answer.Inquiry.ExplainNot());
            Assert.Equal(CauseQuestion.OfMissingItem(N(4), 14), answer.Inquiry.FindReplacement());
        }
    }

    [Fact]
    public void A_question_about_a_member_records_nothing_of_the_payload()
    {
        var scenario = OverSwim(Library("keys-digest"));
        scenario = scenario with { Commands = [.. scenario.Commands, At(1, new KillNode(N(3)))] };

        var answer = new ItemAnswer(scenario, CauseQuestion.OfBelief(N(0), N(3)), 20);

        Assert.Equal(["command at 1.0 s: kill n3"], answer.Commands);
        Assert.DoesNotContain(answer.Inquiry.Record.Entries,
            entry => entry.Message.Body is ItemMessage || entry.What.IsAboutItem || entry.Command is KeyCommand);
    }

    [Fact]
    public void A_key_or_a_node_that_does_not_exist_has_no_answer()
    {
        Assert.Null(Why(Library("keys-digest"), 5, F, seconds: 1).Graph);
        Assert.Null(Why(Library("keys-digest"), 0, 16, seconds: 1).Graph);
        Assert.Null(Why(Library("stall-false-death"), 0, 0, seconds: 1).Graph);
    }

    internal static (Scenario Scenario, double Seconds) RandomRun(ulong number)
    {
        var rng = new KeyedRandom(number, 7).Draw(DrawPurpose.Scenario, Instant.Zero);
        var scenario = Library("keys-digest",
            (StoreSettings.Keys, Keys), (StoreSettings.Exchange, (ExchangeMethod)rng.Below(3)),
            (StoreSettings.Conflicts, (ConflictRule)(rng.Below(4) % 3)), (StoreSettings.Comparison, rng.Below(3) > 0),
            (StoreSettings.Grace, TimeSpan.FromSeconds(4 * rng.Below(3))),
            (StoreSettings.HybridClock, rng.Below(4) == 0),
            (StoreSettings.GraceFromReceipt, rng.Below(4) == 0), (StoreSettings.InitialWriters, rng.Below(3)),
            (StoreSettings.PacketBytes, rng.Below(2) == 0 ? 130 : 1_400));
        var commands = new List<TimedCommand>();
        for (var index = 0; index < 24; index++)
        {
            var (at, node, key) = (rng.Below(3_000) / 100.0, N(rng.Below(4)), rng.Below(Keys));
            var end = at + rng.Below(1_200) / 100.0;
            commands.AddRange(rng.Below(16) switch
            {
                0 => [At(at, new KillNode(node)), At(end, new RestartNode(node, rng.Below(2) == 0))],
                1 => [At(at, new CreatePartition("cut", [node])), At(end, new HealNetwork())],
                2 => [At(at, new PauseNode(node, TimeSpan.FromSeconds(1 + rng.Below(9))))],
                3 => [At(at, new SetClock(node, TimeSpan.FromSeconds(rng.Below(21) - 10)))],
                4 => [At(at, rng.Below(2) == 0 ? new AddNode(node) : new CutLink(node, N((node.Index + 1) % 4), true))],
                5 => [At(at, new AddToKey(node, key, 1))],
                < 10 => [At(at, new DeleteKey(node, key))],
                _ => [At(at, new PutKey(node, key, index + 1))],
            });
        }

        scenario = scenario with
        {
            Seed = number,
            Nodes = 4,
            Network = scenario.Network with { Loss = rng.Below(3) == 0 ? Ratio.Percent(30) : Ratio.Zero },
            Commands = [.. commands.OrderBy(timed => timed.At)],
        };
        return (rng.Below(3) == 0 ? OverSwim(scenario) : scenario, rng.Below(4_000) / 100.0);
    }

    private static bool Agrees(ItemAnswer answer, CauseQuestion question)
    {
        var (graph, cluster, node) = (answer.Graph, answer.Inquiry.Cluster, question.Node);
        var census = cluster.Items!; // The run has keys.
        var item = question.Item!.Value; // The question is about a key.
        var holding = census.Of(node, item);
        var root = graph.Root.Text;
        bool Says(string words) => graph.Summary.Any(sentence => sentence.StartsWith(words, StringComparison.Ordinal));
        var isSound = graph.Lines().Count(line => line.IsNew) == graph.Nodes.Count
            && graph.Nodes.All(effect => effect.Text.Length > 0 && effect.Causes.Select(cause => graph.Nodes[cause])
                .All(cause => cause.Form > CauseForm.Message || cause.At <= effect.At))
            && new CounterfactualSearch(answer.Inquiry, graph).Candidates
                .All(change => change.Removed.All(answer.Inquiry.Scenario.Commands.Contains));
        return isSound && question switch
        {
            { Write: { } write } => root.StartsWith(ItemPhrases.Write(write), StringComparison.Ordinal)
                && graph.Summary.Count > 0
                && (!root.Contains("lost against") || census.WritesOf(item).Any(winner =>
                    root.EndsWith(ItemPhrases.Write(winner.Write), StringComparison.Ordinal)
                    && winner.Supersedes(census.FindVersion(item, write.Number)!))), // The write exists.
            { Kind: CauseQuestionKind.MissingItem } => graph.Summary.Count > 0
                && census.NewestOf(item).Except(holding.Versions)
                    .Any(one => root.Contains(ItemPhrases.Write(one.Write)))
                && Says($"{node} has been stopped") == !census.IsRunning(node)
                && Says($"{node} has been paused") == cluster.Condition(node).IsPaused,
            _ => Says($"{node} is not running") == !census.IsRunning(node)
                && Says($"{node} is not up to date") == !(holding.IsUpToDate || holding.Status == ItemStatus.Returned)
                && (holding.Status != ItemStatus.Returned || Says("the value came back"))
                && holding.Versions switch
                {
                    [] => root.Contains(" purged ") || root.Contains(" dropped ") || root.Contains(" nothing of ")
                        || root.Contains(" never held "),
                    [var only] => root.Contains(ItemPhrases.Content(only))
                        || root == ItemPhrases.Holding(node, item, holding),
                    _ => root == ItemPhrases.Holding(node, item, holding),
                },
        };
    }
}
