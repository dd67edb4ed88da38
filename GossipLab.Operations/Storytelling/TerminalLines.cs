using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Node.Settings;
using GossipLab.Services.Files;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Operations.Storytelling;

/// <summary>
/// The lines that do in a terminal what a step of a story does. For real processes they name the actual addresses; for
/// simulated nodes they work with nodes that were started with the lines of the earlier steps.
/// </summary>
public static class TerminalLines
{
    private const int FirstPort = SimulatedStory.FirstPort;

    // Whoever has started the dashboard with gossiplab may have neither .NET nor the source.
    private static readonly string NodeCommand =
        Launcher.Parent is { } command ? $"{command} node" : "dotnet run --project GossipLab.Node --";

    private static readonly string NodeProcess = Launcher.Parent is null ? "GossipLab.Node" : "gossiplab";

    /// <summary>Returns the lines for the commands of a step, and for its reads once it is done.</summary>
    /// <param name="slide">A step of a story; one of a lesson has no lines.</param>
    public static IReadOnlyList<TerminalLine> Of(Slide slide)
    {
        if (slide is not { Story: { } action, Lesson.Story: { CanRunOnProcesses: true, Steps: var steps } })
        {
            return [];
        }

        var settings = steps.Take(slide.Index + 1).Select(step => step.NewCluster).OfType<Scenario>().Last();
        var starts = action.Step.NewCluster is { } cluster
            ? Enumerable.Range(0, cluster.Nodes).ToList()
            : [.. Enumerable.Range(action.Before.Beliefs.Nodes, action.Commands.Count(one => one is AddNode))];
        var lines = starts.Take(1).Select(index => Start(action, new NodeId(index), settings)).ToList();
        if (starts.Count > 1)
        {
            lines.Add(FormattableString.Invariant($"# and {starts.Count - 1} more, each with --join"));
        }

        // Sets at the same time are sent by background jobs of the shell.
        var suffix = action.Commands.Count(command => command is SetValue) > 1 ? " &" : "";
        lines.AddRange(action.Commands.Select(command => command is RestartNode restart
            ? Start(action, restart.Node, settings) : LineOf(action, command, suffix)).OfType<string>());
        return
        [
            .. lines.Select(line => new TerminalLine(line, null)),
            .. (action.Outcome?.Answers ?? []).Select(read => new TerminalLine(
                $"curl {action.AccessTo(read.Node).Address}/get",
                read.Value?.ToString(CultureInfo.InvariantCulture) ?? "no answer")),
        ];
    }

    private static string? LineOf(StoryAction action, ClusterCommand command, string suffix)
    {
        var node = CommandValidator.NodeOf(command);
        var access = node.IsValid ? action.AccessTo(node) : new NodeAccess("");
        var token = access.TokenFile is { } file ? $"-H \"Authorization: Bearer $(cat {file})\" " : "";
        string Signal(string name) => access.ProcessId is { } id
            ? FormattableString.Invariant($"kill -{name} {id}") : $"pkill -{name} -f '{NodeProcess}.*name {node} '";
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

    private static string Start(StoryAction action, NodeId node, Scenario settings)
    {
        if (action.AccessTo(node).IsManaged)
        {
            return $"# GossipLab starts the process of {node}";
        }

        int? contact = (node.Index, action.Step.NewCluster) switch
        {
            ( > 0, _) => 0,
            (_, null) => 1,
            _ => null,
        };
        var own = settings.Node;
        var usual = new NodeSettings().Protocol;
        FormattableString?[] parts =
        [
            $"{NodeCommand} --name {node} --port {FirstPort + node.Index}",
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
