using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Data that Redis loses or cannot load. The messages are those of Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class SavedStateTests
{
    private const string Id = "f230e249b09dda785db9a18ef3e2e9b38bd01eab";
    private const string Starting = "* oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo";
    private const string Resumed = $"* Node configuration loaded, I'm {Id}";
    private const string Serving = "* Cluster state changed: ok";
    private const string Connecting = "* Connecting to MASTER 10.0.0.2:6379";
    private const string NoKeys = "* Done loading RDB, keys loaded: 0, keys expired: 0.";
    private const string ShortRead = "# Short read or OOM loading DB. Unrecoverable error, aborting now.";

    [Theory]
    [InlineData(ShortRead, "RDB file")]
    [InlineData("# Wrong RDB checksum expected: (fd227ac41cf216ff) but got (9251326ade40e73a).", "RDB file")]
    [InlineData("# Wrong signature trying to load DB from file", "RDB file")]
    [InlineData("# Unknown command 'xELECT' reading the append only file a.1.incr.aof", "append-only file")]
    [InlineData("# Reading the manifest file, at line 1", "append-only file")]
    public void A_start_that_fails_has_the_reason_from_its_log(string error, string file)
    {
        var diagnosis = Diagnose(Log("n1", Starting, Resumed, error));

        Assert.Equal($"n1 failed to start at 12:02:00, because it could not load its {file}.", diagnosis.Summary);
        Assert.EndsWith(error, Assert.Single(Assert.Single(diagnosis.Causes).For).Lines[0]);
        Assert.EndsWith("n1 is down (noticed at 12:02:00).", diagnosis.State?.Text);
    }

    [Fact]
    public void A_node_that_was_missed_and_fails_to_start_has_one_incident()
    {
        var diagnosis = Diagnose(Log("n1", Serving, Starting, Resumed, ShortRead),
            Log("n2", $"* Marking node {Id} () as failing (quorum reached)."));

        Assert.EndsWith("It had been missed before that.", Assert.Single(diagnosis.Incidents).Title);
        Assert.Equal(Absence.Down, Assert.Single(diagnosis.State!.Absent).Kind);
    }

    [Fact]
    public void A_later_start_ends_the_incident() => Assert.Contains("noticed at 12:02:00, until 12:03:00, now over",
        Diagnose(Log("n1", Starting, Resumed, ShortRead, Starting, Resumed, Serving)).Causes
            .Select(cause => $"{cause.Period}"));

    [Fact]
    public void A_broken_copy_from_the_primary_is_no_failed_start() =>
        Assert.Empty(Diagnose(Log("n1", Starting, Resumed, Serving, Connecting, ShortRead)).Causes);

    [Theory]
    [InlineData("* Connection with master lost.")]
    [InlineData("# Error condition on socket for SYNC: Connection refused")]
    [InlineData("* Done loading RDB, keys loaded: 30, keys expired: 0.")]
    public void A_replica_that_copies_an_empty_primary_has_lost_its_data(string before)
    {
        var diagnosis = Diagnose(Log("n4", Serving, before, Connecting, NoKeys));

        Assert.StartsWith("Data is lost, unless the shard was empty before: n4 at 12:03:00", diagnosis.Notes[0]);
        Assert.NotEqual(DiagnosisVerdict.Healthy, diagnosis.Verdict);
    }

    [Fact]
    public void A_new_replica_has_no_data_to_lose() => Assert.DoesNotContain(
        Diagnose(Log("n4", Starting, Serving, Connecting, NoKeys)).Notes, note => note.StartsWith("Data is lost"));

    // One line each minute.
    private static string Log(string name, params string[] lines) => $"==> {name} <==\n"
        + string.Concat(lines.Select((line, minute) => $"1:M 29 Dec 2026 12:0{minute}:00.000 {line}\n"));
}
