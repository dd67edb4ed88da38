using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Node.Settings;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Teaching.Storytelling;

namespace GossipLab.Operations.Storytelling;

/// <summary>
/// The lines that do in a terminal what a step of a story does. For real processes they name the actual addresses; for
/// simulated nodes they work with nodes that were started with the lines of the earlier steps.
/// </summary>
public static class TerminalLines
{
    private const int FirstPort = SimulatedStoryPlayer.FirstPort;

    /// <summary>Returns the lines for the commands of the present step, and for its reads once it is done.</summary>
    public static IReadOnlyList<TerminalLine> Of(StoryPlayer player)
    {
        ArgumentNullException.ThrowIfNull(player);
        var settings = player.Story.Steps.Take(player.Index + 1).Last(step => step.NewCluster is not null).NewCluster!;
        var added = player.Before.Beliefs.Nodes;
        var starts = player.Step.NewCluster is { } cluster
            ? Enumerable.Range(0, cluster.Nodes).ToList()
            : [.. player.Commands.OfType<AddNode>().Select(_ => added++)];
        var lines = starts.Take(1).Select(index => Start(player, new NodeId(index), settings)).ToList();
        if (starts.Count > 1)
        {
            lines.Add(FormattableString.Invariant($"# and {starts.Count - 1} more, each with --join"));
        }

        // Sets at the same time are sent by background jobs of the shell.
        var suffix = player.Commands.Count(command => command is SetValue) > 1 ? " &" : "";
        lines.AddRange(player.Commands.Select(command => command is RestartNode restart
            ? Start(player, restart.Node, settings) : LineOf(player, command, suffix)).OfType<string>());
        return
        [
            .. lines.Select(line => new TerminalLine(line, null)),
            .. (player.Outcome?.Answers ?? []).Select(read => new TerminalLine(
                $"curl {player.AccessTo(read.Node).Address}/get",
                read.Value?.ToString(CultureInfo.InvariantCulture) ?? "no answer")),
        ];
    }

    private static string? LineOf(StoryPlayer player, ClusterCommand command, string suffix)
    {
        var node = CommandValidator.NodeOf(command);
        var access = node.IsValid ? player.AccessTo(node) : new NodeAccess("");
        var token = access.TokenFile is { } file ? $"-H \"Authorization: Bearer $(cat {file})\" " : "";
        string Signal(string name) => access.ProcessId is { } id
            ? FormattableString.Invariant($"kill -{name} {id}") : $"pkill -{name} -f 'GossipLab.Node.*name {node} '";
        return command switch
        {
            SetValue set => FormattableString.Invariant($"curl {token}{access.Address}/set/{set.Value}{suffix}"),
            KillNode => Signal("KILL"),
            PauseNode => Signal("STOP"),
            ResumeNode => Signal("CONT"),
            LeaveNode => Signal("TERM"),
            _ => null,
        };
    }

    private static string Start(StoryPlayer player, NodeId node, Scenario settings)
    {
        if (player is RealStoryPlayer)
        {
            return $"# GossipLab starts the process of {node}"; // With the secret of the cluster, on a free port.
        }

        var contact = node.Index > 0 ? 0 : player.Step.NewCluster is null ? 1 : (int?)null;
        var (own, usual) = (settings.Node, new NodeSettings().Protocol);
        FormattableString?[] parts =
        [
            $"dotnet run --project GossipLab.Node -- --name {node} --port {FirstPort + node.Index}",
            contact is null ? null : (FormattableString)$"--join 127.0.0.1:{FirstPort + contact}",
            own.Value.TieBreak == usual.Value.TieBreak
                ? null : (FormattableString)$"--tie-break {SettingTable.NameOf(own.Value.TieBreak)}",
            own.Dissemination.FanOut == usual.Dissemination.FanOut
                ? null : (FormattableString)$"--fanout {own.Dissemination.FanOut}",
            own.Dissemination.Interval == usual.Dissemination.Interval
                ? null : (FormattableString)$"--interval {own.Dissemination.Interval.TotalMilliseconds}ms",
        ];
        return string.Join(' ', parts.OfType<FormattableString>().Select(FormattableString.Invariant));
    }
}

/// <summary>A line in a terminal.</summary>
/// <param name="Command">The line that the user types.</param>
/// <param name="Output">What it printed; null if that is not shown.</param>
public sealed record TerminalLine(string Command, string? Output);
