using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>That a member is not accepted for some time does not explain other failures.</summary>
public sealed class ExclusionTests
{
    private const string BetweenKills = "sequences/consul-moved-between-kills";
    private const string BeforeKills = "sequences/consul-moved-then-servers-killed";

    [Theory]
    [InlineData(BetweenKills, "n1 n2 n4")]
    [InlineData(BeforeKills, "n1 n2 n3")]
    public void Failures_that_a_member_reports_after_it_has_moved_are_named(string log, string failed) =>
        Assert.Empty(failed.Split(' ').Except(AbsentIn(Diagnose(Read(log)))));

    [Theory]
    [InlineData(BetweenKills, "noticed at 12:54:34, until 12:55:29, now over")]
    [InlineData(BeforeKills, "noticed at 12:57:57, until 12:58:39, now over")]
    public void A_conflict_lasts_from_its_first_line_until_the_new_address_is_accepted(string log, string period)
    {
        var conflict = Assert.Single(Diagnose(Read(log)).Causes, cause => cause.Kind == FaultKind.NameConflict);

        Assert.Equal(period, $"{conflict.Period}");
    }

    [Theory]
    [InlineData("Member 'n5' has conflicting node ID '3c9a7d0e' with member 'n1'", FaultKind.Rejected)]
    [InlineData("No installed keys could decrypt the message from=10.61.0.25:4", FaultKind.KeyMismatch)]
    public void Other_reasons_to_refuse_a_member_also_end_when_it_joins(string reason, FaultKind kind)
    {
        var diagnosis = Diagnose(Regex.Replace(Read(BeforeKills), "Conflicting address.*", reason));

        Assert.NotNull(Assert.Single(diagnosis.Causes, cause => cause.Kind == kind).Period.Until);
        Assert.Equal(["n1", "n2", "n3"], AbsentIn(diagnosis));
    }

    [Fact]
    public void A_failure_that_others_confirm_is_named_although_a_member_with_a_fault_reported_it_first()
    {
        const string Time = "2026-12-29T13:00:13.516Z";
        const string Refusal = $"{Time} [ERROR] memberlist: Failed to send ping: sendto: operation not permitted\n";

        var diagnosis = Diagnose(Read(BeforeKills).Replace(Time, Refusal + Refusal + Time, StringComparison.Ordinal));

        Assert.Contains(diagnosis.Causes, cause => cause.Kind == FaultKind.SendRefused);
        Assert.Contains("n3", AbsentIn(diagnosis));
    }

    private static IEnumerable<string> AbsentIn(ClusterDiagnosis diagnosis) =>
        (diagnosis.State?.Absent ?? []).Select(one => diagnosis.Log.Members[one.Member].Name);
}
