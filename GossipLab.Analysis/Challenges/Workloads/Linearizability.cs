using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Checks that the requests to one register could have happened one at a time, each between its start and its reply
/// (Herlihy and Wing 1990). It follows the replies in order, and keeps all states that the register can be in (Lowe
/// 2017, just-in-time linearization). So it fails at the first reply that no order explains.
/// </summary>
public static class Linearizability
{
    /// <summary>Maximum number of requests that are open at once, and of those whose outcome stays unknown.</summary>
    public const int MaxOpen = 128;

    /// <summary>Maximum number of states that are tried for one reply.</summary>
    public const int MaxStates = 200_000;

    private const string Absent = "null";

    /// <summary>Returns the first reply that no order explains, or that the check is undecided; else null.</summary>
    /// <param name="key">The name of the register, for the text.</param>
    /// <param name="history">
    /// Its requests <c>read</c>, <c>write</c> and <c>cas</c>, in the order of their start.
    /// </param>
    public static RunFailure? Check(string key, IEnumerable<ClientOperation> history)
    {
        var steps = WithoutUnseen([.. history.Select(StepOf).OfType<Step>()]);
        var undecided = new RunFailure(
            FailureKind.Undecided, $"The requests of key {key} have too many possible orders to check them all.");
        var unstarted = new Queue<Step>(steps);
        var open = new OpenSteps();
        List<RegisterState> states = [new(Absent, 0, 0)];
        foreach (var step in steps.Where(one => one.IsCertain).OrderBy(one => one.Operation.End))
        {
            while (unstarted.TryPeek(out var next) && next.Operation.Start <= step.Operation.End)
            {
                open.Add(unstarted.Dequeue());
            }

            var place = open.Certain.IndexOf(step);
            if (open.IsOverfull || Reach(open, place, states) is not { } reached)
            {
                return undecided;
            }

            var bit = UInt128.One << place;
            states = [.. reached.Where(state => (state.Placed & bit) != 0)
                .Select(state => state with { Placed = state.Placed & ~bit })];
            open.Certain[place] = null;
            if (states.Count == 0)
            {
                return Describe(key, steps, step, reached);
            }
        }

        return null;
    }

    // A request with an unknown outcome explains nothing if no other request has met its value.
    private static Step[] WithoutUnseen(Step[] steps)
    {
        if (Array.Exists(steps, step => step.Operation.ErrorCode == 22))
        {
            return steps;
        }

        var seen = steps.Select(step => step.Expects).ToHashSet();
        return Array.FindAll(steps, step => step.IsCertain || seen.Contains(step.Writes));
    }

    // Places open requests in all orders, until the one with the reply is placed.
    private static List<RegisterState>? Reach(OpenSteps open, int replied, List<RegisterState> states)
    {
        var reached = new ReachedStates();
        foreach (var state in states.OrderBy(state => UInt128.PopCount(state.Used)))
        {
            reached.Add(state);
        }

        for (var next = 0; next < reached.All.Count && reached.All.Count <= MaxStates; next++)
        {
            var state = reached.All[next];
            foreach (var after in Has(state.Placed, replied) ? [] : open.Follow(state))
            {
                reached.Add(after);
            }
        }

        return reached.All.Count > MaxStates ? null : reached.All;
    }

    private static bool Has(UInt128 set, int place) => (set >> place & 1) == 1;

    private static Step? StepOf(ClientOperation one)
    {
        var from = one.Request.Field("from").Canonical();
        var to = one.Request.Field("to").Canonical();
        var value = (one.Type == "read" ? one.Reply : one.Request).Field("value").Canonical();
        return (one.Type, one.ErrorCode) switch
        {
            ("read", null) when one.IsOk => new(one, true) { Expects = value },
            ("read" or "cas", 20) => new(one, true) { Expects = Absent },
            ("cas", 22) => new(one, true) { Excludes = from },
            _ when one.IsRefused => null,
            ("write", _) => new(one, one.IsOk) { Writes = value },
            ("cas", _) => new(one, one.IsOk) { Expects = from, Writes = to },
            _ => null,
        };
    }

