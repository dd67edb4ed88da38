using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Papers;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Analysis.Papers.OverlayScenario;
using static GossipLab.Tests.TestKit.KeyRuns;
using static GossipLab.Tests.TestKit.OverlayRuns;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>"Why?" for the estimate of an average names what has disturbed its epoch.</summary>
public sealed class EstimateAnswerTests
{
    private static readonly Scenario PushSum = BuiltIn("push-sum");

    private static readonly CreatePartition Halves = new("half", [.. Enumerable.Range(0, 8).Select(N)]);

    [Fact]
    public void An_undisturbed_estimate_is_a_sum_divided_by_a_weight()
    {
        var answer = Ask(PushSum, 2, 25);

        Assert.Matches(
            @"nothing of their sum is lost\. n2 divides its sum of [\d.]+ by its weight of [\d.]+$", answer.Details);
        Assert.Empty(answer.Commands);
    }

    [Fact]
    public void Just_after_the_start_of_an_epoch_its_age_is_the_first_reason() =>
        Assert.StartsWith("the nodes began from their own values only 1.86 s ago", Ask(PushSum, 2, 32).First);

    [Fact]
    public void Nodes_that_have_yet_to_enter_a_new_epoch_are_not_the_main_reason()
    {
        var answers = Enumerable.Range(0, 16).Select(node => Ask(PushSum, node, 30.3).First).ToList();

        Assert.Contains(answers, first => first.StartsWith("the nodes began from their own values"));
        Assert.DoesNotContain(answers, first => first.Contains("the truth counts"));
    }

    [Fact]
    public void In_a_partition_the_own_side_is_the_reason_and_not_what_was_lost()
    {
        var answer = Ask(PushSum.Then(0.1, Halves), 12, 55);

        Assert.Equal("the estimate is too high; a partition lets n12 mix only with its own side, which has 8 of the 16 "
            + "running nodes", answer.First);
        Assert.StartsWith("the own values on the side of n12 have the mean 58.75", answer.Details);
    }

    [Fact]
    public void The_estimate_of_a_paused_node_is_said_to_be_old() => Assert.StartsWith(
        "n3 is paused, so its estimate has not changed since 2.0 s",
        Ask(PushSum.Then(2, new PauseNode(N(3), null)), 3, 20).First);

    [Fact]
    public void The_first_answer_is_the_main_reason_alone()
    {
        var late = Of(16, 1, "payload.kind=average payload.aggregate=count").Then(5, new AddNode(N(0)));

        Assert.Equal("the estimate is within 1 % of the truth", Ask(PushSum, 2, 25).First);
        Assert.Equal("the estimate is too high, mainly because the values of the nodes are not fully mixed",
            Ask(PushSum.Then(20, new SetValue(N(3), 1_000)), 3, 20.1).First);
        Assert.Equal("the estimate is too low, mainly because the truth counts n16, and this epoch does not",
            Ask(late, 2, 29).First);
    }

    [Fact]
    public void A_kill_after_the_agreement_moves_the_truth_and_not_the_result()
    {
        var answer = Ask(PushSum.Then(25, new KillNode(N(7))), 2, 29);

        Assert.Matches(@"only running nodes; that raises the truth by [\d.]+, but not the result", answer.Details);
        Assert.Contains("that hardly moves the result", answer.Details);
    }

    [Fact]
    public void The_division_of_a_tiny_sum_and_weight_gives_the_estimate()
    {
        var scenario = PushSum.Then(2, Halves);
        var estimate = Play(scenario, 12, 23).Cluster.Estimates().EstimateOf(N(12));

        var ratio = Regex.Match(Ask(scenario, 12, 23).Details, @"its sum of ([\d.]+) by its weight of ([\d.]+)$");
        double PartOf(int group) => double.Parse(ratio.Groups[group].Value, CultureInfo.InvariantCulture);

        Assert.Equal(estimate.GetValueOrDefault(), PartOf(1) / PartOf(2), 0.01);
    }

    [Fact]
    public void The_pause_of_another_node_is_no_cause_in_an_epoch_that_has_just_begun() =>
        Assert.Empty(Ask(PushSum.Then(22, new PauseNode(N(3), null)), 1, 31.5).Commands);

    [Fact]
    public void A_set_is_named_and_a_run_without_it_confirms_that()
    {
        var answer = Ask(PushSum.Then(20, new SetValue(N(3), 1_000)), 3, 20.1);

        Assert.Contains("at 20.0 s a client changed the value of n3", answer.Details);
        Assert.DoesNotContain("counts too much", answer.Details);
        Assert.Contains("set", Assert.Single(answer.Confirmed));
    }

    [Fact]
    public void A_set_after_a_loss_of_weight_counts_too_much()
    {
        var scenario = PushSum.Then(1, Halves).Then(8, new HealNetwork()).Then(15, new SetValue(N(3), 1_000));

        var answer = Ask(scenario, 2, 29);

        Assert.Matches(@"the 16 nodes had a weight of only [\d.]+ then, so that difference counts too", answer.Details);
    }

    [Fact]
    public void A_partition_that_has_ended_is_named_until_the_next_epoch()
    {
        var scenario = PushSum.Then(1, Halves).Then(8, new HealNetwork());

        Assert.Matches(@"this epoch has lost \d+ messages at a partition", Ask(scenario, 2, 29).Details);
        Assert.Contains("partition half", Assert.Single(Ask(scenario, 2, 29).Commands));
        Assert.Empty(Ask(scenario, 2, 50).Commands);
    }

