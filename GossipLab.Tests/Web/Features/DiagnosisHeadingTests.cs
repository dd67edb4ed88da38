using GossipLab.Tests.Analysis.Diagnosis;
using GossipLab.Web.Features.Diagnose;

namespace GossipLab.Tests.Web.Features;

/// <summary>The heading of an answer does not deny the incidents below it.</summary>
public sealed class DiagnosisHeadingTests
{
    [Theory]
    [InlineData("redis-failover-then-two-frozen", "The logs explain only a part")]
    [InlineData("valkey-forced-failover-before-the-copy", "The logs explain only a part")]
    [InlineData("redis-replica-refused-to-the-end", "A problem, but no certain cause")]
    public void An_unclear_answer_with_incidents_does_not_say_that_the_logs_tell_nothing(
        string recording, string heading) => Assert.Equal(heading, DiagnoseText.Heading(LogSamples.Of(recording)));
}
