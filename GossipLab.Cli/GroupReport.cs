using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;

namespace GossipLab.Cli;

/// <summary>The answer of <c>tune</c> for the members of a file that have the same settings.</summary>
/// <param name="Group">Their configuration.</param>
/// <param name="Text">The answer, as text or as an object in JSON.</param>
/// <param name="Verdict">The answer in a word.</param>
internal sealed record GroupReport(GossipConfiguration Group, string Text, TuningVerdict Verdict)
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // It is not embedded in HTML.
    };

    private int Code => Verdict switch
    {
        TuningVerdict.Holds => ExitCode.Done,
        TuningVerdict.Breaks => ExitCode.BreaksLimit,
        _ => ExitCode.Undecided,
    };

    /// <summary>Prints the answers for all groups and the assumed program, and returns the worst exit code.</summary>
    public static int Print(IReadOnlyList<GroupReport> reports, bool isJson, TextWriter output)
    {
        var worst = reports.OrderBy(report => (report.Code == ExitCode.Done, report.Code != ExitCode.BreaksLimit))
            .First();
        if (isJson)
        {
            var json = worst.ToJson();
            json["groups"] = reports.Count > 1 ? new JsonArray([.. reports.Select(report => report.ToJson())]) : null;
            output.WriteLine(json.ToJsonString(Indented));
            return worst.Code;
        }

        foreach (var report in reports)
        {
            var text = report.Text.TrimEnd();
            output.WriteLine(reports.Count > 1 ? $"The settings at {report.Group.Place}:\n{text}\n" : text);
        }

        var other = worst.Group.Chosen is null ? "; --program names another" : "";
        output.WriteLine($"Read as a configuration of {worst.Group.Program?.Title}{other}.");
        return worst.Code;
    }

    private JsonNode ToJson()
    {
        var json = JsonNode.Parse(Text) ?? new JsonObject();
        json["program"] = Group.Program?.Key;
        json["lines"] = JsonSerializer.SerializeToNode(Group.Lines);
        return json;
    }
}
