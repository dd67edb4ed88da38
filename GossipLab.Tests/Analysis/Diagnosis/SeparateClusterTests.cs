using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A support bundle or a journal can have the logs of more than one cluster.</summary>
public sealed class SeparateClusterTests
{
    [Fact]
    public void Consul_and_Nomad_on_the_same_machines_give_no_invented_restarts()
    {
        var diagnosis = Diagnose(Read("consul-healthy"), Read("nomad-crashed"));

        Assert.Equal((DiagnosisVerdict.Unclear, 0), (diagnosis.Verdict, diagnosis.Incidents.Count));
        Assert.Contains("a cluster of its own: Consul and Nomad. Give the logs of one program", diagnosis.Summary);
    }

    [Fact]
    public void The_answer_tells_which_files_each_program_has_written()
    {
        var redis = Read("sequences/redis-wrong-password-twice").Replace("==> n", "==> r", StringComparison.Ordinal);

        var diagnosis = Diagnose(Read("consul-healthy"), redis);

        Assert.Matches(@"Consul \(n1, [^)]*\) and Redis \(r1, [^)]*\)\.", diagnosis.Summary);
    }

    [Fact]
    public void Two_clusters_of_one_program_are_named_with_their_members()
    {
        var first = Read("consul-partition");
        var second = Regex.Replace(InAnotherNetwork(first), @"\bn(\d)", "m$1");

        var diagnosis = Diagnose(first, second);

        Assert.Empty(diagnosis.Incidents);
        Assert.Matches("separate clusters.*: (n1, [^;m]*; m1|m1, [^;]*; n1), ", diagnosis.Summary);
    }

    [Fact]
    public void Two_clusters_with_the_same_names_that_start_together_are_noticed_by_their_addresses()
    {
        var first = LinesOf("sequences/consul-new-address-beside-shutdowns");
        var second = LongLogs.Shift(first, TimeSpan.FromSeconds(3))
            .Select(line => ($"other/{line.Author}", line.Text.Replace("10.44.", "10.55.", StringComparison.Ordinal)));

        Assert.Contains("separate clusters with the same names", Diagnose(TextOf(first), TextOf(second)).Summary);
    }

    [Fact]
    public void Tails_with_the_same_names_in_two_folders_get_a_reservation_in_the_headline()
    {
        var diagnosis = Diagnose(
            TailsOf("consul-new-address-beside-shutdowns", "a"),
            TailsOf("consul-leader-blocked-after-its-restart", "b"));

        Assert.Contains("several clusters: several folders have a file for each of", diagnosis.State?.Headline);

        static string TailsOf(string recording, string folder) => TextOf(
            from own in LinesOf($"sequences/{recording}").GroupBy(line => line.Author)
            from line in own.TakeLast(15)
            select ($"{folder}/{own.Key}", line.Text));
    }

    [Fact]
    public void A_quiet_cluster_of_Redis_beside_one_with_a_failure_gets_a_reservation_in_the_headline()
    {
        var quiet = LinesOf("sequences/redis-blocked-port-beside-a-frozen-replica").GroupBy(line => line.Author)
            .SelectMany(own => own.Take(12).Select(line => ($"quiet-{own.Key}", line.Text.Replace("10.44.", "10.5."))));

        var diagnosis = Diagnose(Read("sequences/redis-failed-save-before-its-end"), TextOf(quiet));

        Assert.Contains("several clusters: no line connects quiet-n1", diagnosis.State?.Headline);
    }

    [Fact]
    public void Two_clusters_with_the_same_names_are_noticed_because_they_ran_at_the_same_time()
    {
        var first = Read("consul-partition");
        var later = Regex.Replace(InAnotherNetwork(first), @"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d", time =>
            DateTime.Parse(time.Value, CultureInfo.InvariantCulture).AddSeconds(15).ToString("s"));

        var diagnosis = Diagnose(InFolder("prod", first), InFolder("test", later));

        Assert.Empty(diagnosis.Incidents);
        Assert.Contains("separate clusters with the same names", diagnosis.Summary);
    }

    [Fact]
    public void Two_copies_of_the_same_logs_are_one_cluster()
    {
        var logs = Read("consul-partition");

        var diagnosis = Diagnose(InFolder("monday", logs), InFolder("tuesday", logs));

        Assert.DoesNotContain("separate clusters", diagnosis.Summary);
    }

    [Theory]
    [InlineData("consul-last-server-killed-after-leaves",
        "2027/01/02 08:34:11 [error] 812#812: *4 no live upstreams while connecting to upstream")]
    [InlineData("redis-host-of-primary-is-off",
        "7:M 02 Jan 2027 08:34:11.000 * Running mode=standalone, port=6380.\n"
            + "7:M 02 Jan 2027 08:34:45.000 * User requested shutdown...")]
    public void The_log_of_another_service_does_not_change_the_state_at_the_end(string recording, string lines)
    {
        var diagnosis = Diagnose(Read($"sequences/{recording}"), $"==> other <==\n{lines}\n");

        Assert.Equal(Of(recording).State?.Text, diagnosis.State?.Text);
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("Not counted as a member", StringComparison.Ordinal));
    }

    private static string InAnotherNetwork(string logs) => Regex.Replace(logs, @"\b10\.\d+\.", "10.200.");

    private static string InFolder(string folder, string logs) =>
        logs.Replace("==> n", $"==> {folder}/n", StringComparison.Ordinal);
}
