using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Records each time after a question at which a node comes to hold what the question is about.</summary>
/// <param name="question">A question about what a node holds of an item.</param>
/// <param name="holding">The state to watch for; see <see cref="QuestionSubject.Of"/>.</param>
/// <param name="asked">The time of the question.</param>
internal sealed class RepeatedHoldings(CauseQuestion question, string holding, Instant asked) : IRepeatedStates
{
    private readonly List<Instant> _moments = [];
    private SimulatedCluster? _cluster;

    /// <inheritdoc/>
    public bool UsesEventNumbers => false;

    /// <inheritdoc/>
    public IReadOnlyList<Instant> Moments => _moments;

    /// <inheritdoc/>
    public void Begin(SimulatedCluster cluster) => _cluster = cluster;

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (stamp.At > asked && stamp.Node == question.Node && what.Kind == NodeEventKind.ItemChanged
            && what.Item == question.Item && _cluster is not null && QuestionSubject.Of(question, _cluster) == holding)
        {
            _moments.Add(stamp.At);
        }
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }
}