    private static RunFailure Describe(string key, Step[] steps, Step wrong, List<RegisterState> states)
    {
        var one = wrong.Operation;
        var claim = (one.Type, one.ErrorCode) switch
        {
            (_, 20) => "does not exist",
            (_, 22) => $"is not {one.Request.Field("from").Canonical()}",
            ("read", _) => $"is {NodeLine.Shorten(one.Reply.Field("value").Canonical())}",
            _ => $"was {one.Request.Field("from").Canonical()}",
        };
        var possible = string.Join(" or ", states.Select(state => state.Value == Absent ? "absent" : state.Value)
            .Distinct().Order(StringComparer.Ordinal));
        var write = steps.Select(step => step.Operation)
            .Where(other => other is { IsOk: true, Type: not "read" } && other.End < one.Start)
                .MaxBy(other => other.End);
        var latest = "";
        if (write is not null)
        {
            var value = write.Request.Field(write.Type == "cas" ? "to" : "value").Canonical();
            latest = $" {write.Node} had acknowledged the value {value} at {write.End}.";
        }

        return new RunFailure(FailureKind.NotLinearizable,
            $"At {one.End}, {one.Node} answers a {one.Type} as if key {key} {claim}. In every order of the requests so "
            + $"far, it is {possible}.{latest}", write is null ? [one] : [one, write])
        {
            Maelstrom = one.IsOk ? null : "Maelstrom does not check what the errors 20 and 22 say about the key.",
        };
    }

    private sealed class Step(ClientOperation operation, bool isCertain)
    {
        public ClientOperation Operation => operation;

        public bool IsCertain => isCertain;

        public string? Expects { get; init; }

        public string? Excludes { get; init; }

        public string? Writes { get; init; }

        // Returns the value after the request; null if the request cannot have this outcome.
        public string? Apply(string held) => held == (Expects ?? held) && held != Excludes ? Writes ?? held : null;
    }

    // Placed has a bit for each open request that will get a reply, Used for each one with an unknown outcome.
    private readonly record struct RegisterState(string Value, UInt128 Placed, UInt128 Used);

    // The requests that have started and are not answered. The place of an answered one is used again.
    private sealed class OpenSteps
    {
        // Each with the place of the last one before it that does the same, or -1.
        private readonly List<(Step Step, int Twin)> _unknown = [];

        public List<Step?> Certain { get; } = [];

        public bool IsOverfull => Certain.Count > MaxOpen || _unknown.Count > MaxOpen;

        public void Add(Step step)
        {
            if (!step.IsCertain)
            {
                var twin = _unknown.FindLastIndex(
                    other => other.Step.Expects == step.Expects && other.Step.Writes == step.Writes);
                _unknown.Add((step, twin));
            }
            else if (Certain.IndexOf(null) is >= 0 and var free)
            {
                Certain[free] = step;
            }
            else
            {
                Certain.Add(step);
            }
        }

        // Returns the states after one more request.
        public IEnumerable<RegisterState> Follow(RegisterState state)
        {
            foreach (var (place, step) in Certain.Index())
            {
                if (!Has(state.Placed, place) && step?.Apply(state.Value) is { } value)
                {
                    yield return state with { Value = value, Placed = state.Placed | UInt128.One << place };
                }
            }

            foreach (var (place, (step, twin)) in _unknown.Index())
            {
                var isNext = !Has(state.Used, place) && (twin < 0 || Has(state.Used, twin));
                if (isNext && step.Apply(state.Value) is { } value)
                {
                    yield return state with { Value = value, Used = state.Used | UInt128.One << place };
                }
            }
        }
    }

    // A state is left out if an equal one has used only a part of its unknown requests, which can still happen there.
    private sealed class ReachedStates
    {
        private readonly Dictionary<(string Value, UInt128 Placed), List<UInt128>> _used = [];

        public List<RegisterState> All { get; } = [];

        public void Add(RegisterState state)
        {
            if (!_used.TryGetValue((state.Value, state.Placed), out var known))
            {
                known = [];
                _used.Add((state.Value, state.Placed), known);
            }

            if (!known.Exists(used => (used & ~state.Used) == 0))
            {
                known.Add(state.Used);
                All.Add(state);
            }
        }
    }
}
