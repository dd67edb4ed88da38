using GossipLab.Teaching.Lessons;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>Invalid lesson files are rejected with a line and a reason, within limits.</summary>
public sealed class LessonReaderTests
{
    private const string Sound =
        """
        slug: small
        number: 1
        title: Small
        goal: To be small.
        minutes: 1
        takeaway: It was small.
        scenario:
          nodes: 8
          dissemination: { mode: push, fanOut: 2, intervalMs: 1000, phase: lock-step }
          membership: { kind: static }
          commands:
            - { atMs: 100, do: set-value, node: 0, value: 7 }
        steps:
          - title: One
            text: There are {nodes} nodes.
            until: share == 1
            at_most: 60
            ask:
              kind: number
              text: How many know?
              answer: informed
            explain: All {informed}.
        """;

    [Fact]
    public void A_small_lesson_is_valid() => Assert.Empty(LessonCatalog.Check(Sound, out _));

    [Theory]
    [InlineData("slug: small", "slug: Not A Slug", 1, "slug must be 1 to 40 lowercase letters and hyphens")]
    [InlineData("goal:", "gaol:", 4, "unknown key \"gaol\"; use one of slug, number, title, goal, minutes")]
    [InlineData("minutes: 1", "seconds: 1", 1, "minutes is missing")]
    [InlineData("minutes: 1", "minutes: many", 5, "minutes must be a whole number from 1 to 60")]
    [InlineData("nodes: 8", "nodes: 0", 8, "scenario nodes: ")]
    [InlineData("fanOut: 2", "fanOut: 99", 9, "scenario dissemination.fanOut: ")]
    [InlineData("do: set-value", "do: set-fire", 12, "scenario commands[0].do: ")]
    [InlineData("{nodes} nodes", "{nods} nodes", 15, "text: in \"{nods}\", column 1: unknown name \"nods\"")]
    [InlineData("share == 1", "share = 1", 16, "until, column 1: assignments are not allowed")]
    [InlineData("at_most: 60", "at_most: 99999", 17, "at_most must be a whole number from 1 to 3,600")]
    [InlineData("kind: number", "kind: riddle", 19, "kind must be one of number, choice, node, order, curve")]
    [InlineData("kind: number", "kind: curve", 19, "options: enter 3 to 12")]
    [InlineData("kind: number", "kind: curve", 19, "most is missing")]
    [InlineData("kind: number", "kind: curve", 19, "along is missing")]
    [InlineData("answer: informed", "answer: belief(n0, n1)", 21, "answer, column 1: this is a text in quotes")]
    [InlineData("share == 1", "informed > nodes", 14, "step 1: \"informed > nodes\" is not true within 60 s")]
    [InlineData("answer: informed", "answer: detection_time(n3)", 14, "step 1: the run does not answer the question")]
    [InlineData("    until:", "    show: { count: [] }\n    until:", 16, "count must be a map of 1 to 3 labels")]
    [InlineData("    until:", "    show: { subject: 8 }\n    until:", 16, "subject must be a whole number from 0 to 7")]
    [InlineData("slug: small", "slug: small\nslug: again", 2, "duplicate key \"slug\"")]
    [InlineData("title: Small", "title: &a Small", 3, "an alias")]
    public void An_error_has_its_line_and_reason(string right, string wrong, int line, string reason)
    {
        if (reason == "an alias")
        {
            (wrong, reason) = ("title: *a", "aliases");
        }

        var errors = LessonCatalog.Check(Sound.Replace(right, wrong, StringComparison.Ordinal), out var lesson);

        Assert.Null(lesson);
        Assert.Contains(errors, error =>
            error.Line == line && error.Reason.StartsWith(reason, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("nodes", null)]
    [InlineData("0 * nodes", "step 1: most, the upper limit of the curve, must be above 0 and at most 1,000,000")]
    [InlineData("detection_time(n3)", "step 1: n3 never crashed")]
    public void A_curve_has_points_and_a_height(string most, string? reason)
    {
        var curve = Sound.Replace("kind: number", "kind: curve", StringComparison.Ordinal)
            .Replace("      answer: informed", $$"""
                      most: {{most}}
                      along: rounds
                      options:
                        - { text: "1", when: informed_after(1) }
                        - { text: "2", when: informed_after(2) }
                        - { text: "3", when: informed_after(3) }
                """, StringComparison.Ordinal);

        Assert.Equal(reason, LessonCatalog.Check(curve, out _).SingleOrDefault()?.Reason);
    }

    [Fact]
    public void An_option_with_a_change_is_evaluated_in_a_separate_run()
    {
        var choice = Sound.Replace("kind: number", "kind: choice", StringComparison.Ordinal)
            .Replace("      answer: informed", """
                      options:
                        - { text: few, when: informed == 3, change: { nodes: 3 } }
                        - { text: many, when: informed == 3, change: { nodes: 30 } }
                """, StringComparison.Ordinal);

        Assert.Empty(LessonCatalog.Check(choice, out var lesson));
        Assert.Equal(0, AnswerOf(lesson!));
        Assert.Equal([8, 3, 30], lesson!.Steps[0].Scenarios.Select(scenario => scenario.Nodes));
        var errors = LessonCatalog.Check(choice.Replace("nodes: 30", "nodes: 0", StringComparison.Ordinal), out _);
        Assert.StartsWith("line 23: scenario nodes: ", errors[0].ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_variation_can_have_its_own_explanation()
    {
        var tries = Sound + """

                try:
                  - { text: more, change: { nodes: 9 } }
                  - { text: most, change: { nodes: 10 }, explain: "Now {nodes}." }
            """;

        Assert.Empty(LessonCatalog.Check(tries, out var lesson));
        var step = lesson!.Steps[0];

        Assert.Null(step.FindVariation(step.Scenario));
        Assert.Null(step.FindVariation(step.Variations[0].Scenario)!.Explanation);
        Assert.NotNull(step.FindVariation(step.Variations[1].Scenario)!.Explanation);
    }

    [Theory]
    [InlineData("now >= 3.5", 3.5)]
    [InlineData("now > 3 * interval && informed == nodes", 3.0)]
    [InlineData("now >= 30 || informed == nodes", 3.0)]
    [InlineData("now >= informed && informed > 0", 1.0)]
    public void A_run_ends_as_soon_as_its_condition_holds(string until, double seconds)
    {
        Assert.Empty(LessonCatalog.Check(Sound.Replace("share == 1", until, StringComparison.Ordinal), out var lesson));
        var step = lesson!.Steps[0];

        var run = LessonRun.Play(step, step.Scenario);

        Assert.InRange(run.EndedAt.Seconds, seconds, seconds + 1);
    }

    [Fact]
    public void A_step_defines_the_initial_view()
    {
        var view = Sound.Replace("    until:", "    show: { lens: 7, node: 3, panel: matrix }\n    until:",
            StringComparison.Ordinal);

        Assert.Empty(LessonCatalog.Check(view, out var lesson));
        Assert.True(lesson!.Steps[0].View is { Lens.Index: 7, Node.Index: 3, Panel: "matrix", Subject: null });
        Assert.Equal("line 16: panel must be one of node, log, messages, matrix, rules, traffic, space-time",
            LessonCatalog.Check(view.Replace("matrix", "moon", StringComparison.Ordinal), out _).Single().ToString());
        Assert.Equal("line 16: lens must be a whole number from 0 to 7",
            LessonCatalog.Check(view.Replace("lens: 7", "lens: 8", StringComparison.Ordinal), out _).Single()
                .ToString());
    }

    [Theory]
    [InlineData("subject: key f", "subject names no key: the run has only one value")]
    [InlineData("exchange: true", "exchange needs a run with many keys: set payload.kind")]
    public void A_key_or_an_exchange_can_be_shown_only_with_many_keys(string show, string error)
    {
        var text = Sound.Replace("    until:", $"    show: {{ {show} }}\n    until:", StringComparison.Ordinal);

        Assert.Equal($"line 16: {error}", LessonCatalog.Check(text, out _).Single().ToString());
    }

    [Fact]
    public void A_step_with_many_keys_shows_a_key_or_the_exchange_only_if_it_asks()
    {
        static LessonView ViewOf(string show)
        {
            var step = $"    change: {{ payload: {{ kind: store }} }}\n    show: {{ {show} }}\n    until:";
            var text = Sound.Replace("    until:", step, StringComparison.Ordinal);
            Assert.Empty(LessonCatalog.Check(text, out var read));
            return read!.Steps[0].View;
        }

        Assert.True(ViewOf("subject: key f") is { Subject.Key: 5, ShowsExchange: false });
        Assert.True(ViewOf("exchange: true") is { Subject: null, ShowsExchange: true });
    }

    [Fact]
    public void More_than_sixty_words_before_a_question_are_rejected()
    {
        var long61 = string.Join(' ', Enumerable.Repeat("word", 61));

        var errors = LessonCatalog.Check(Sound.Replace("There are {nodes} nodes.", long61, StringComparison.Ordinal),
            out _);

        Assert.Equal("line 15: text has 61 words; the maximum is 60", errors.Single().ToString());
    }

    [Fact]
    public void A_file_of_ten_megabytes_is_rejected_without_parsing() => Assert.Equal(
        "line 1: a lesson can have at most 200,000 characters; this one has 10,000,000",
        LessonCatalog.Check(new string('a', 10_000_000), out _).Single().ToString());

    [Fact]
    public void The_nesting_depth_of_a_file_is_limited()
    {
        var deep = new string('[', 500) + new string(']', 500);

        Assert.Equal("parts can be nested at most 12 levels deep", LessonCatalog.Check(deep, out _).Single().Reason);
    }

    [Fact]
    public void A_run_that_never_ends_is_stopped_within_its_limits()
    {
        var endless = Sound.Replace("share == 1", "now < 0", StringComparison.Ordinal)
            .Replace("at_most: 60", "at_most: 3600", StringComparison.Ordinal)
            .Replace("nodes: 8", "nodes: 5000", StringComparison.Ordinal);

        var errors = LessonCatalog.Check(endless, out var lesson);

        Assert.Null(lesson);
        Assert.StartsWith("step 1: ", errors.Single().Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", 1, "the file is empty")]
    [InlineData("slug: a\0", 1, "this is not a text")]
    [InlineData("slug: a\n---\nslug: b", 2, "a file must contain one lesson")]
    public void A_file_without_a_lesson_has_a_clear_error(string text, int line, string reason)
    {
        var error = LessonCatalog.Check(text, out _).Single();

        Assert.Equal(line, error.Line);
        Assert.StartsWith(reason, error.Reason);
    }

    [Theory]
    [InlineData("tolerance: 0 / 0")]
    [InlineData("tolerance: \"pow(10, pow(10, 10))\"")]
    [InlineData("models: [{ text: Half of them., when: nodes / 0 }]")]
    public void An_infinite_number_is_found_by_the_test_run(string line)
    {
        var text = Sound.Replace("answer: informed", $"answer: informed\n      {line}", StringComparison.Ordinal);

        Assert.Contains("the result is not a finite number", LessonCatalog.Check(text, out _).Single().Reason);
    }

    [Fact]
    public void Invalid_yaml_is_rejected_with_its_line() =>
        Assert.Equal(2, LessonCatalog.Check("slug: a\n  - b: [", out _).Single().Line);

    [Theory]
    [InlineData("slug: a\ntitle: Gossip: how it works")]
    [InlineData("slug: a\ntitle: {nodes} nodes")]
    [InlineData("slug: a\nsteps:\n\t- title: One")]
    [InlineData("slug: a\nsteps:\n  - title: One\n   text: Two")]
    [InlineData("slug: a\ntitle: 'One")]
    public void Invalid_yaml_is_explained_without_the_terms_of_the_parser(string text) => Assert.Contains(
        "indent with spaces", LessonCatalog.Check(text, out _).Single().Reason, StringComparison.Ordinal);

    [Fact]
    public void Another_fan_out_changes_every_answer_with_no_other_edit()
    {
        var one = LessonCatalog.Check(Sound.Replace("share == 1", "now >= 1.5", StringComparison.Ordinal), out var two);
        var other = LessonCatalog.Check(Sound.Replace("share == 1", "now >= 1.5", StringComparison.Ordinal)
            .Replace("fanOut: 2", "fanOut: 3", StringComparison.Ordinal), out var three);

        Assert.Equal((0, 0), (one.Count, other.Count));
        Assert.Equal((3.0, 4.0), (AnswerOf(two!), AnswerOf(three!)));
    }

    private static double? AnswerOf(Lesson lesson) => lesson.Steps[0].Question.FindAnswer(
        LessonRun.Play(lesson.Steps[0], lesson.Steps[0].Scenario))?.Value;

    [Fact]
    public void Any_exception_of_the_parser_is_an_error_at_the_present_line()
    {
        var error = YamlTree.Read(new BrokenParser(line: 7), out var root);

        Assert.Null(root);
        Assert.Equal(7, error!.Line);
        Assert.StartsWith("invalid YAML", error.Reason);
    }

    private sealed class BrokenParser(int line) : IParser
    {
        public ParsingEvent? Current { get; private set; }

        public bool MoveNext()
        {
            if (Current is not null)
            {
                throw new InvalidOperationException("a bug of the parser");
            }

            Current = new StreamStart(new Mark(0, line, 1), new Mark(0, line, 1));
            return true;
        }
    }
}
