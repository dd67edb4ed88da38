using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Manual;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.EventLog;

namespace GossipLab.Tests.Simulation.Protocols;

/// <summary>What every protocol of the catalog must keep. The protocol of the guide must keep it too.</summary>
public sealed class ProtocolContractTests
{
    private const string Guide = "guide";

    private static readonly Instant End = Instant.FromMilliseconds(40_000);

    // With its default timeout, Redis clears a failure only after 50 s.
    private static readonly Instant Late = Instant.FromMilliseconds(70_000);

    public static TheoryData<string> Catalog => [.. ProtocolCatalog.All.Select(protocol => protocol.Name)];

    public static TheoryData<string> Protocols => [.. ProtocolCatalog.All.Select(protocol => protocol.Name), Guide];

    [Theory]
    [MemberData(nameof(Protocols))]
    public void A_scenario_gives_the_same_events_twice(string name) =>
        Assert.All(WithReplicas(name, 20), scenario => Assert.Equal(HashOf(scenario), HashOf(scenario)));

    [Theory]
    [MemberData(nameof(Protocols))]
    public void A_run_continues_from_a_checkpoint_with_the_same_events(string name)
    {
        foreach (var scenario in WithReplicas(name, 20))
        {
            var hash = new TraceHash();
            var cluster = new SimulatedCluster(scenario, hash);
            cluster.RunUntil(Instant.FromMilliseconds(15_000));
            var (saved, savedHash) = (ClusterCopier.Save(cluster), hash.Save());
            Assert.Equal(Find(name).CanCopyNodes, saved is not null);

            // Twice, because a run must not change the checkpoint that it started from.
            for (var repeat = 0; repeat < 2 && saved is { Copy: var copy }; repeat++)
            {
                cluster.RunUntil(End);
                var (events, state) = (hash.ToString(), ClusterStateText.Of(cluster));
                ClusterCopier.Restore(cluster, copy);
                hash.Restore(savedHash);
                cluster.RunUntil(End);

                Assert.Equal((events, state), (hash.ToString(), ClusterStateText.Of(cluster)));
            }
        }
    }

