using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Simulation.Scenarios.TimedCommand;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>What a visitor reads about averages and partial views. figure-transcripts.txt has the sentences.</summary>
public sealed class FigureCaptionTests
{
    [Fact]
    public void The_runs_with_averages_and_partial_views_read_as_their_transcripts()
    {
        var faulty = KeyVisits.With("push-sum") with
        {
            Commands = [AtSecond(1, new KillNode(new(9))), AtSecond(25, new SetValue(new(0), 9))],
        };
        (string Name, Scenario Scenario, int Seconds)[] runs =
        [
            ("push-sum with a kill and a set", faulty, 50), ("wrong-count", KeyVisits.With("wrong-count"), 22),
            ("hyparview", KeyVisits.With("hyparview"), 22), ("cyclon", KeyVisits.With("cyclon"), 30),
            ("split-stays", KeyVisits.With("split-stays"), 97),
        ];

        var transcripts = runs.Select(run => KeyCaptionTests.TranscriptOf(
            run.Name, new Scene(run.Scenario) { End = Instant.FromMilliseconds(1_000 * run.Seconds) }));

        Rewriting.ShouldEqualFile(string.Join('\n', transcripts),
            "GossipLab.Tests", "Services", "Labs", "Narration", "figure-transcripts.txt");
    }

    [Fact]
    public void Sets_and_faults_in_any_order_show_true_captions() => Faults.AssertNone(
        from seed in Enumerable.Range(1, 24)
        let scene = VisitOf(seed) with { Pace = seed % 3 == 1 ? Pace.At(1) : Pace.Watchable }
        from caption in KeyCaptionTests.Play(new LabPlayer(scene, new LabStart())).DistinctBy(one => one.FalseWords)
        where caption.FalseWords is not null
        select $"seed {seed}, {caption.At.Seconds} s: {caption.Text} [false: {caption.FalseWords}]");

    [Fact]
    public void A_run_that_is_paused_at_any_moment_shows_a_true_caption() =>
        Faults.AssertNone(Enumerable.Range(101, 24).SelectMany(FalsePausedCaptionsOf));

    [Fact]
    public void Estimates_that_gather_beside_the_truth_get_their_reason_before_they_agree()
    {
        var run = new LabRun(KeyVisits.With("push-sum") with { Commands = [AtSecond(0.5, new KillNode(new(9)))] });

        run.RunWhile(Instant.FromMilliseconds(12_000), static () => true);

        Assert.Matches(@"^The estimates range .* The truth is [\d.]+\. \w", run.Narrator.Describe().Sentence.Text);
    }

    [Theory]
    [InlineData("push-sum", "All 16 nodes agree on 53.5.")]
    [InlineData("push-sum", "The truth is 50.")]
    [InlineData("push-sum", "The exchanges have changed the sum.")]
    [InlineData("hyparview", "There are 2 groups of 13 and 13 nodes.")]
    [InlineData("hyparview", "No node lists n3 any more.")]
    [InlineData("hyparview", "Nobody is told about a crash.")]
    public void The_judge_refuses_a_false_sentence(string name, string caption)
    {
        var run = new LabRun(KeyVisits.With(name));
        run.RunWhile(Instant.FromMilliseconds(1_900), static () => true);

        Assert.NotNull(new CaptionJudge(run).FindFalse(caption));
    }

    private static Scene VisitOf(int seed)
    {
        var scenario = FigureVisits.Of(seed);
        return new Scene(scenario)
        {
            End = scenario.LastCommandAt + TimeSpan.FromSeconds(10),
            Selected = seed % 5 == 0 ? new NodeId(1) : null,
        };
    }

    private static IEnumerable<string> FalsePausedCaptionsOf(int seed)
    {
        var scene = VisitOf(seed);
        var run = new LabPlayer(scene, LabStart.Paused).Run;
        var judge = new CaptionJudge(run);
        var captions = new CaptionWriter();
        var reported = new HashSet<string>();
        for (var at = Instant.Zero; at < scene.End; at += TimeSpan.FromMilliseconds(250))
        {
            run.RunWhile(at, static () => true);
            captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);
            if (judge.FindFalse(captions.Sentence.Text) is { } words && reported.Add(words))
            {
                yield return $"seed {seed}, {at.Seconds} s: {captions.Sentence.Text} [false: {words}]";
            }
        }
    }
}
