using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Diagnosis.Collectors;
using GossipLab.Benchmarks;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The output of CLUSTER NODES and of "consul members" among the logs, in the form of Redis 8 and Consul 1.7.
/// </summary>
public sealed class MemberListTests
{
    private const string Members = """
        Node  Address          Status  Type    Build  Protocol  DC   Segment
        oak   10.61.0.11:8301  alive   server  1.7.3  2         dc1  <all>
        yew   10.61.0.13:8301  left    server  1.7.3  2         dc1  <all>
        lime  10.61.0.15:8301  STATUS  client  1.7.3  2         dc1  <default>
        """;

    [Theory]
    [InlineData("alive", DiagnosisVerdict.Healthy, "no failed member")]
    [InlineData("failed", DiagnosisVerdict.Unclear, "lime at 10.61.0.15:8301 (failed)")]
    public void Quiet_logs_are_not_healthy_if_the_list_has_a_failed_member(
        string status, DiagnosisVerdict verdict, string note)
    {
        var healthy = RecordedLog.All().First(log => log.Expected == "none").Name;

        var diagnosis = Diagnose(("all", LogSamples.Read(healthy)), ("members.txt", Members.Replace("STATUS", status)));

        Assert.Equal(verdict, diagnosis.Verdict);
        Assert.Equal($"The list of members among the files has {note}. It does not tell its time.", diagnosis.Notes[0]);
        Assert.Equal(status == "failed", diagnosis.State?.Headline.EndsWith("shows trouble with lime."));
    }

    [Theory]
    [InlineData("10.61.0.12")]
    [InlineData("cache-2")]
    public void The_list_tells_which_log_belongs_to_an_id(string file)
    {
        var folder = Path.Combine(RecordedLog.Folder, "incidents", "redis-rotated");
        var nodes = """
            fb180bdecaa54a037e29a43b068bd614d08dcfdc 10.61.0.12:6379@16379,cache-2.example master - 0 0 2 connected
            3a53240ce2ae30ac9d4ee085c365dd12abb3c382 :0@0 master,noaddr - 1 1 2 disconnected 5461-10922
            """;

        var diagnosis = Diagnose(
            ("nodes.txt", nodes), ("r1", File.ReadAllText(Path.Combine(folder, "r1-af29acd3.log"))),
            ($"{file}.log", File.ReadAllText(Path.Combine(folder, "r2-fb180bde.log"))));

        var failure = diagnosis.Log.Events.First(found => found.Kind == LogEventKind.DeclaredFailed);
        Assert.Equal(file, diagnosis.Log.Members[failure.Subject].Name);
        Assert.Contains(diagnosis.Notes, note => note.Contains("has 3a53240c (noaddr)."));
    }

    private static ClusterDiagnosis Diagnose(params (string Name, string Text)[] files)
    {
        var reader = new CollectedLogReader();
        foreach (var (name, text) in files)
        {
            reader.BeginFile(name);
            reader.Append(text);
        }

        return ClusterDiagnosis.Of(reader.Finish());
    }
}
