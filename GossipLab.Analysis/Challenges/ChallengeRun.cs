using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// Plays one scenario of a challenge with a user node, and judges it. It stands between the simulator and the code,
/// where it sees all that clients ask and are told.
/// </summary>
public sealed class ChallengeRun : IUserCode, IClusterObserver
{
    private readonly IUserCode _code;
    private readonly SimulatedCluster _cluster;
    private readonly TraceHash _hash = new();
    private readonly List<UserNodeTurn> _turns = [];
    private readonly List<ClientOperation> _operations = [];
    private readonly Dictionary<(string Client, long Id), int> _open = [];
    private readonly Instant _lastCommand;
    private (NodeId Node, Instant At)? _stopped;
    private bool _isJudged;

    /// <summary>Starts a run at time zero.</summary>
    /// <param name="challenge">The challenge that judges the run.</param>
    /// <param name="scenario">A run of this challenge; see <see cref="Challenge.Draw"/>.</param>
    /// <param name="code">The code of the nodes.</param>
    /// <param name="observers">Further observers of the run.</param>
    /// <exception cref="ArgumentException">The scenario is invalid, or its nodes run no user code.</exception>
    public ChallengeRun(
        Challenge challenge, Scenario scenario, IUserCode code, params IClusterObserver[] observers)
    {
        Challenge = challenge;
        _code = code;
        Scenario = scenario;
        var setup = scenario.UserCode ?? throw new ArgumentException("the nodes run no user code", nameof(scenario));
        _lastCommand = scenario.Commands is [.., var last] ? last.At : Instant.Zero;
        _cluster = new SimulatedCluster(UserNodeProtocol.Attach(scenario, setup, this), [this, _hash, .. observers]);
    }

    /// <summary>The challenge that judges the run.</summary>
    public Challenge Challenge { get; }

    /// <summary>The scenario that is played.</summary>
    public Scenario Scenario { get; }

    /// <summary>What is wrong; null if the run is right. Final when <see cref="Continue"/> returned true.</summary>
    public RunFailure? Failure { get; private set; }

    /// <summary>What was measured; empty until the run has reached its end.</summary>
    public IReadOnlyList<RunFigure> Figures { get; private set; } = [];

    /// <summary>The requests that have reached a user node, in order.</summary>
    public IReadOnlyList<ClientOperation> Operations => _operations;

    /// <summary>The turns of all nodes, in order.</summary>
    public IReadOnlyList<UserNodeTurn> Turns => _turns;

    /// <summary>The trace hash so far. It covers all messages and replies with their times.</summary>
    public string Hash => _hash.ToString();

    /// <summary>The simulated time that the run has reached.</summary>
    public Instant Now => _cluster.Now;

    /// <summary>Plays on, and judges the run at its end.</summary>
    /// <param name="goesOn">Called before each event; the method returns when it returns false.</param>
    /// <returns>Whether the run is judged.</returns>
    public bool Continue(Func<bool> goesOn)
    {
        while (!_isJudged && Failure is null && _stopped is null && _cluster.NextDue <= End)
        {
            if (!goesOn())
            {
                return false;
            }

            _cluster.Step();
        }

        if (!_isJudged)
        {
            _isJudged = true;
            Failure ??= FindCrash() ?? FindUnfair() ?? Judge();
        }

        return true;
    }

    // A node that has not answered init has read no request yet. It stops after 10 s.
    private Instant End
    {
        get
        {
            if (_operations.Count == 0)
            {
                return _lastCommand + TimeSpan.FromSeconds(11);
            }

            return _open.Count == 0 ? _lastCommand : _lastCommand + Challenge.Workload.Timeout;
        }
    }

