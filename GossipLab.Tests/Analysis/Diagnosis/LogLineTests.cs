using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Single lines of a running agent's log.</summary>
public sealed class LogLineTests
{
    [Theory]
    [InlineData("2026/12/24 10:00:00 [DEBUG] memberlist: Failed ping: web-3 (timeout reached)",
        LogEventKind.FailedPing, "web-3")]
    [InlineData("2026/12/24 10:00:01 [INFO] memberlist: Suspect web-3 has failed, no acks received",
        LogEventKind.Suspicion, "web-3")]
    [InlineData("2026/12/24 10:00:01 [WARN] memberlist: Refuting a suspect message (from: web-1)",
        LogEventKind.Refutation, "web-1")]
    public void A_line_names_the_member_that_it_is_about(string text, LogEventKind kind, string subject) =>
        Assert.Equal(new LogLine(kind, subject), LogLine.TryRead(text));

    [Fact]
    public void A_line_about_something_else_reports_nothing() =>
        Assert.Null(LogLine.TryRead("2026/12/24 10:00:00 [DEBUG] memberlist: Stream connection from=127.0.0.1:4711"));
}