    [Fact]
    public void The_loss_of_the_network_is_named_and_a_run_without_it_confirms_that()
    {
        var answer = Ask(Of(16, 1, "payload.kind=average network.loss=0.3"), 2, 29);

        Assert.Matches(@"lost \d+ messages by chance in the network", answer.Details);
        Assert.Equal(["if the network had begun without loss"], answer.Confirmed);
    }

    [Fact]
    public void A_node_that_is_behind_is_explained_by_its_own_epoch()
    {
        var answer = Ask(PushSum.Then(5, new KillNode(N(8))).Then(25, new PauseNode(N(2), null)), 2, 40);

        Assert.StartsWith("n2 is still in epoch 0, while epoch 1 has begun elsewhere", answer.First);
        Assert.Contains("that epoch has lost what n8 held", answer.Details);
        Assert.DoesNotContain("of the sum", answer.Details);
    }

    [Fact]
    public void A_node_that_started_late_is_named_with_its_command()
    {
        var answer = Ask(Of(16, 1, "payload.kind=average payload.aggregate=count").Then(5, new AddNode(N(0))), 2, 29);

        Assert.Contains(
            "n16 started too late to put its value into this epoch; that raises the truth by 1, but not the result",
            answer.Details);
        Assert.Contains("a new node joins", Assert.Single(answer.Confirmed));
    }

    [Fact]
    public void A_restarted_node_that_ignores_offers_is_not_said_to_have_got_none()
    {
        var scenario = BuiltIn("wrong-count").Then(2, new KillNode(N(0)))
            .Then(4, new RestartNode(N(0), KeepDisk: true));

        Assert.Equal(
            "n0 started during a running epoch, so it began without a share. a new epoch would give it one",
            Ask(scenario, 0, 16).First);
    }

    [Fact]
    public void The_restart_of_a_running_node_has_no_effect_and_is_no_cause() =>
        Assert.Empty(Ask(PushSum.Then(5, new RestartNode(N(8), KeepDisk: true)), 2, 29).Commands);

    [Fact]
    public void A_restarted_node_counts_for_the_truth_again()
    {
        var scenario = PushSum.Then(5, new KillNode(N(8))).Then(6, new RestartNode(N(8), KeepDisk: true));

        var answer = Ask(scenario, 2, 29);

        Assert.StartsWith("this epoch has lost what n8 held", answer.Details);
        Assert.DoesNotContain("late", answer.Details);
        Assert.DoesNotContain("only running nodes", answer.Details);
    }

    [Fact]
    public void A_set_at_a_restarted_node_is_the_first_reason_and_a_run_without_it_confirms_that()
    {
        var scenario = PushSum.Then(15, new KillNode(N(7)), new RestartNode(N(7), KeepDisk: true))
            .Then(19, new SetValue(N(7), 500));

        var answer = Ask(scenario, 3, 24);

        Assert.StartsWith(
            "n7 has restarted, so this epoch keeps its old value of 25 in place of 500; that raises the truth by 29",
            answer.Details);
        Assert.Contains(answer.Confirmed, change => change.Contains("set 500"));
    }

    [Theory]
    [InlineData("payload.averaging=push-sum")]
    [InlineData("payload.averaging=push-pull")]
    [InlineData("payload.aggregate=count")]
    public void The_biases_add_up_to_the_distance_between_the_truth_and_what_all_agree_on(string setting)
    {
        var cluster = Of(16, 1, $"payload.kind=average payload.epochRounds=0 {setting}")
            .Then(2, new KillNode(N(3)), new KillNode(N(4)), new AddNode(N(0)))
            .Then(3, new RestartNode(N(4), KeepDisk: false)).After(45);
        var census = cluster.Estimates();

        var biases = EstimateBias.Of(census, cluster.Balance()!.Value);

        Assert.Equal(census.EstimateOf(N(0))!.Value, census.Truth!.Value + biases.Sum(bias => bias.Shift), 0.01);
        Assert.Equal([N(3)], biases.Single(bias => bias.Source == BiasSource.StoppedNode).Nodes);
        Assert.Equal([N(16)], biases.Single(bias => bias.Source == BiasSource.MissingNode).Nodes);
    }

    [Fact]
    public void In_random_runs_every_estimate_has_an_answer_with_a_cause()
    {
        var average = ProtocolCatalog.Payloads.Single(payload => payload.Name == "average");

        var answers = from seed in Enumerable.Range(1, 30)
                      from node in Enumerable.Range(0, 2)
                      select Play(OverlayRuns.Random((ulong)seed, average), node, 31).Explain();

        Assert.All(answers, graph => Assert.NotEmpty(Assert.IsType<CauseGraph>(graph).Root.Causes));
    }

    private static Inquiry Play(Scenario scenario, int node, double seconds)
    {
        var inquiry = new Inquiry(scenario, CauseQuestion.OfEstimate(N(node)), KeyScenario.At(seconds));
        inquiry.Play(() => true);
        return inquiry;
    }

    private static Answer Ask(Scenario scenario, int node, double seconds)
    {
        var inquiry = Play(scenario, node, seconds);
        var graph = Assert.IsType<CauseGraph>(inquiry.Explain());
        var search = new CounterfactualSearch(inquiry, graph);
        search.Continue(() => true);
        return new Answer(
            string.Join(". ", graph.Summary),
            string.Join(". ", graph.Contributions),
            [.. graph.Nodes.Where(cause => cause.Form == CauseForm.Command).Select(cause => cause.Text)],
            [.. search.Results.Where(result => result.Flips).Select(result => result.Change.Text)]);
    }

    private sealed record Answer(string First, string Details, List<string> Commands, List<string> Confirmed);
}
