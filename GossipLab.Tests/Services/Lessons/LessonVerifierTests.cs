using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Labs;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>A false sentence is reported with its step and seed.</summary>
public sealed class LessonVerifierTests
{
    private const string Claimed =
        """
        slug: small
        number: 1
        title: Small
        goal: To be small.
        minutes: 1
        takeaway: It was small.
        scenario:
          nodes: 8
          seed: 3
          dissemination: { mode: push, fanOut: 2, intervalMs: 1000, phase: lock-step }
          membership: { kind: static }
          commands:
            - { atMs: 100, do: set-value, node: 0, value: 7 }
        from: informed == 1
        steps:
          - title: One
            text: Only {informed} knows.
            until: share == 1
            at_most: 60
            ask: { kind: number, text: "How many know?", answer: informed }
            explain: All {informed} know. A larger cluster needs longer. It ends.
            claims:
              - { says: "Only {informed} knows", when: informed == 1, at: start }
              - { says: "All {informed} know", when: informed == 8 }
              - { says: A larger cluster ... ends, when: "rounds_to(1) > {rounds_to(1)}", change: { nodes: 500 } }
              - { says: It was small, when: informed == 3, until: now >= 1.5 }
        """;

    [Fact]
    public void Claims_can_refer_to_the_end_the_start_another_moment_and_a_changed_run() =>
        Assert.Empty(ErrorsOf(Claimed));

    [Theory]
    [InlineData("informed == 8", "informed == 7",
        "line 24: step 1, seed 3: \"All 8 know.\" is not true: informed == 7 (wrong with 2 of 2 seeds)")]
    [InlineData("> {rounds_to(1)}", "< {rounds_to(1)}",
        "line 25: step 1, seed 3: \"A larger cluster needs longer. It ends.\" is not true: "
        + "rounds_to(1) < {rounds_to(1)} (wrong with 2 of 2 seeds)")]
    [InlineData("It ends.", "It stops.", "line 25: no text here contains \"A larger cluster ... ends\"")]
    [InlineData("It ends.", "It ends. So it is.", "line 16: step 1: no claim covers \"So it is.\"")]
    [InlineData("It was small.", "It was small. So it is.", "line 1: takeaway: no claim covers \"So it is.\"")]
    [InlineData("answer: informed }", "answer: informed, models: [{ text: Too few., when: \"1\" }] }",
        "line 16: step 1: no claim covers \"Too few.\"")]
    [InlineData("needs longer.", "needs about 9 more rounds.",
        "line 16: step 1: no condition tests the number 9 in \"A larger cluster needs about 9 more rounds.\"")]
    [InlineData("now >= 1.5", "informed == 9",
        "line 26: step 1, seed 3: \"informed == 9\" does not become true (wrong with 2 of 2 seeds)")]
    public void A_false_sentence_is_reported_with_step_and_seed(string right, string wrong, string error) =>
        Assert.Equal([error], ErrorsOf(Claimed.Replace(right, wrong, StringComparison.Ordinal)));

    [Fact]
    public async Task A_step_starts_in_the_state_that_its_text_describes()
    {
        var step = new LessonCatalog().Find("rumour")!.Steps[1];
        var play = new LessonAttempt(step, step.Scenario);

        await using var lab = LabRig.Open(play.OwnScene);
        await lab.SendAsync();

        Assert.StartsWith("Now 3 nodes know the value", play.Text, StringComparison.Ordinal);
        Assert.Equal(3, lab.View.Informed);
    }

    private static IEnumerable<string> ErrorsOf(string text)
    {
        var errors = LessonCatalog.Read(text, out var lesson);
        return (lesson is null ? errors : LessonVerifier.FindErrors(lesson, seeds: 2)).Select(error => $"{error}");
    }
}
