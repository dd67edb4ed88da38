using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>Lessons that visitors import.</summary>
public sealed class ImportedLessonsTests
{
    private static readonly string Example = Repository.Read("docs/guide/LESSONS.md").ReplaceLineEndings("\n")
        .Split("```yaml\n")[1].Split("```")[0];

    [Fact]
    public void A_valid_file_becomes_a_lesson_with_its_own_address()
    {
        var imported = new ImportedLessons(new FakeTimeProvider());

        Faults.AssertNone(imported.Import(Example, out var lesson).Select(error => error.ToString()));
        imported.Import(Example, out var again);

        Assert.StartsWith("own-", lesson?.Slug);
        Assert.Same(lesson, imported.Find(lesson?.Slug ?? ""));
        Assert.Same(lesson, again);
        Assert.Equal(1, imported.Count);
    }

    [Theory]
    [InlineData("minutes: 3", "minuets: 3", 5, "unknown key \"minuets\"; use one of")]
    [InlineData("answer: rounds_to(1)", "answer: rounds_too(1)", 22, "rounds_too")]
    [InlineData("answer: rounds_to(1)", "answer: \"while(true){}\"", 22, "answer")]
    [InlineData("until: share == 1", "until: share == 2", 15, "is not true within")]
    [InlineData("nodes: 32", "nodes: 20000", 15, "at most 1,024")]
    public void An_invalid_file_is_rejected_with_the_line_of_its_error(
        string sound, string wrong, int line, string reason)
    {
        var imported = new ImportedLessons(new FakeTimeProvider());

        var errors = imported.Import(Example.Replace(sound, wrong, StringComparison.Ordinal), out var lesson);

        Assert.Null(lesson);
        Assert.Equal(0, imported.Count);
        Assert.Contains(errors, error => error.Line == line && error.Reason.Contains(reason));
    }

    [Fact]
    public void A_run_that_never_ends_is_stopped_by_the_time_limit()
    {
        var endless = Example.Replace("until: share == 1", "until: share == 2", StringComparison.Ordinal);

        var errors = new ImportedLessons(new HastyClock()).Import(endless, out _);

        Assert.Contains("too long", Assert.Single(errors).Reason);
    }

    [Fact]
    public void A_start_that_never_comes_in_a_large_cluster_is_stopped_by_its_budget()
    {
        var endless = Example.Replace("nodes: 32", "nodes: 1024", StringComparison.Ordinal)
            .Replace("kind: static", "kind: swim", StringComparison.Ordinal)
            .Replace("    until: share == 1", "    from: disagreement > 2\n    until: share == 1",
                StringComparison.Ordinal);

        var errors = new ImportedLessons(new FakeTimeProvider()).Import(endless, out _);

        Assert.Contains("too long", Assert.Single(errors).Reason);
    }

    [Fact]
    public void A_file_of_ten_megabytes_is_rejected_without_parsing()
    {
        var errors = new ImportedLessons(new FakeTimeProvider()).Import(new string('a', 10_000_000), out var lesson);

        Assert.Null(lesson);
        Assert.Contains("at most 200,000 characters", Assert.Single(errors).Reason);
        Assert.Contains("10,000,000", ImportedLessons.TooLarge(10_000_000).Reason);
    }

    [Fact]
    public void The_oldest_imported_lesson_is_removed_at_the_limit()
    {
        var imported = new ImportedLessons(new FakeTimeProvider());
        imported.Import(Example, out var first);

        for (var index = 0; index < ImportedLessons.MaxLessons; index++)
        {
            imported.Import(Example + $"# {index}\n", out _);
        }

        Assert.Equal(ImportedLessons.MaxLessons, imported.Count);
        Assert.Null(imported.Find(first?.Slug ?? ""));
    }

    // Each query advances the clock by one second.
    private sealed class HastyClock : TimeProvider
    {
        private long _looks;

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => _looks += 100;
    }
}