    [Theory]
    [MemberData(nameof(Catalog))]
    public void A_file_keeps_the_protocol_and_its_settings(string name)
    {
        var scenario = Scenarios(name, 1).Single();
        scenario = scenario with { Node = Find(name).Settings.Aggregate(scenario.Node, Change) };

        Assert.True(ScenarioJson.TryRead(ScenarioJson.Write(scenario), out var read, out var errors), $"{errors}");

        Assert.Equal(scenario.Node, read.Node);
        Assert.Equal(HashOf(scenario), HashOf(read));
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void A_setting_out_of_range_is_an_error_with_its_path(string name)
    {
        var scenario = Scenarios(name, 1).Single();
        foreach (var setting in Find(name).Settings.Where(setting => setting.WithNumber is not null))
        {
            var node = setting.WithNumber!(scenario.Node, setting.Max + 1); // Not null: see the filter.

            var error = Assert.Single(ScenarioValidator.Validate(scenario with { Node = node }));

            Assert.Equal($"$.{setting.Path}", error.Path);
        }
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void No_invariant_is_broken_in_200_random_scenarios(string name)
    {
        foreach (var scenario in Scenarios(name, 200))
        {
            var run = new CheckedCluster(scenario);

            Assert.True(run.RunUntil(End),
                $"{run.ViolatedCheck?.Description} {run.ViolatedCheck?.Violation}\n{ScenarioJson.Write(scenario)}");
            Assert.Equal(Find(name).DetectsFailures, MemberBeliefs.HasFailureDetector(run.Cluster));
        }
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void The_definition_lists_the_messages_timers_and_rules_that_the_nodes_use(string name)
    {
        var protocol = Find(name);

        var entries = WithReplicas(name, 20).SelectMany(scenario => Play(scenario).Record.Entries).ToList();

        var reports = entries.Where(entry => entry.Kind == TraceKind.Reported);
        Assert.Empty(entries.Select(entry => entry.Message.Type).OfType<MessageType>().Except(protocol.Messages));
        Assert.Empty(entries.Select(entry => entry.Stamp.Timer).Except(Enum.GetValues<TimerKind>())
            .Except(protocol.Timers.Select(timer => timer.Kind)));
        Assert.Empty(reports.Select(entry => entry.What.Rule).Except(Enum.GetValues<Rule>())
            .Except(protocol.Rules.Select(rule => rule.Id)));
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Every_rule_is_used_and_has_a_sentence_and_a_cause(string name)
    {
        var unused = Find(name).Rules.ToHashSet();
        foreach (var scenario in WithReplicas(name, 200).TakeWhile(_ => unused.Count > 0))
        {
            foreach (var entry in Play(scenario, end: Late).Record.Entries.Where(
                entry => entry.OwnRule is { } rule && unused.Remove(rule)))
            {
                var answer = Play(scenario, CauseQuestion.OfEvent(entry), Late).Explain();

                Assert.NotNull(answer);
                Assert.NotEmpty(answer.Nodes[0].Causes);
                Assert.DoesNotContain('{', EventText.Of(entry) + answer.Nodes[0].Text);
                Assert.Contains(entry.Stamp.Node.ToString(), EventText.Of(entry), StringComparison.Ordinal);
            }
        }

        Assert.Empty(unused.Select(rule => rule.Name));
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Numbers_and_names_are_used_once(string name)
    {
        var protocol = Find(name);

        Assert.Matches("^[a-z]+(-[a-z0-9]+)*$", protocol.Name);
        Assert.Distinct(ProtocolCatalog.Kinds.Select(kind => kind.Name));
        Assert.Distinct(protocol.Messages.Select(type => type.Number));
        Assert.Distinct(protocol.Timers.Select(type => type.Kind));
        Assert.Distinct(protocol.Rules.Select(rule => rule.Id).Concat(Enum.GetValues<Rule>()));
        Assert.Distinct(protocol.Rules.Select(rule => rule.Name).Concat(Enum.GetValues<Rule>().Select(RuleNames.Of)));
        Assert.Empty(protocol.SharedSettings.Except(RunSettings.All.Select(setting => setting.Name)));
    }

    [Theory]
    [MemberData(nameof(Catalog))]
    public void The_folder_of_a_protocol_needs_only_public_API(string name)
    {
        var files = Repository.FilesBelow(ProtocolFolders.Of(Find(name))).Where(path => path.EndsWith(".cs"));

        var compiled = CompiledProtocol.Of<ProtocolDefinition>(files.Select(path => Repository.Read(path)));

        Assert.Equal(name, compiled.Name);
    }

    private static ProtocolDefinition Find(string name) =>
        name == Guide ? CompiledProtocol.OfGuide : ProtocolCatalog.All.Single(protocol => protocol.Name == name);

    private static IEnumerable<Scenario> Scenarios(string name, int count) =>
        Enumerable.Range(1, count).Select(number => WithDecisions(RandomScenarios.Of((ulong)number, Find(name))));

    // Replicas break "generation-never-falls" by design, so FailoverTests checks their invariants.
    private static IEnumerable<Scenario> WithReplicas(string name, int count) => Find(name).Replicas is null
        ? Scenarios(name, count) : FailoverTests.Scenarios(10).Concat(Scenarios(name, count));

    // The manual detector does nothing by itself, so a player asks about a member every second, and then declares it.
    private static Scenario WithDecisions(Scenario scenario)
    {
        if (scenario.Protocol != ManualProtocol.Definition)
        {
            return scenario;
        }

        var decisions = from second in Enumerable.Range(1, 30)
                        let member = new NodeId(second / 2 % scenario.Nodes)
                        select new TimedCommand(Instant.FromMilliseconds(1_000 * second),
                            second % 2 == 0 ? ManualProtocol.AskFriend(member) : ManualProtocol.DeclareDead(member));
        return scenario with { Commands = [.. scenario.Commands.Concat(decisions).OrderBy(timed => timed.At)] };
    }

    private static GossipNodeOptions Change(GossipNodeOptions node, RunSetting<GossipNodeOptions> setting) =>
        setting is { GetNumber: { } get, WithNumber: { } with }
            ? with(node, get(node) + (get(node) < setting.Max ? 1 : -1))
            : setting.With(node, setting.Choices.First(choice => !choice.Value.Equals(setting.Get(node))).Value);

    private static string HashOf(Scenario scenario)
    {
        var hash = new TraceHash();
        new SimulatedCluster(scenario, hash).RunUntil(End);
        return hash.ToString();
    }

    private static Inquiry Play(Scenario scenario, CauseQuestion? question = null, Instant? end = null)
    {
        var inquiry = new Inquiry(scenario, question ?? CauseQuestion.OfEvent(1), end ?? End);
        inquiry.Play(() => true);
        return inquiry;
    }
}
