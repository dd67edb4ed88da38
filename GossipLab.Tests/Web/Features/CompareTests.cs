using Bunit;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Race;
using GossipLab.Web.Features.Compare;

namespace GossipLab.Tests.Web.Features;

/// <summary>
/// Two runs that differ in one setting: identical until it has an effect, then measured and compared.
/// </summary>
public sealed class CompareTests : MudContext
{
    public static TheoryData<string> Keys => new(ComparePair.BuiltIn.Select(pair => pair.Key));

    [Theory]
    [MemberData(nameof(Keys))]
    public void A_built_in_pair_has_one_seed_the_same_commands_and_different_node_options(string key)
    {
        var (first, second) = (ComparePair.Find(key).First.Scenario, ComparePair.Find(key).Second.Scenario);

        Assert.Equal(first.Commands, second.Commands);
        Assert.NotEqual(first.Node, second.Node);
        Assert.Equal(first with { Node = GossipNodeOptions.Swim, Commands = [] },
            second with { Node = GossipNodeOptions.Swim, Commands = [] });
        Assert.Empty(ScenarioValidator.Validate(first));
        Assert.Empty(ScenarioValidator.Validate(second));
        Assert.InRange(first.Nodes, 2, ComparePair.MaxNodes);
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public void Each_built_in_pair_differs_within_its_time(string key)
    {
        var comparison = Measure(ComparePair.Find(key));

        Assert.True(comparison.Difference?.IsFound);
        Assert.NotEqual(comparison.First, comparison.Second);
    }

    [Fact]
    public void Suspicion_prevents_false_deaths_of_paused_nodes()
    {
        var comparison = Measure(ComparePair.Find("suspicion"));

        Assert.True(comparison.First?.FalseDeaths > 0);
        Assert.Equal(0, comparison.Second?.FalseDeaths);
        Assert.True(comparison.Second?.FalseSuspicions > 0);
    }

    [Fact]
    public void Lifeguard_halves_the_false_suspicions_by_a_slow_node()
    {
        var comparison = Measure(ComparePair.Find("lifeguard"));

        Assert.True(comparison.First?.FalseSuspicions > 2 * comparison.Second?.FalseSuspicions);
    }

    [Fact]
    public void Equal_runs_never_differ()
    {
        var run = new ComparedSide("one", LabRig.Rumour());
        var comparison = Measure(new ComparePair(
            "same", "", "", run, run with { Name = "other" }, Instant.FromMilliseconds(6_000)));

        Assert.False(comparison.Difference?.IsFound);
        Assert.Equal(comparison.First, comparison.Second);
    }

    [Fact]
    public void A_run_is_measured_from_the_set_of_its_value_and_from_its_crash()
    {
        var spread = new MeasuredRun(LabRig.Rumour());
        var crash = new MeasuredRun(ScenarioLibrary.Find("crash-detection")!.Scenario); // A library scenario.

        Assert.True(spread.Play(Instant.FromMilliseconds(30_000), () => true));
        Assert.True(crash.Play(Instant.FromMilliseconds(30_000), () => true));

        var (told, found) = (spread.Read(spread.Cluster.Now), crash.Read(crash.Cluster.Now));
        Assert.True(told.ToHalf <= told.ToMost && told.ToMost <= told.ToAll);
        Assert.Null(told.ToFirstDetection);
        Assert.False(found.HasValue);
        Assert.True(found.ToFirstDetection <= found.ToAllDetections);
    }

    [Fact]
    public void Missing_events_are_marked_and_changes_are_in_percent()
    {
        var rows = OutcomeRow.Of(
            new RunResult { HasValue = true, ToHalf = TimeSpan.FromSeconds(4), Messages = 100 },
            new RunResult { HasValue = true, ToHalf = TimeSpan.FromSeconds(2), Messages = 150 });

        Assert.Equal("−50 %", rows[0].Change);
        Assert.Equal(("never", "never"), (rows[2].First, rows[2].Second));
        Assert.Equal("+50 %", rows[3].Change);
        Assert.DoesNotContain(rows, row => row.Name.StartsWith("Crash", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Two_labs_show_the_same_time()
    {
        var pair = ComparePair.Find("push-pull") with { Until = Instant.FromMilliseconds(3_000) };
        await using var first = LabRig.Open(new Scene(pair.First.Scenario) { End = pair.Until }, LabStart.Paused);
        await using var second = LabRig.Open(new Scene(pair.Second.Scenario) { End = pair.Until }, LabStart.Paused);
        using var duo = new LabGroup([first, second], pair.Until);
        Assert.Null(await duo.PrepareAsync());

        await duo.JumpAsync(Instant.FromMilliseconds(2_050));

        Assert.Equal(Instant.FromMilliseconds(2_050), first.View.Now);
        Assert.Equal(first.View.Now, second.View.Now);
    }

    [Fact]
    public async Task Labs_play_only_when_all_have_arrived_at_the_start_of_the_comparison()
    {
        var (from, until) = (Instant.FromMilliseconds(100_000), Instant.FromMilliseconds(200_000));
        await using var quick = LabRig.Open(new Scene(LabRig.Rumour()) { End = until }, LabStart.Paused);
        await using var slow = LabRig.Open(new Scene(LabRig.Rumour(nodes: 300)) { End = until }, LabStart.Paused);
        using var group = new LabGroup([quick, slow], until) { From = from, PlaysAtOnce = true };

        await group.PrepareAsync();

        Assert.All(group.Labs, lab => Assert.Equal(LabStatus.Live, lab.View.Status));
        Assert.All(group.Labs, lab => Assert.InRange(lab.View.Now.Seconds, from.Seconds, from.Seconds + 50));
    }

    [Fact]
    public async Task Two_values_of_a_parameter_become_a_pair_and_wrong_ones_are_explained()
    {
        ComparePair? chosen = null;
        var form = Render<ValuesForm>(parameters => parameters.Add(one => one.PairChosen, pair => chosen = pair));

        await form.InvokeAsync(() => Find(form, "compare-second").ChangeAsync(new() { Value = "99" }));
        await form.InvokeAsync(() => Find(form, "compare-form").SubmitAsync());
        Assert.Null(chosen);
        Assert.Contains("99 is not within 1 to 16", Find(form, "compare-fault").TextContent, StringComparison.Ordinal);

        await form.InvokeAsync(() => Find(form, "compare-second").ChangeAsync(new() { Value = "4" }));
        await form.InvokeAsync(() => Find(form, "compare-form").SubmitAsync());
        Assert.Equal(("Fan-out 1", "Fan-out 4"), (chosen?.First.Name, chosen?.Second.Name));
        Assert.Equal(4, chosen?.Second.Scenario.Node.Dissemination.FanOut);
    }

    [Theory]
    [InlineData("pair=suspicion&seed=18", "pair=suspicion&seed=18")]
    [InlineData("pair=suspicion&seed=x", "pair=suspicion&seed=17")]
    [InlineData("pair=custom&seed=3&s=hello&x=FanOut&first=1&second=4", null)]
    [InlineData("pair=custom&s=hello&x=FanOut&first=1&second=99", "pair=push-pull&seed=5")]
    [InlineData("pair=custom&s=swim-1000&x=FanOut&first=1&second=2", "pair=push-pull&seed=5")]
    public void An_address_names_the_comparison_with_its_seed_and_values(string query, string? read)
    {
        Assert.Equal(read ?? query, ComparePair.Read(query).Query);
    }

    [Fact]
    public async Task More_nodes_than_can_be_shown_are_refused()
    {
        ComparePair? chosen = null;
        var form = Render<ValuesForm>(parameters => parameters.Add(one => one.PairChosen, pair => chosen = pair));

        await ChooseAsync(form, "compare-parameter", "Nodes");
        await form.InvokeAsync(() => Find(form, "compare-first").ChangeAsync(new() { Value = "16" }));
        await form.InvokeAsync(() => Find(form, "compare-second").ChangeAsync(new() { Value = "65" }));
        await form.InvokeAsync(() => Find(form, "compare-form").SubmitAsync());

        Assert.Null(chosen);
        Assert.Contains("at most 64", Find(form, "compare-fault").TextContent, StringComparison.Ordinal);
    }

    private static Comparison Measure(ComparePair pair) => new Comparison(pair).Measure(static () => false);
}
