using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The agent on the machine n6 starts under the name of n4, which runs on. Consul 1.7.3.</summary>
public sealed class NamesakeTests
{
    // It is shut down at 12:08:10, and started as n6 at 12:08:16.
    [Fact]
    public void The_shutdown_of_a_namesake_is_not_that_of_the_member()
    {
        var diagnosis = Of("consul-namesake-is-shut-down-and-renamed");

        Assert.Equal("At the end of the logs, 12:08:16, no member is listed as failed.", diagnosis.State?.Headline);
        Assert.All(diagnosis.Incidents, incident => Assert.StartsWith("If it recurs", incident.Advice));
    }

    // It is started as n6 at 11:58:32. Then n3 restarts with a wrong key, and misses all others.
    [Fact]
    public void A_conflict_of_names_ends_with_the_new_name_and_leaves_no_further_member()
    {
        var diagnosis = Of("consul-namesake-is-renamed-before-a-wrong-key");

        var conflict = Assert.Single(diagnosis.Causes, cause => cause.Title.StartsWith("Two addresses"));
        Assert.EndsWith("until 11:58:32, now over", diagnosis.Describe(conflict));
        Assert.Equal(6, diagnosis.Log.Members.Count);
    }

    [Theory]
    [InlineData("n1 n2 n3 n4 n5 n6")]
    [InlineData("n1 n2 n3 n5 n6")]
    public void A_namesake_is_recognized_before_its_new_start_also_without_the_log_of_the_member(string logs)
    {
        var lines = LinesOf("sequences/consul-namesake-is-shut-down-and-renamed").GroupBy(line => line.Author)
            .Where(own => logs.Contains(own.Key))
            .SelectMany(own => own.TakeWhile(line => !line.Text.Contains("T12:08:16")));

        var diagnosis = Diagnose(TextOf(lines));

        Assert.DoesNotContain(diagnosis.State!.Absent, absent => diagnosis.Log.Members[absent.Member].Name == "n4");
    }

    // Here the name is that of n5. Only the servers write under which name they refuse an agent.
    [Fact]
    public void The_logs_of_the_clients_alone_tell_whose_name_was_refused() => Assert.Contains(
        Of("consul-namesake-in-the-logs-of-clients").Causes,
        cause => cause.Title.EndsWith("it runs under the name n5, which another agent has."));

    // The namesake is renamed at 12:22:09. n3, whose tail lacks its start, gets a leader at 12:24:49.
    [Fact]
    public void Refusals_that_a_server_applies_after_an_election_are_not_new() => Assert.DoesNotContain(
        Of("consul-tails-with-refusals-that-are-applied-again").Causes, cause => cause.Kind == FaultKind.Rejected);

    // Its key is corrected at 12:21:32, and it then starts under a used name. Its log is missing.
    [Fact]
    public void A_wrong_key_of_an_address_that_has_missed_its_next_attempt_is_not_known_to_last() => Assert.Equal(
        IncidentStatus.Unknown,
        Of("consul-wrong-key-then-a-used-name-without-that-log").Causes
            .Single(cause => cause.Kind == FaultKind.KeyMismatch).Period.Status);
}
