using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>The example in docs/guide/LESSONS.md is valid.</summary>
public sealed class LessonDocumentTests
{
    [Fact]
    public void The_example_is_a_valid_lesson()
    {
        var example = Repository.Read("docs/guide/LESSONS.md").ReplaceLineEndings("\n")
            .Split("```yaml\n")[1].Split("```")[0];

        Faults.AssertNone(LessonCatalog.Check(example, out _).Select(error => error.ToString()));
    }
}
