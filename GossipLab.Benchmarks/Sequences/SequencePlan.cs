namespace GossipLab.Benchmarks.Sequences;

/// <summary>Draws steps so that faults often meet at one member. The network has at most one fault at a time.</summary>
/// <param name="seed">The seed of the draws.</param>
/// <param name="hasLastingCut">Whether two members are cut off to the end, while members fail on both sides.</param>
internal sealed class SequencePlan(int seed, bool hasLastingCut = false)
{
    public const int Members = 6;

    private const double NetworkShare = 0.3;
    private const double SameMemberShare = 0.55;

    private static readonly FaultAction[] OfRunning =
    [
        FaultAction.Kill, FaultAction.Kill, FaultAction.Freeze, FaultAction.Freeze, FaultAction.ShutDown,
        FaultAction.Remove,
    ];

    private static readonly FaultAction[] OfFrozen = [FaultAction.Resume, FaultAction.Resume, FaultAction.Kill];

    private static readonly FaultAction[] Cuts =
        [.. Enumerable.Repeat(FaultAction.Divide, 6), FaultAction.DropOutgoing, FaultAction.DropIncoming];

    private readonly Random _random = new(seed);
    private readonly FaultAction[] _last = [.. Enumerable.Repeat(FaultAction.Start, Members)];
    private readonly List<int> _touched = [];
    private bool _isCut;

    public int Seed => seed;

    /// <summary>Returns the steps, each with the pause after it as a multiple of the time to detect a fault.</summary>
    public List<(SequenceStep Step, double Pause)> Draw()
    {
        var steps = new List<(SequenceStep, double)>();
        if (hasLastingCut)
        {
            steps.Add((new SequenceStep(FaultAction.Divide, DrawSide(2)), 3 * _random.NextDouble()));
        }

        for (var left = _random.Next(2, 7); left > 0; left--)
        {
            var step = !hasLastingCut && _random.NextDouble() < NetworkShare ? DrawOfNetwork() : DrawOfMember();
            double[] pauses = [_random.NextDouble(), 1 + _random.NextDouble(), 2 + 2 * _random.NextDouble()];
            steps.Add((step, left == 1 ? 4 : Choose(pauses)));
        }

        return steps;
    }

    private SequenceStep DrawOfNetwork()
    {
        _isCut = !_isCut;
        if (!_isCut)
        {
            return new SequenceStep(FaultAction.Heal, []);
        }

        var kind = Choose(Cuts);
        var size = kind == FaultAction.Divide ? _random.Next(1, Members / 2 + 1) : 1;
        return new SequenceStep(kind, DrawSide(size));
    }

    private int[] DrawSide(int size)
    {
        var side = new SortedSet<int>();
        while (side.Count < size)
        {
            side.Add(DrawMember());
        }

        return [.. side];
    }

    private SequenceStep DrawOfMember()
    {
        var member = DrawMember();
        _last[member] = _last[member] switch
        {
            FaultAction.Start or FaultAction.Resume => Choose(OfRunning),
            FaultAction.Freeze => Choose(OfFrozen),
            _ => FaultAction.Start,
        };
        return new SequenceStep(_last[member], [member]);
    }

    private int DrawMember()
    {
        var isSame = _touched.Count > 0 && _random.NextDouble() < SameMemberShare;
        _touched.Add(isSame ? Choose(_touched) : _random.Next(Members));
        return _touched[^1];
    }

    private T Choose<T>(IReadOnlyList<T> all) => all[_random.Next(all.Count)];
}
