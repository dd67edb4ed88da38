namespace GossipLab.Benchmarks.Sequences;

/// <summary>The steps with which a sequence begins, before the random ones.</summary>
internal enum SequenceOpening
{
    /// <summary>No steps.</summary>
    None,

    /// <summary>Two members are cut off to the end, while members fail on both sides.</summary>
    LastingCut,

    /// <summary>The link between two members is cut, for about the timeout of a replication or longer.</summary>
    CutLink,

    /// <summary>A member is restarted, and killed 5 to 15 s later.</summary>
    RestartAndKill,
}

/// <summary>Draws steps so that faults often meet at one member. The network has at most one fault at a time.</summary>
/// <param name="seed">The seed of the draws.</param>
/// <param name="opening">The first steps.</param>
internal sealed class SequencePlan(int seed, SequenceOpening opening = SequenceOpening.None)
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
    public List<(SequenceStep Step, double Pause)> Draw(TimeSpan detection)
    {
        var steps = opening switch
        {
            SequenceOpening.LastingCut =>
                [(new SequenceStep(FaultAction.Divide, DrawSide(2)), 3 * _random.NextDouble())],
            SequenceOpening.CutLink => DrawCutLink(detection),
            SequenceOpening.RestartAndKill => DrawRestartAndKill(detection),
            _ => [],
        };
        var hasLastingCut = opening == SequenceOpening.LastingCut;
        for (var left = _random.Next(2, 7); left > 0; left--)
        {
            var step = !hasLastingCut && _random.NextDouble() < NetworkShare ? DrawOfNetwork() : DrawOfMember();
            double[] pauses = [_random.NextDouble(), 1 + _random.NextDouble(), 2 + 2 * _random.NextDouble()];
            steps.Add((step, left == 1 ? 4 : Choose(pauses)));
        }

        return steps;
    }

    // In Redis, these two are a primary and its replica. They drop their connection after a minute.
    private List<(SequenceStep, double)> DrawCutLink(TimeSpan detection)
    {
        const int Primaries = Members / 2;
        var primary = _random.Next(Primaries);
        var replica = Primaries + (primary + 1) % Primaries;
        _isCut = true;
        return [(new SequenceStep(FaultAction.CutLink, [primary, replica]), DrawSeconds(35, 55) / detection)];
    }

    private List<(SequenceStep, double)> DrawRestartAndKill(TimeSpan detection)
    {
        var member = DrawMember();
        _last[member] = FaultAction.Kill;
        var exit = Choose([FaultAction.ShutDown, FaultAction.Kill]);
        return
        [
            (new SequenceStep(exit, [member]), DrawSeconds(1, 3) / detection),
            (new SequenceStep(FaultAction.Start, [member]), DrawSeconds(5, 15) / detection),
            (new SequenceStep(FaultAction.Kill, [member]), 3 * _random.NextDouble()),
        ];
    }

    private TimeSpan DrawSeconds(int min, int max) => TimeSpan.FromSeconds(min + (max - min) * _random.NextDouble());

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
