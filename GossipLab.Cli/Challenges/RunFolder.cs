using System.Globalization;
using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Cli.Challenges;

/// <summary>The folder that a check leaves: its verdict, and the history, messages and logs of one run.</summary>
/// <param name="Folder">Its path.</param>
internal sealed record RunFolder(string Folder)
{
    private static readonly JsonSerializerOptions Line = new(VerdictOutput.Json) { WriteIndented = false };

    /// <summary>Creates the empty folder <c>STORE/NAME/TIME</c>, as Maelstrom does.</summary>
    /// <exception cref="FormatException">It cannot be created.</exception>
    public static RunFolder Create(string store, string name, DateTimeOffset now)
    {
        var path = Path.Combine(store, name, now.ToString("yyyyMMddTHHmmss.fff", CultureInfo.InvariantCulture));
        try
        {
            Directory.CreateDirectory(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new FormatException($"--store: {error.Message.TrimEnd('.')}; name another folder", error);
        }

        return new RunFolder(path);
    }

    /// <summary>Removes the folder if nothing was written to it.</summary>
    public void RemoveIfEmpty()
    {
        if (Directory.Exists(Folder) && !Directory.EnumerateFileSystemEntries(Folder).Any())
        {
            Directory.Delete(Folder);
        }
    }

    /// <summary>Writes all files, and lets <c>STORE/latest</c> lead here. A full disk is only noted.</summary>
    /// <returns>The output with sentences that say where the files are.</returns>
    public VerdictOutput Write(VerdictOutput verdict, string? script)
    {
        var report = verdict.Report;
        try
        {
            var output = verdict;
            if (report.WholeRun is { } whole)
            {
                WriteRun(whole, Folder);
                output = output.WithNote(FormattableString.Invariant(
                    $"History, messages and logs of seed {whole.Scenario.Seed}: {Folder}"));
            }

            if (report.Run is { } shrunk && shrunk != report.WholeRun)
            {
                WriteRun(shrunk, Path.Combine(Folder, "shrunk"));
            }

            output = output.SaveFailure(Path.Combine(Folder, "failure.gossiplab.json"), script);
            OutputFile.Write(Path.Combine(Folder, "results.txt"), output.ToText() + "\n");
            OutputFile.Write(Path.Combine(Folder, "results.json"), output.ToJson() + "\n");
            LinkAsLatest();
            return output;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return verdict.WithNote($"The files in {Folder} are not complete: {error.Message}");
        }
    }

    /// <summary>Returns the lines that the nodes of a run wrote to standard error, in order.</summary>
    public static IEnumerable<(NodeId Node, string Text)> LogOf(ChallengeRun run) =>
        from turn in run.Turns
        from line in turn.Log
        select (turn.Input.Node, $"{turn.Input.At} {line}");

    private static void WriteRun(ChallengeRun run, string folder)
    {
        var logs = Directory.CreateDirectory(Path.Combine(folder, "node-logs"));
        var lines = LogOf(run).ToLookup(line => line.Node, line => line.Text);
        foreach (var node in run.Turns.Select(turn => turn.Input.Node).Distinct())
        {
            File.WriteAllLines(Path.Combine(logs.FullName, $"{node}.log"), lines[node]);
        }

        File.WriteAllLines(Path.Combine(folder, "history.jsonl"), HistoryOf(run));
        using var messages = new StreamWriter(Path.Combine(folder, "messages.jsonl"));
        new ChallengeRun(run.Challenge, run.Scenario, RecordedCode.Of(run.Turns), new MessageWriter(messages))
            .Continue(static () => true);
    }

    private static IEnumerable<string> HistoryOf(ChallengeRun run)
    {
        var faults =
            from timed in run.Scenario.Commands
            where timed.Command is not SendRequest
            let entry = new { ms = timed.At.Milliseconds, fault = CommandText.Of(timed.Command) }
            select (timed.At, Text: JsonSerializer.Serialize(entry, Line));
        var operations = run.Operations.Select(one => (At: one.Start, Text: LineOf(one)));
        return faults.Concat(operations).OrderBy(entry => entry.At).Select(entry => entry.Text);
    }

    // The words of the outcome are Jepsen's: with "info", the request may or may not have had an effect.
    private static string LineOf(ClientOperation one)
    {
        var outcome = one switch
        {
            { IsOk: true } => "ok",
            { IsRefused: true } => "fail",
            _ => "info",
        };
        var reply = one.End == Instant.Max ? "" : FormattableString.Invariant(
            $",\"endMs\":{one.End.Milliseconds},\"reply\":{one.Reply.GetRawText()}");
        return FormattableString.Invariant($"{{\"ms\":{one.Start.Milliseconds},\"client\":\"{one.Client}\",")
            + $"\"node\":\"{one.Node}\",\"outcome\":\"{outcome}\",\"request\":{one.Request.GetRawText()}{reply}}}";
    }

    private void LinkAsLatest()
    {
        var store = Directory.GetParent(Folder)?.Parent?.FullName ?? Folder;
        var link = new DirectoryInfo(Path.Combine(store, "latest"));
        try
        {
            if (link.LinkTarget is not null)
            {
                link.Delete();
            }

            link.CreateAsSymbolicLink(Path.GetRelativePath(store, Folder));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Windows allows links only to some users. The output names the folder.
        }
    }

    // One line when a message arrives or is lost.
    private sealed class MessageWriter(TextWriter to) : IMessageObserver
    {
        public void OnCommand(in TraceStamp stamp, ClusterCommand command)
        {
        }

        public void OnReported(in TraceStamp stamp, in NodeEvent what)
        {
        }

        public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
        {
        }

        public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
            Write(flight, message, FormattableString.Invariant($"\"arrivedMs\":{stamp.At.Milliseconds}"));

        public void OnLost(
            in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
            Write(flight, message, $"\"lost\":\"{JsonNamingPolicy.KebabCaseLower.ConvertName($"{reason}")}\"");

        private void Write(in Flight flight, in Message message, string fate)
        {
            if (message.Body is UserNodeMessage { Line: var line } sent)
            {
                var old = sent.NewestAnswer is { } newest ? $",\"newestAnswer\":{newest}" : "";
                to.WriteLine(FormattableString.Invariant($"{{\"ms\":{flight.SentAt.Milliseconds},{fate}{old},")
                    + line.ToString()[1..]);
            }
        }
    }
}
