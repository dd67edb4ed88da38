using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Later lines correct what earlier ones suggest.</summary>
public sealed class LaterLineTests
{
    private const string Refused = "sequences/redis-password-refused-primary-killed";

    private const string Rejected = """
        ==> n1 <==
        2026-12-29T12:00:00.000Z [INFO] serf: EventMemberLeave: n1 10.0.0.1
        ==> Error parsing flags-1.hcl: 1 error occurred:
        * invalid config key foo

        """;

    [Fact]
    public void A_refused_password_ends_with_the_promotion_of_the_replica() => Assert.NotNull(Assert.Single(
        Diagnose(Read(Refused)).Causes, cause => cause.Title.Contains("password", StringComparison.Ordinal))
        .Period.Until);

    [Fact]
    public void A_primary_that_answers_with_errors_is_not_down_yet() =>
        Assert.Matches(@"redis-1 is down \([a-z ]+ 23:00:06\)", Diagnose(Read(Refused)).State?.Text);

    [Fact]
    public void A_member_that_has_returned_is_not_still_tried() => Assert.DoesNotContain(
        "is still tried", Diagnose(Read("sequences/consul-tail-with-return")).Summary, StringComparison.Ordinal);

    [Fact]
    public void A_start_with_an_unknown_setting_is_told_as_failed() => Assert.Contains(
        "redis-2 failed to start at 22:59:21",
        Diagnose(Read("sequences/redis-restart-with-unknown-setting")).Summary,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("", true)]
    [InlineData("2026-12-29T12:00:30.000Z [INFO] serf: EventMemberJoin: n1 10.0.0.1", false)]
    public void A_rejected_configuration_is_quoted_unless_the_log_goes_on(string later, bool isQuoted) => Assert.Equal(
        isQuoted,
        Diagnose(Rejected, later).Notes.Any(note => note.Contains("n1 could not start", StringComparison.Ordinal)));

    [Theory]
    [InlineData("config: Open failed on /etc/consul.hcl. open /etc/consul.hcl: no such file or directory")]
    [InlineData("data_dir cannot be empty")]
    [InlineData("encrypt has invalid key: illegal base64 data at input byte 0")]
    [InlineData("'bootstrap_expect > 0' requires 'server = true'")]
    [InlineData("Multiple private IPv4 addresses found. Please configure one with 'bind' and/or 'advertise'.")]
    public void An_error_in_the_configuration_of_consul_at_the_end_of_a_log_is_quoted(string error) => Assert.Contains(
        Diagnose(Rejected.Replace("Error parsing flags-1.hcl: 1 error occurred:", error)).Notes,
        note => note.Contains(error[..20]));
}