    /// <inheritdoc/>
    public UserNodeTurn Next(UserNodeTurn? previous, TurnInput input)
    {
        var turn = _code.Next(previous, input);
        _turns.Add(turn);
        if (input.Line is { IsFromClient: true, Source: not UserNode.Starter and var client, Id: { } id } line
            && _open.TryAdd((client, id), _operations.Count))
        {
            _operations.Add(new ClientOperation((int)id, input.Node, input.At, JsonElement.Parse(line.Body))
            {
                IsFinal = Scenario.Commands[(int)id - 1].Command is SendRequest { IsFinal: true },
            });
        }

        foreach (var reply in turn.Output.Where(one => one.IsForClient && one.Destination != UserNode.Starter))
        {
            Take(input, reply);
        }

        return turn;
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Rule == UserNodeProtocol.Stopped.Id)
        {
            _stopped ??= (stamp.Node, stamp.At);
        }
    }

    private void Take(TurnInput input, NodeLine line)
    {
        if (line.InReplyTo is not { } id)
        {
            Failure ??= new RunFailure(FailureKind.InvalidReply, $"{input.Node} writes {NodeLine.Shorten(line.Body)} "
                + "to a client. A reply needs the msg_id of its request as in_reply_to.");
        }
        else if (_open.Remove((line.Destination, id), out var place)
            && input.At - _operations[place].Start <= Challenge.Workload.Timeout)
        {
            var body = JsonElement.Parse(line.Body);
            var done = _operations[place] with
            {
                End = input.At,
                Reply = body,
                ErrorCode = line.Type == "error" ? body.Field("code").AsWhole() ?? 0 : null,
            };
            _operations[place] = done;
            Failure ??= Challenge.Workload.CheckForm(done);
        }
    }

    private RunFailure? FindCrash() =>
        _stopped is var (node, at) && UserNode.Of(_cluster.Node(node))?.Error is { } error
        ? new RunFailure(FailureKind.UserCodeError, $"{node} stops at {at}. {error}") { Crash = (error, node, at) }
        : null;

    // A visitor can add commands in a lab. A user node cannot be blamed for what it had no time to repair.
    private RunFailure? FindUnfair()
    {
        var quiet = Scenario.Commands.FirstOrDefault(timed => timed.Command is SendRequest { IsFinal: true })?.At
            - Challenge.QuietTime;
        var isUnfair = Challenge.Workload.FinalRead is not null && (quiet is null
            || Scenario.Commands.Any(timed => timed.At > quiet && timed.Command is not SendRequest { IsFinal: true })
            || InjectedFault.Of(Scenario.Commands).Any(fault => fault.Lasts));
        return !isUnfair ? null : new RunFailure(FailureKind.Undecided, "The final reads need 10 s without requests "
            + $"and faults before them. End every fault, and send the last request, before {quiet ?? Instant.Zero}.");
    }

    private RunFailure? Judge()
    {
        var workload = Challenge.Workload;
        var mustSucceed = Challenge.Faults == ChallengeFaults.None || workload.IsAlwaysAvailable;
        var refused = _operations.Find(one => !one.IsOk && (mustSucceed || one.IsFinal));

        // The figures of a run that was shrunk mean nothing.
        Figures = 2 * _operations.Count < Challenge.Rate * Challenge.Duration.TotalSeconds ? [] :
        [
            new RunFigure(RunFigure.Messages, (double)_cluster.Counters.Sent / _operations.Count),
            .. workload.Measure(_operations, Scenario),
        ];
        if (refused is null)
        {
            return workload.Check(_operations, Scenario) ?? FindUntested() ?? FindMissedGoal();
        }

        return new RunFailure(FailureKind.NotAnswered, $"{refused} {refused.Outcome}.", refused)
        {
            Maelstrom = workload.IsAlwaysAvailable ? null : "Maelstrom lets single requests fail.",
        };
    }

    private RunFailure? FindUntested()
    {
        // A run that was shrunk may have no request of some type.
        if (Challenge.Workload.MustSucceed.FirstOrDefault(type => _operations.Count == 0
            || (_operations.FindAll(one => one.Type == type) is [_, ..] all && !all.Exists(one => one.IsOk)))
            is not { } untested)
        {
            return null;
        }

        var example = _operations.Find(one => one.Type == untested) is { } first ? $" {first} {first.Outcome}." : "";
        return new RunFailure(FailureKind.NothingTested,
            $"No {untested} succeeded, so the run shows nothing.{example}");
    }

    private RunFailure? FindMissedGoal() => (
        from goal in Challenge.Goals
        join figure in Figures on goal.Name equals figure.Name
        where figure.Value >= goal.Below
        select new RunFailure(FailureKind.MissedGoal, FormattableString.Invariant(
            $"All replies are right. {goal.Name}: {figure.Value:0.#}, and the goal is less than {goal.Below}."))
        {
            Maelstrom = "Maelstrom prints its figures, and does not judge them.",
        }).FirstOrDefault();
}
