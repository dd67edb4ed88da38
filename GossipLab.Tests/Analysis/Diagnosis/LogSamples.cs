using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Reads and divides the logs in Assets/logs.</summary>
internal static class LogSamples
{
    public static string Read(string log) => Repository.Read("GossipLab.Tests", "Assets", "logs", $"{log}.log");

    /// <summary>Returns the log of each member of a recording, with the line that names it.</summary>
    public static string[] PartsOf(string log) =>
        [.. Regex.Split(Read(log), @"(?m)^(?===> n\d+ <==)").Where(part => part.Length > 0)];

    public static ClusterDiagnosis Diagnose(params IEnumerable<string> texts)
    {
        var reader = new ClusterLogReader();
        foreach (var text in texts)
        {
            reader.Append(text);
        }

        return ClusterDiagnosis.Of(reader.Finish());
    }
}
