using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Challenges;

/// <summary>One fault of a run: a partition with its end, a kill with its restart, or another command.</summary>
/// <param name="Starts">The commands that begin it, all at one time.</param>
/// <param name="End">The command that ends it; null if there is none.</param>
public sealed record InjectedFault(IReadOnlyList<TimedCommand> Starts, TimedCommand? End)
{
    /// <summary>Time at which the fault begins.</summary>
    public Instant At => Starts[0].At;

    /// <summary>The commands that begin and end the fault.</summary>
    public IEnumerable<TimedCommand> Commands => End is null ? Starts : Starts.Append(End);

    /// <summary>Whether the fault still acts at the end of the run.</summary>
    public bool Lasts => End is null && Starts[0].Command is CreatePartition or CutLink or KillNode or LeaveNode
        or PauseNode { Duration: null } or HoldMessage or SetNodeLoss or SetLink or SetNetwork { Loss.IsZero: false };

    /// <summary>The fault in a word or two, such as <c>partition</c>.</summary>
    public string Noun => Starts[0].Command switch
    {
        CreatePartition => "partition",
        CutLink => Starts.Count == 1 ? "cut link" : "partition",
        KillNode => "crash",
        LeaveNode => "leave",
        PauseNode => "pause",
        SetNetwork => "message loss",
        DropMessage => "drop",
        _ => "fault",
    };

    /// <summary>Returns the faults among the commands of a run, in the order of their beginning.</summary>
    /// <param name="commands">The commands, in order of time.</param>
    public static IReadOnlyList<InjectedFault> Of(IEnumerable<TimedCommand> commands)
    {
        var faults = new List<InjectedFault>();
        foreach (var timed in commands.Where(timed => timed.Command is not (SendRequest or SetValue or AddNode)))
        {
            bool IsEnded(InjectedFault fault) => fault.End is null && Ends(timed.Command, fault.Starts[0].Command);
            if (faults.Exists(IsEnded))
            {
                faults = faults.ConvertAll(fault => IsEnded(fault) ? fault with { End = timed } : fault);
            }
            else if (timed.Command is CutLink && faults is [.., { Starts: [{ Command: CutLink }, ..] } last]
                && last.At == timed.At)
            {
                faults[^1] = last with { Starts = [.. last.Starts, timed] };
            }
            else
            {
                faults.Add(new InjectedFault([timed], null));
            }
        }

        return faults;
    }

    /// <summary>Returns the fault and its times as a sentence.</summary>
    public override string ToString()
    {
        var time = End is null ? $"from {At} on" : $"from {At} to {End.At}";
        var links = string.Join(", ", Starts.Select(timed => timed.Command).OfType<CutLink>()
            .Select(cut => $"{cut.From}{(cut.BothWays ? '–' : '→')}{cut.To}"));
        return Starts[0].Command switch
        {
            CreatePartition partition => $"A partition cuts off {string.Join(" and ", partition.Side)} {time}.",
            CutLink => Starts.Count == 1 ? $"The link {links} is cut {time}." : $"The links {links} are cut {time}.",
            KillNode kill => $"{kill.Node} is killed at {At}"
                + (End is null ? "." : $", and restarts with empty memory at {End.At}."),
            LeaveNode leave => $"{leave.Node} is told to leave at {At}.",
            PauseNode { Duration: null } pause => $"{pause.Node} is paused {time}.",
            SetNetwork { Loss: { } loss } => $"The network loses {loss} of all messages {time}.",
            var other => $"At {At}: {CommandText.Of(other)}.",
        };
    }

    private static bool Ends(ClusterCommand end, ClusterCommand start) => (start, end) switch
    {
        (KillNode kill, RestartNode restart) => kill.Node == restart.Node,
        (PauseNode pause, ResumeNode resume) => pause.Node == resume.Node,
        (HoldMessage hold, DeliverMessage deliver) => hold.Message == deliver.Message,
        (CreatePartition created, RemovePartition removed) => created.Name == removed.Name,
        (SetNetwork, SetNetwork { Loss.IsZero: true }) => true,
        _ => start is CreatePartition or CutLink or SetLink or SetNodeLoss && end is HealNetwork,
    };
}
