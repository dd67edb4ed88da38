using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Labs;

/// <summary>Stores the latest events of a run for captions.</summary>
public sealed class LatestEvents : IRewindable
{
    // Nodes that learn a value in shorter succession are counted together, as the steps of the curve show them.
    private static readonly TimeSpan MaxGapOfLearners = TimeSpan.FromMilliseconds(250);

    // After this time a report is outdated by any later change of a belief, even by a less important one.
    private static readonly TimeSpan MaxLeadOfReport = TimeSpan.FromSeconds(1);

    private const int BeliefPriority = 5;

    private TraceStamp _reported;
    private int _learners;
    private bool _hasNewLearner;

    /// <summary>
    /// Number of nodes that learned a value in the latest group; zero if none of them did since <see cref="Clear"/>.
    /// </summary>
    public int Learned => _hasNewLearner ? _learners : 0;

    /// <summary>The moment when the last node learned a value.</summary>
    public Instant LearnedAt { get; private set; }

    /// <summary>The last node that learned a value.</summary>
    public NodeId LastLearner { get; private set; } = NodeId.None;

    /// <summary>The value that this node learned.</summary>
    public long LastValue { get; private set; }

    /// <summary>
    /// The most important event that a node reported around the last change of a belief since <see cref="Clear"/>.
    /// </summary>
    public (NodeId Node, NodeEvent What, Instant At)? Report { get; private set; }

    /// <summary>The caption for <see cref="Report"/>; null if there is none.</summary>
    public string? Caption => Report is not { } report ? null
        : _reported.Protocol?.FindRule(report.What.Rule) is { } own ? $"{own.Describe(_reported, report.What)}."
        : ClusterEventText.Of(report.Node, report.What);

    /// <summary>
    /// How important <see cref="Report"/> is; 0 if there is none. A declared death is more important than a missing
    /// reply.
    /// </summary>
    public int Importance => Report is { } report ? Priority(_reported, report.What.Rule) : 0;

    /// <summary>The last command since <see cref="Clear"/>.</summary>
    public ClusterCommand? Command { get; private set; }

    /// <summary>The moment when this command was applied.</summary>
    public Instant CommandAt { get; private set; }

    /// <summary>Removes the stored events.</summary>
    public void Clear()
    {
        _hasNewLearner = false;
        Report = null;
        Command = null;
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        Command = command;
        CommandAt = stamp.At;
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.ValueChanged && what.Rule != Rule.ValueSet)
        {
            _learners = stamp.At - LearnedAt > MaxGapOfLearners ? 1 : _learners + 1;
            (LearnedAt, _hasNewLearner) = (stamp.At, true);
            LastLearner = stamp.Node;
            LastValue = what.Value;
        }

        var priority = Priority(stamp, what.Rule);
        if (Report is not { } report ? priority > 0 : priority > Importance
            || (priority >= BeliefPriority && stamp.At - report.At > MaxLeadOfReport)
            || (what.Rule == Rule.SelfRefuted && report.What.Rule == what.Rule && report.Node == stamp.Node))
        {
            Report = (stamp.Node, what, stamp.At);
            _reported = stamp;
        }
    }

    /// <inheritdoc/>
    public ObserverState Save() => new Nothing();

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        Clear();
        _learners = 0;
        LearnedAt = Instant.Zero;
    }

    private static int Priority(in TraceStamp stamp, Rule rule) => rule switch
    {
        Rule.SuspicionTimeout => 9,
        Rule.SelfRefuted => 8,
        Rule.AliveClearsSuspect => 7,
        Rule.AliveRevives => 7,
        Rule.SuspectAccepted => 6,
        Rule.DeadAccepted => 6,
        Rule.LeftAccepted => 6,
        Rule.AliveJoined => BeliefPriority,
        Rule.SuspectConfirmed => 4,
        Rule.ProbeFailed => 3,
        Rule.ProbeIndirect => 3,
        Rule.ReconnectTried => 2,
        Rule.ValueTieLost => 2,
        Rule.ValueTieWon => 2,
        _ => stamp.Protocol?.FindRule(rule)?.Importance ?? 0,
    };

    private sealed record Nothing() : ObserverState(Bytes: 24);
}
