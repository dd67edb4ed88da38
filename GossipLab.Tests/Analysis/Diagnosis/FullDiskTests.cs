using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A server of Consul 1.7.3 whose disk is full stays in the gossip, but stores no entries.</summary>
public sealed class FullDiskTests
{
    private const string NoWrites = "Too few servers can store new entries: writes fail or hang.";

    [Fact]
    public void One_full_disk_of_three_is_an_incident_but_does_not_stop_writes()
    {
        var diagnosis = Of("consul-disk-of-the-leader-is-full");

        var incident = Assert.Single(diagnosis.Incidents);
        Assert.Equal("s2 cannot write the log of Raft: its disk is full.", incident.Title);
        Assert.Equal(IncidentStatus.Ongoing, incident.Period.Status);
        Assert.EndsWith("s2 cannot write the log of Raft.", diagnosis.State!.Headline);
        Assert.False(diagnosis.State.HasLostQuorum);
    }

    [Fact]
    public void A_full_disk_is_repaired_when_the_leader_replicates_to_its_server_again()
    {
        var incident = Assert.Single(Of("consul-full-disk-is-freed").Incidents);

        Assert.Equal(IncidentStatus.Over, incident.Period.Status);
        Assert.StartsWith("If it recurs: Free space", incident.Advice);
    }

    [Fact]
    public void A_full_disk_and_a_crash_stop_writes_although_the_leader_stays()
    {
        var diagnosis = Of("consul-full-disk-beside-a-crash");

        Assert.StartsWith(NoWrites, diagnosis.State!.Headline);
        Assert.StartsWith("Of 3 servers, s2 cannot write the log of Raft, and s3 is missing.", diagnosis.State.Details);
        var incident = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.DiskWriteFailed);
        Assert.Contains("no space left on device", incident.For[0].Lines[0]);
    }

    [Fact]
    public void A_leader_that_cannot_write_itself_shows_no_repair_of_its_followers()
    {
        var diagnosis = Of("consul-disks-of-all-servers-are-full");

        Assert.StartsWith(NoWrites, diagnosis.State!.Headline);
        Assert.Equal(3, diagnosis.Incidents.Count(one => one.Period.Status == IncidentStatus.Ongoing));
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("no space left"));
    }

    [Fact]
    public void Another_error_of_the_disk_is_not_called_a_lack_of_space()
    {
        var text = Read("sequences/consul-disk-of-the-leader-is-full")
            .Replace("no space left on device", "read-only file system", StringComparison.Ordinal);

        Assert.Equal("s2 cannot write the log of Raft to its disk.", Assert.Single(Diagnose(text).Incidents).Title);
    }

    [Theory]
    [InlineData(true, "n2 could not write its append-only file between 18:13:02 and 18:13:06.")]
    [InlineData(false, "n2 could not write its append-only file at 18:13:02, and no known line ends that.")]
    public void A_primary_refuses_writes_while_its_append_only_file_has_no_room(bool isRepaired, string effect)
    {
        var lines = LinesOf("sequences/redis-append-file-on-a-full-disk");

        var diagnosis = Diagnose(TextOf(lines.Where(line => isRepaired || !line.Text.Contains("looks solved"))));

        Assert.StartsWith(effect, Assert.Single(diagnosis.Interruptions, one => one.Text.StartsWith("n2")).Text);
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }
}
