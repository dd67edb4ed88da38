using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Follows the recorded events of a run back from an effect to its causes, nearest first, until it reaches commands and
/// actual machine states or the graph has its maximum size.
/// </summary>
internal sealed partial class CauseGraphBuilder
{
    private readonly RunRecord _record;
    private readonly Scenario _scenario;
    private readonly MachineFaultHistory _machines;
    private readonly SwimExplainer _swim;
    private readonly List<CauseNode> _nodes = [];
    private readonly Dictionary<string, CauseNode> _byKey = [];
    private readonly Queue<(CauseNode Node, Action<CauseNode> Explain)> _open = [];
    private readonly List<TraceEntry> _suspicions = [];
    private bool _isCut;

    public CauseGraphBuilder(RunRecord record, Scenario scenario)
    {
        _record = record;
        _scenario = scenario;
        _machines = new MachineFaultHistory(record.Commands);
        _swim = new SwimExplainer(this, record, scenario, _machines);
    }

    /// <summary>Machine faults of this run, as set by its commands.</summary>
    public MachineFaultHistory MachineFaultHistory => _machines;

    /// <summary>Returns the causes of an event.</summary>
    /// <param name="entry">The event.</param>
    /// <param name="stillAt">
    /// Time until which the belief formed by the event has lasted; null if the question is not about a lasting belief.
    /// </param>
    public CauseGraph OfEvent(TraceEntry entry, Instant? stillAt = null)
    {
        if (entry.Kind is TraceKind.Arrived or TraceKind.Lost or TraceKind.Sent
            && _record.Messages.TryGetValue(entry.Flight.Id, out var way))
        {
            return OfMessage(way);
        }

        var root = AddEvent(null, entry);
        if (stillAt is { } at && entry.What.Kind == NodeEventKind.BeliefChanged)
        {
            _open.Enqueue((root, node => _swim.AddMissingReconnect(node, entry, at)));
        }

        Explain();
        return entry.Kind == TraceKind.Reported && entry.What.Kind == NodeEventKind.BeliefChanged
            ? OfBelief(entry, stillAt ?? entry.Stamp.At) : Graph();
    }

    /// <summary>Returns why a message was sent and whether it arrived.</summary>
    public CauseGraph OfMessage(MessageHistory way)
    {
        var root = AddMessage(null, way, about: null);
        if (FindObstacle(way, long.MaxValue, Instant.Max) is { } obstacle)
        {
            root.Text += way.Lost is null
                ? $"; it should arrive at {CausePhrases.Time(way.Sent.Flight.DueAt)}" : $", and was {obstacle.Text}";
            AddObstacle(root, obstacle);
        }

        AddContents(root, way);
        Explain();
        return Graph();
    }

    /// <summary>Returns the answer for a state that has not changed since the run began.</summary>
    public CauseGraph OfInitialState(CauseQuestion question, string text, Instant at)
    {
        var node = question.Node;
        var subject = question.Subject;
        Add(null, new CauseNode
        {
            Form = CauseForm.Start, Key = $"birth:{node}", Text = text, Node = node, At = at,
        }, null);
        return !subject.IsValid ? Graph() : Graph() with
        {
            ActualState = _machines.DescribeState(subject, at),
            IsFalse = _machines.Find(subject, MachineFaultKind.Down, at) is not null,
        };
    }

    private CauseGraph OfBelief(TraceEntry entry, Instant askedAt)
    {
        var what = entry.What;
        var at = entry.Stamp.At;
        var down = _machines.Find(what.Subject, MachineFaultKind.Down, at);
        var wasFalse = IsFalse(what, at);
        var isOutdated = wasFalse is false && IsFalse(what, askedAt) is true;
        var tooEarly = from suspicion in _suspicions
                       where suspicion.What.Subject == what.Subject && suspicion.What.Number == what.Number
                       where suspicion.Stamp.At < down?.From
                       select (Instant?)suspicion.Stamp.At;
        return Graph() with
        {
            ActualState = _machines.DescribeState(what.Subject, at),
            IsFalse = wasFalse,
            OutdatedBy = isOutdated ? (askedAt, _machines.DescribeState(what.Subject, askedAt)) : null,
            SuspectedTooEarlyAt = what.State is MemberState.Dead or MemberState.Suspect ? tooEarly.Min() : null,
            LaterRefutations = Since(entry),
        };
    }

