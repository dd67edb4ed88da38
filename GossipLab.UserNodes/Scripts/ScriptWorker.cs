using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Scripts;

/// <summary>
/// The child process in which a server runs one script at a time, at low priority. It ends with the server.
/// </summary>
internal static class ScriptWorker
{
    /// <summary>The commands on its standard input. Only a turn has an answer.</summary>
    public const byte Load = 1, Start = 2, Turn = 3;

    public static TurnOutput ReadOutput(BinaryReader reader)
    {
        string[] ReadLines() => [.. Enumerable.Range(0, reader.ReadInt32()).Select(_ => reader.ReadString())];
        var output = ReadLines();
        var log = ReadLines();
        var wake = new Instant(reader.ReadInt64());
        var unsent = reader.ReadBoolean() ? reader.ReadString() : null;
        var hasError = reader.ReadBoolean();
        return new TurnOutput(output, log, wake, hasError ? ReadError(reader) : null) { Unsent = unsent };
    }

    private static UserCodeError ReadError(BinaryReader reader)
    {
        var message = reader.ReadString();
        var line = reader.ReadInt32();
        return new UserCodeError(message, line > 0 ? line : null);
    }

    private static void Main(string[] arguments)
    {
        using var guard = new ScriptWorkerGuard(lifeline: arguments[0]);
        using var reader = new BinaryReader(new BufferedStream(Console.OpenStandardInput()));
        using var writer = new BinaryWriter(new BufferedStream(Console.OpenStandardOutput()), ScriptProcess.Encoding);
        try
        {
            Serve(reader, writer, guard);
        }
        catch (IOException)
        {
            // The server has ended, or needs this process no longer.
        }
    }

    private static void Serve(BinaryReader reader, BinaryWriter writer, ScriptWorkerGuard guard)
    {
        var nodes = new Dictionary<int, IRunningNode>();
        for (var script = ""; ;)
        {
            using var host = new ScriptHost(script);
            for (var command = reader.ReadByte(); command != Load; command = reader.ReadByte())
            {
                var node = reader.ReadInt32();
                if (command == Start)
                {
                    nodes[node] = host.Start(new NodeId(node), reader.ReadUInt32());
                    continue;
                }

                var now = new Instant(reader.ReadInt64());
                var line = reader.ReadString();
                guard.BeginTurn();
                var output = nodes[node].Turn(now, line.Length > 0 ? line : null)!; // A script always answers.
                guard.EndTurn();
                Write(writer, output);
            }

            nodes.Clear();
            script = reader.ReadString();
        }
    }

    private static void Write(BinaryWriter writer, TurnOutput output)
    {
        foreach (var lines in new[] { output.Lines, output.Log })
        {
            writer.Write(lines.Count);
            foreach (var line in lines)
            {
                writer.Write(line);
            }
        }

        writer.Write(output.Wake.Microseconds);
        writer.Write(output.Unsent is not null);
        if (output.Unsent is { } unsent)
        {
            writer.Write(unsent);
        }

        writer.Write(output.Error is not null);
        if (output.Error is { } error)
        {
            writer.Write(error.Message);
            writer.Write(error.Line ?? 0);
        }

        writer.Flush();
    }
}
