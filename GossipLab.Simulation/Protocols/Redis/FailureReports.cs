using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>The primaries that have reported one member as failing, each with the end of its report.</summary>
internal sealed class FailureReports
{
    private Instant[] _validUntil = [];
    private Instant _lastValidUntil;

    /// <summary>An upper bound of <see cref="CountValid"/> that costs no time.</summary>
    public int Count { get; private set; }

    public void Add(NodeId reporter, Instant validUntil)
    {
        if (reporter.Index >= _validUntil.Length)
        {
            Array.Resize(ref _validUntil, 2 * (reporter.Index + 1));
        }

        if (_validUntil[reporter.Index] == default)
        {
            Count++;
        }

        _validUntil[reporter.Index] = validUntil;
        _lastValidUntil = validUntil;
    }

    public void Withdraw(NodeId reporter)
    {
        if (reporter.Index < _validUntil.Length && _validUntil[reporter.Index] != default)
        {
            _validUntil[reporter.Index] = default;
            Count--;
        }
    }

    public bool IsEmpty(Instant now) => Count == 0 || now > _lastValidUntil;

    public int CountValid(Instant now) => _validUntil.Count(until => until != default && now <= until);

    public FailureReports Copy() =>
        new() { _validUntil = [.. _validUntil], _lastValidUntil = _lastValidUntil, Count = Count };
}