    private bool? IsFalse(in NodeEvent belief, Instant at)
    {
        var isUp = _machines.Find(belief.Subject, MachineFaultKind.Down, at) is null;
        return belief.State switch
        {
            MemberState.Dead or MemberState.Suspect => isUp,
            MemberState.Alive => !isUp,
            _ => null,
        };
    }

    internal CauseGraph Graph() => new() { Nodes = _nodes, IsTruncated = _isCut, Path = PathOf(_nodes[0]) };

    // Follows the first cause of each node back to the node that found out by itself.
    private List<NodeId> PathOf(CauseNode root)
    {
        var path = new List<NodeId>();
        for (var node = root; root.Form == CauseForm.Effect && node.Causes.Count > 0; node = _nodes[node.Causes[0]])
        {
            if (node.Form == CauseForm.Message)
            {
                path.Insert(0, node.Node);
                continue;
            }

            if (node.Form != CauseForm.Effect || _nodes[node.Causes[0]].Form != CauseForm.Message)
            {
                break;
            }
        }

        if (path.Count > 0)
        {
            path.Add(root.Node);
        }

        return path;
    }

    private List<string> Since(TraceEntry belief)
    {
        var what = belief.What;
        var lines = new List<string>();
        if (what.State is not (MemberState.Suspect or MemberState.Dead))
        {
            return lines;
        }

        foreach (var entry in _record.Between(belief.Stamp.Id + 1, long.MaxValue))
        {
            if (entry.Kind == TraceKind.Reported && entry.Stamp.Node == what.Subject
                && entry.What.Rule == Rule.SelfRefuted && lines.Count < 3)
            {
                lines.Add($"{what.Subject} refuted with incarnation {CausePhrases.Number(entry.What.Number)} "
                    + $"at {CausePhrases.Time(entry.Stamp.At)}");
            }
        }

        return lines;
    }

    private void Explain()
    {
        while (_open.TryDequeue(out var next))
        {
            next.Explain(next.Node);
        }
    }

    // New nodes are explained later, nearest first, so that the size limit cuts off the farthest causes.
    internal CauseNode Add(CauseNode? effect, CauseNode cause, Action<CauseNode>? explain)
    {
        if (_byKey.TryGetValue(cause.Key, out var known))
        {
            effect?.Add(known);
            return known;
        }

        var depth = effect is null ? 0 : effect.Depth + 1;
        if (_nodes.Count >= CauseGraph.MaxNodes - 1 || depth > CauseGraph.MaxDepth)
        {
            return AddMore(effect);
        }

        cause.Id = _nodes.Count;
        cause.Depth = depth;
        _nodes.Add(cause);
        _byKey.Add(cause.Key, cause);
        effect?.Add(cause);
        if (explain is not null)
        {
            _open.Enqueue((cause, explain));
        }

        return cause;
    }

    internal CauseNode AddMore(CauseNode? effect)
    {
        _isCut = true;
        if (!_byKey.TryGetValue("more", out var more))
        {
            more = new CauseNode
            {
                Form = CauseForm.More, Key = "more", Text = "earlier causes are left out",
                Id = _nodes.Count,
            };
            _nodes.Add(more);
            _byKey.Add(more.Key, more);
        }

        effect?.Add(more);
        return more;
    }

    internal CauseNode AddCommand(CauseNode effect, TraceEntry command) => Add(effect, new CauseNode
    {
        Form = CauseForm.Command,
        Key = $"command:{command.Stamp.At}:{DescribeCommand(command)}",
        Text = $"command at {CausePhrases.Time(command.Stamp.At)}: {DescribeCommand(command)}",
        At = command.Stamp.At,
        Node = command.Stamp.Node,
        Event = command.Stamp.Id,
        Removal = RunChange.Without(command),
        IsNeeded = true,
    }, null);

    // The command of a command entry is never null.
    private string DescribeCommand(TraceEntry command) => CommandText.Of(command.Command!, _scenario.Payload);

    internal CauseNode AddLeaf(CauseNode effect, CauseForm form, string text) => Add(effect, new CauseNode
    {
        Form = form, Key = $"{form}:{text}", Text = text, At = effect.At,
    }, null);
}
