using System.Globalization;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Core.Transcripts;

/// <summary>
/// A text file with a scenario and the exact trace of its run, for human readers: comments, the scenario file, then
/// steps. <c>show</c> selects what the following steps print: all, value, beliefs, or everything about a node.
/// <c>until</c> runs to a time in milliseconds and is followed by the printed lines.
/// </summary>
internal sealed class Transcript
{
    private readonly StringBuilder _text = new();
    private readonly Trace _trace = new();
    private readonly SimulatedCluster _cluster;
    private string[] _shown = ["all"];
    private long _printedUpTo;

    private Transcript(Scenario scenario) => _cluster = new SimulatedCluster(scenario, _trace);

    /// <summary>Runs a transcript and returns it with the actual output.</summary>
    /// <param name="text">The transcript, with or without printed lines of an earlier run.</param>
    /// <returns>The transcript with the lines printed in this run.</returns>
    public static string Play(string text)
    {
        var lines = text.ReplaceLineEndings("\n").Split('\n');
        var start = Array.IndexOf(lines, "{");
        var end = Array.IndexOf(lines, "}");
        Assert.True(ScenarioJson.TryRead(string.Join('\n', lines[start..(end + 1)]), out var scenario, out var errors),
            string.Join('\n', errors));
        var transcript = new Transcript(scenario!);
        transcript._text.AppendJoin('\n', lines[..(end + 1)]).Append("\n\n");
        foreach (var line in lines[(end + 1)..])
        {
            transcript.Step(line);
        }

        return transcript._text.ToString().TrimEnd('\n') + "\n";
    }

    private void Step(string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words is ["show", ..])
        {
            _shown = words[1..];
            _text.Append(line).Append('\n');
        }
        else if (words is ["until", var milliseconds])
        {
            _text.Append(line).Append('\n');
            _cluster.RunUntil(Instant.FromMilliseconds(double.Parse(milliseconds, CultureInfo.InvariantCulture)));
            Print();
        }
        else if (line.StartsWith('#'))
        {
            _text.Append(line).Append('\n');
        }
    }

    private void Print()
    {
        foreach (var entry in _trace.Entries.Where(entry => entry.Stamp.Id > _printedUpTo && IsShown(entry)))
        {
            _text.Append("    ").Append(TraceText.Of(entry)).Append('\n');
        }

        _printedUpTo = _cluster.EventCount;
        _text.Append('\n');
    }

    private bool IsShown(TraceEntry entry) =>
        entry.Kind == TraceKind.Command || Array.Exists(_shown, word => IsShown(entry, word));

    private static bool IsShown(TraceEntry entry, string word) => word switch
    {
        "all" => true,
        "value" => entry.Kind == TraceKind.Reported
            ? entry.What.Kind is NodeEventKind.ValueChanged or NodeEventKind.ValueIgnored
                || entry.What.Rule is Rule.SpreadStarted or Rule.SpreadStopped
            : entry.Message.IsAboutValue,
        "beliefs" => entry.Kind == TraceKind.Reported && (entry.What.Kind is NodeEventKind.BeliefChanged
            || entry.What.Rule is Rule.SelfRefuted or Rule.SuspectConfirmed or Rule.ReconnectTried or Rule.JoinTried
                or Rule.LeaveSpread or Rule.SyncMerged),
        _ => Names(entry).Contains(new NodeId(int.Parse(word[1..], CultureInfo.InvariantCulture))),
    };

    private static NodeId[] Names(TraceEntry entry) => entry.Kind == TraceKind.Reported
        ? [entry.Stamp.Node, entry.What.Subject]
        : [entry.Flight.From, entry.Flight.To, entry.Message.Subject,
            .. entry.Message.Updates.Items.ToArray().Select(update => update.Subject)];
}
