using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Checks that the requests to one register could have happened one at a time, each between its start and its reply
/// (Herlihy and Wing 1990). It follows the replies in order, and keeps all states that the register can be in (Lowe
/// 2017, just-in-time linearization). So it fails at the first reply that no order explains.
/// </summary>
public static class Linearizability
{
    /// <summary>Maximum number of requests that can have an effect or tell a value.</summary>
    public const int MaxOperations = 128;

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
        Step[] steps = [.. history.Select(StepOf).OfType<Step>()];
        var undecided = new RunFailure(
            FailureKind.Undecided, $"The requests of key {key} have too many possible orders to check them all.");
        if (steps.Length > MaxOperations)
        {
            return undecided;
        }

        List<RegisterState> states = [new(Absent, 0)];
        foreach (var (place, step) in steps.Index().Where(one => one.Item.IsCertain)
            .OrderBy(one => one.Item.Operation.End))
        {
            if (Reach(steps, place, states) is not { } reached)
            {
                return undecided;
            }

            states = reached.FindAll(state => state.Has(place));
            if (states.Count == 0)
            {
                return Describe(key, steps, step, reached);
            }
        }

        return null;
    }

    // Places open requests in all orders, until the one with the reply is placed.
    private static List<RegisterState>? Reach(Step[] steps, int replied, List<RegisterState> states)
    {
        var now = steps[replied].Operation.End;
        var reached = new List<RegisterState>(states);
        var known = new HashSet<RegisterState>(states);
        for (var next = 0; next < reached.Count && reached.Count <= MaxStates; next++)
        {
            var state = reached[next];
            for (var place = 0; !state.Has(replied) && steps.ElementAtOrDefault(place)?.Operation.Start <= now; place++)
            {
                // A request with an unknown outcome that changes nothing may as well not have happened.
                if (!state.Has(place) && steps[place].Apply(state.Value) is { } value
                    && (steps[place].IsCertain || value != state.Value)
                    && new RegisterState(value, state.Placed | UInt128.One << place) is var after && known.Add(after))
                {
                    reached.Add(after);
                }
            }
        }

        return reached.Count > MaxStates ? null : reached;
    }

    private static Step? StepOf(ClientOperation one)
    {
        var from = one.Request.Field("from").Canonical();
        var to = one.Request.Field("to").Canonical();
        var value = (one.Type == "read" ? one.Reply : one.Request).Field("value").Canonical();
        return (one.Type, one.ErrorCode) switch
        {
            ("read", null) when one.IsOk => new(one, true, held => held == value ? held : null),
            ("read" or "cas", 20) => new(one, true, held => held == Absent ? held : null),
            ("cas", 22) => new(one, true, held => held != from ? held : null),
            _ when one.IsRefused => null,
            ("write", _) => new(one, one.IsOk, _ => value),
            ("cas", _) => new(one, one.IsOk, held => held == from ? to : null),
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

    // Apply returns the value after the request; null if the request cannot have this outcome.
    private sealed record Step(ClientOperation Operation, bool IsCertain, Func<string, string?> Apply);

    private readonly record struct RegisterState(string Value, UInt128 Placed)
    {
        public bool Has(int place) => (Placed >> place & 1) == 1;
    }
}
