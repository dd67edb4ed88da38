using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Servers that start from a copy of the data folder of another. Recorded with Consul 1.7.3.</summary>
public sealed class ClonedServerTests
{
    // n2 was frozen, its older clone replaced n3, and n1 was killed. The start of n1 then cost 18 of 38 keys.
    [Fact]
    public void A_backup_comes_before_any_repair_if_two_servers_have_one_id()
    {
        var advice = Of("consul-stale-clone-replaces-a-server").OngoingFirst.Select(one => one.Advice).ToList();

        Assert.StartsWith("Back up the data folders of all servers first", advice[0]);
        Assert.StartsWith("Copy the data folders first.", advice[1]);
    }

    // No line reports a conflict while n1 is frozen. When it woke up, n3 lost its vote.
    [Fact]
    public void A_server_whose_clone_has_its_place_in_Raft_is_to_return_empty() => Assert.StartsWith(
        "n3 has the node id of n1, and its place in Raft.",
        Of("consul-clone-of-a-frozen-server").OngoingFirst[0].Advice);

    [Fact]
    public void A_server_with_a_new_name_on_the_same_machine_is_no_clone() => Assert.DoesNotContain(
        Of("consul-server-restarts-under-a-new-name").Incidents,
        one => one.Advice.Contains("its place in Raft", StringComparison.Ordinal));

    [Fact]
    public void A_clone_that_the_leader_adds_to_Raft_is_rejected_only_by_its_original() => Assert.Equal(
        "n6 is rejected by n2: it has the node id of n2. The leader has admitted it, so the two replace each other in "
            + "Raft: at most one has a vote.",
        Assert.Single(Of("consul-leader-admits-a-clone").Causes).Title);

    // n2 was killed. Its clone in the log n6 became a voter under that name, and then n2 was started again.
    [Fact]
    public void A_clone_keeps_the_name_that_it_has_taken_over_before_its_original_returns()
    {
        var diagnosis = Of("consul-original-returns-after-its-clone");

        var conflict = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.NameConflict);
        Assert.Contains("the agent of the log n6 had been accepted under it at 07:01:25", conflict.Title);
        Assert.StartsWith("Keep the agent of the log n6 running", conflict.Advice);
        Assert.DoesNotContain("n6", diagnosis.State?.Headline);
    }

    [Fact]
    public void So_does_a_clone_whose_original_wakes_up() => Assert.StartsWith(
        "Keep the agent of the log n6 running", Of("consul-original-wakes-after-its-clone").OngoingFirst[0].Advice);

    // n1 was restored from an older copy, which no line tells. Only the disk of n2 had the last 20 keys.
    [Fact]
    public void A_backup_comes_before_the_start_of_a_server_if_all_others_have_restarted() => Assert.StartsWith(
        "Copy the data folders first.",
        Of("consul-restored-server-elects-without-the-last-leader").OngoingFirst[0].Advice);

    [Fact]
    public void An_excerpt_in_which_a_server_drops_many_entries_is_not_healthy()
    {
        var diagnosis = Of("consul-excerpt-with-dropped-entries");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("n2 dropped 20 entries", StringComparison.Ordinal));
    }

    // Until its restart, n3 returned the 20 lost keys to stale reads, and only 19 of 30 new ones.
    [Fact]
    public void A_server_that_drops_entries_which_it_has_applied_is_to_export_them_and_restart() => Assert.Contains(
        "The old keys can still be in the memory of n3",
        Assert.Single(Of("consul-running-server-drops-applied-entries").Rescues));

    [Fact]
    public void A_join_in_the_WAN_pool_does_not_end_a_conflict_in_the_LAN_pool() => Assert.Null(
        Assert.Single(TailsOf("consul-original-returns-after-its-clone", 20).Causes).Period.Until);

    [Fact]
    public void A_conflict_is_over_soon_after_the_clone_has_got_a_name_of_its_own() => Assert.Equal(
        IncidentStatus.Over,
        Of("consul-clone-gives-the-name-back").Causes.Single(one => one.Kind == FaultKind.NameConflict).Period.Status);
}
