using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>What clients ask a user node, and the rule that its replies must follow.</summary>
public abstract class Workload
{
    /// <summary>A value above this number can be traced in messages: no counter of a node is taken for it.</summary>
    internal const long FirstValue = 7_000;

    /// <summary>Draws one request; the numbers begin at 1.</summary>
    private protected delegate SendRequest Drawer(NodeId node, int number, ref Rng rng);

    /// <summary>The request that each node gets at the end; null for none.</summary>
    internal virtual string? FinalRead => """{"type":"read"}""";

    /// <summary>Whether the requests only watch the nodes, so that an example has as many as any run.</summary>
    internal virtual bool AsksAllTheTime => false;

    /// <summary>The types of which one request at least must succeed. Otherwise nothing was tested.</summary>
    internal abstract IReadOnlyList<string> MustSucceed { get; }

    /// <summary>Returns the time for which a client waits. Default 5 s, as in Maelstrom.</summary>
    internal virtual TimeSpan TimeoutOf(Challenge challenge) => TimeSpan.FromSeconds(5);

    /// <summary>Returns the setup with the requests that nodes get at their start, and for a set.</summary>
    internal virtual UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) => setup;

    /// <summary>
    /// Draws the requests, at random nodes and with gaps of 0 to twice their mean, as Maelstrom does.
    /// </summary>
    internal virtual List<TimedCommand> DrawRequests(Challenge challenge, ref Rng rng)
    {
        var requests = new List<TimedCommand>();
        var draw = CreateDrawer(challenge);
        var maxGap = (long)(2 * TimeSpan.MicrosecondsPerSecond / challenge.Rate);
        for (var at = Challenge.Begin + TimeSpan.FromMilliseconds(1); at < Challenge.Begin + challenge.Duration;
            at += TimeSpan.FromMicroseconds(1 + rng.Below(maxGap)))
        {
            var node = new NodeId(rng.Below(challenge.Nodes));
            requests.Add(new TimedCommand(at, draw(node, requests.Count + 1, ref rng)));
        }

        return requests;
    }

    /// <summary>Returns the requests after the last fault. Default: <see cref="FinalRead"/> at each node.</summary>
    /// <param name="challenge">The settings of the run.</param>
    /// <param name="requests">The requests that were drawn.</param>
    internal virtual IEnumerable<TimedCommand> LastRequests(Challenge challenge, IReadOnlyList<TimedCommand> requests)
    {
        var start = Challenge.Begin + challenge.Duration + Challenge.QuietTime;
        for (var node = 0; FinalRead is not null && node < challenge.Nodes; node++)
        {
            var read = new SendRequest(new NodeId(node), FinalRead) { IsFinal = true };
            yield return new TimedCommand(start + TimeSpan.FromMilliseconds(node), read);
        }
    }

    /// <summary>Returns whether the reply to a request tells something about the data.</summary>
    internal virtual bool IsServed(ClientOperation one) => one.IsOk;

    /// <summary>Returns the same run with values that can be traced; null if it has no others.</summary>
    internal virtual Scenario? MakeTraceable(Scenario scenario) => null;

    /// <summary>Judges the requests of a run that has ended.</summary>
    /// <returns>Null if the rule holds.</returns>
    internal abstract RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario);

    internal virtual IEnumerable<RunFigure> Measure(IReadOnlyList<ClientOperation> operations, Scenario scenario) => [];

    /// <summary>
    /// Checks the type and the fields of a reply. Maelstrom also refuses fields that it does not know.
    /// </summary>
    internal RunFailure? CheckForm(ClientOperation done)
    {
        var problem = done.ErrorCode is null ? FindProblemOfForm(done) : null;
        return problem is null ? null
            : new RunFailure(FailureKind.InvalidReply, $"{done} {done.Outcome}. {problem}", done);
    }

    private string? FindProblemOfForm(ClientOperation done)
    {
        if (done.Reply.Field("type").AsText() != $"{done.Type}_ok")
        {
            return $"Its type must be {done.Type}_ok or error.";
        }

        if (done.Reply.Field("msg_id") is var id && id.ValueKind != default && id.AsWhole() is null)
        {
            return "Its msg_id must be a whole number, or be left out.";
        }

        var field = FieldOf(done.Type);
        if (field is not null && done.Reply.Field(field).ValueKind == default)
        {
            return $"It must have the field {field}.";
        }

        var unknown = done.Reply.EnumerateObject().Select(one => one.RawName())
            .FirstOrDefault(name => name is not ("type" or "msg_id" or "in_reply_to") && name != field);
        if (unknown is not null)
        {
            return $"It must not have the field {NodeLine.Shorten(unknown)}.";
        }

        return field is null ? null : FindProblem(done.Type, done.Reply.Field(field));
    }

    /// <summary>Returns what draws the requests of one run. It may remember what it has drawn.</summary>
    private protected abstract Drawer CreateDrawer(Challenge challenge);

    /// <summary>Returns the field of the reply to a type of request; null if it has none.</summary>
    private protected abstract string? FieldOf(string type);

    /// <summary>Returns a sentence if the value of that field has the wrong form.</summary>
    private protected virtual string? FindProblem(System.Text.Json.JsonElement value) => null;

    /// <summary>As the other overload, for a workload whose types of request have different replies.</summary>
    private protected virtual string? FindProblem(string type, System.Text.Json.JsonElement value) =>
        FindProblem(value);

    /// <summary>Returns whether a request is a read: half of all are, but never the first.</summary>
    private protected static bool IsRead(int number, ref Rng rng) => rng.Below(2) == 0 && number > 1;

    private protected static SendRequest Request(NodeId node, FormattableString body) =>
        new(node, FormattableString.Invariant(body));
}
