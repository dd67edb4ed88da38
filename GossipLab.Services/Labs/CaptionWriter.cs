using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Labs;

/// <summary>Describes the latest event of a run in one plain sentence, with node names as subjects.</summary>
public sealed class CaptionWriter
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1.2);

    // After a jump over a long span, the caption describes the latest event instead of the command at the start of the
    // span.
    private static readonly TimeSpan CaptionDuration = TimeSpan.FromSeconds(1);
    private TimeSpan _shownAt = TimeSpan.MinValue;
    private bool _isConvergenceShown;
    private Generation _generation = Generation.Zero;

    /// <summary>The current caption.</summary>
    public string Text { get; private set; } = "";

    /// <summary>
    /// The moment of the event that the caption describes; null if there is no caption or if the caption states it.
    /// </summary>
    public Instant? At { get; private set; }

    /// <summary>The node that the caption is about; null where it is about the cluster.</summary>
    public NodeId? Node { get; private set; }

    /// <summary>
    /// Resets the caption after the run was moved to another moment. Events before that moment are not described again.
    /// </summary>
    public void Reset(LabRun run)
    {
        (Text, Node, At) = ("", null, null);
        _generation = run.Cluster.Census.Newest;
        _isConvergenceShown = run.Curve.InformedAt is not null;
        _shownAt = TimeSpan.MinValue;
        run.LatestEvents.Clear();
    }

    /// <summary>Writes a new caption if an event worth one happened since the last caption.</summary>
    /// <param name="run">The run.</param>
    /// <param name="wall">Wall-clock time since an arbitrary start.</param>
    /// <param name="now">Whether the next caption may follow the previous one immediately, as after a step.</param>
    public void Update(LabRun run, TimeSpan wall, bool now)
    {
        if (!now && _shownAt != TimeSpan.MinValue && wall - _shownAt < Pause && run.LatestEvents.Command is null)
        {
            return;
        }

        if (Compose(run) is var (text, node, at))
        {
            (Text, At) = (text, at);
            Node = node.IsValid ? node : null;
            _shownAt = wall;
            run.LatestEvents.Clear();
        }
    }

    private (string Text, NodeId Node, Instant? At)? Compose(LabRun run)
    {
        var census = run.Cluster.Census;
        if (census.Newest != _generation)
        {
            _generation = census.Newest;
            _isConvergenceShown = false;
        }

        var watch = run.LatestEvents;
        var isFresh = run.Cluster.Now - watch.CommandAt < CaptionDuration
            || (watch.Report is null && watch.Learned == 0);
        if (watch.Command is { } command && isFresh && !HasConsequence(watch, command))
        {
            return (ClusterEventText.Of(command), CommandValidator.NodeOf(command), watch.CommandAt);
        }

        if (!_isConvergenceShown && run.Curve.InformedAt is not null && run.IsConverged)
        {
            _isConvergenceShown = true;
            return (DescribeConvergence(run), NodeId.None, null);
        }

        if (watch.Report is { } report && watch.Caption is { } text)
        {
            return (text, report.Node, report.At);
        }

        // A caption stays for a while. The number of nodes that know the value is shown by the counter beside it, which
        // is always up to date.
        return watch.Learned switch
        {
            0 => null,
            1 => ($"{watch.LastLearner} learns {watch.LastValue}.", watch.LastLearner, watch.LearnedAt),
            _ => ($"{watch.Learned} nodes learn {watch.LastValue}.", watch.LastLearner, watch.LearnedAt),
        };
    }

    // Whether a later report is about the node of the command, for example the refutation of a node that resumed.
    private static bool HasConsequence(LatestEvents watch, ClusterCommand command) =>
        watch.Report is { } report && report.At > watch.CommandAt
        && CommandValidator.NodeOf(command) is { IsValid: true } node
        && (report.Node == node || report.What.Subject == node);

    private static string DescribeConvergence(LabRun run)
    {
        var options = run.Options.Node.Dissemination;
        var rounds = run.Curve.Rounds(options);
        var value = run.Cluster.Census.Values is [var only, ..] ? only.Value : 0;
        var (running, messages) = (run.Cluster.Census.Running, run.Curve.Messages);
        var (roundUnit, messageUnit) = (rounds == 1 ? "round" : "rounds", messages == 1 ? "message" : "messages");
        return FormattableString.Invariant(
            $"All {running} nodes know {value}. That took {rounds} {roundUnit} and {messages:N0} {messageUnit}.");
    }
}
