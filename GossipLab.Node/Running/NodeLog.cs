using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Api;

namespace GossipLab.Node.Running;

/// <summary>Log messages of a node.</summary>
internal static partial class NodeLog
{
    [LoggerMessage(1, LogLevel.Information, "Node {Name} listens at {Listens}; other nodes reach it at {Address}")]
    public static partial void Listens(ILogger log, string name, string listens, string address);

    [LoggerMessage(2, LogLevel.Information,
        "Listening on the loopback interface only: nodes on other machines cannot connect; --bind any allows them")]
    public static partial void LoopbackOnly(ILogger log);

    [LoggerMessage(3, LogLevel.Warning,
        "No secret is set: anyone who can reach {Listens} can send messages to this cluster")]
    public static partial void Open(ILogger log, string listens);

    [LoggerMessage(4, LogLevel.Warning, "No data folder is set (--data): the value is lost when the program ends")]
    public static partial void KeepsNothing(ILogger log);

    [LoggerMessage(5, LogLevel.Information, "Loaded value {Value} (generation {Generation}) from disk")]
    public static partial void Found(ILogger log, long value, long generation);

    [LoggerMessage(6, LogLevel.Error, "Stored state is damaged: {Damage}")]
    public static partial void Damaged(ILogger log, string damage);

    [LoggerMessage(7, LogLevel.Error, "Cannot write the state to disk; writes by clients are rejected: {Reason}")]
    public static partial void NotKept(ILogger log, string reason);

    [LoggerMessage(13, LogLevel.Information, "Writing the state to disk works again")]
    public static partial void KeepsAgain(ILogger log);

    [LoggerMessage(9, LogLevel.Information, "{Subject} is {State} (incarnation {Incarnation}; {Rule})")]
    public static partial void Believes(
        ILogger log, string? subject, MemberState state, long incarnation, string rule);

    [LoggerMessage(10, LogLevel.Information, "The value is {Value} (generation {Generation}, set by {Writer}; {Rule})")]
    public static partial void Holds(ILogger log, long value, long generation, string? writer, string rule);

    [LoggerMessage(11, LogLevel.Warning,
        "{Subject} is also announced at another address; it is refused while the name is taken (reported by {From})")]
    public static partial void Conflict(ILogger log, string? subject, string? from);

    [LoggerMessage(12, LogLevel.Information, "Refuting an accusation: the new incarnation is {Incarnation}")]
    public static partial void Refutes(ILogger log, long incarnation);

    [LoggerMessage(14, LogLevel.Warning, "Messages of this node are rejected: {Reason}")]
    public static partial void Refused(ILogger log, string reason);

    [LoggerMessage(15, LogLevel.Information,
        "A secret is set, but no client token (--token-file): only signed requests can set the value")]
    public static partial void NoTokens(ILogger log);

    [LoggerMessage(20, LogLevel.Warning,
        "Generation {Generation} from {From} is far ahead and not accepted yet; asking other members to confirm it")]
    public static partial void FarAhead(ILogger log, long generation, string? from);

    [LoggerMessage(21, LogLevel.Warning,
        "This node was far behind: other members confirmed {Value} (generation {Generation})")]
    public static partial void CaughtUp(ILogger log, long value, long generation);

    [LoggerMessage(22, LogLevel.Warning,
        "{Value} (generation {Generation}), which was set on this node, is replaced by a far newer value")]
    public static partial void Overtaken(ILogger log, long value, long generation);

    [LoggerMessage(23, LogLevel.Warning,
        "Ignored implausible incarnation {Incarnation} of {Subject}, reported only by {From}")]
    public static partial void IncarnationRefused(ILogger log, string? from, string? subject, long incarnation);

    [LoggerMessage(24, LogLevel.Warning, "{Reason}")]
    public static partial void JoinBlocked(ILogger log, string reason);

    [LoggerMessage(25, LogLevel.Warning, "The value is not shared with the Serf cluster yet: {Reason}")]
    public static partial void SerfRefuses(ILogger log, string reason);

    [LoggerMessage(30, LogLevel.Warning, "Remembered members: {Problem}")]
    public static partial void MemberFileFails(ILogger log, string problem);

    [LoggerMessage(31, LogLevel.Error,
        "{Subject} has other --voters than this node ({Voters}). Sets are refused; give all nodes the same list")]
    public static partial void OtherVoters(ILogger log, string? subject, string voters);

    /// <summary>Logs a change of the disk state.</summary>
    public static void LogStoreChange(ILogger log, string? error)
    {
        if (error is null)
        {
            KeepsAgain(log);
        }
        else
        {
            NotKept(log, error);
        }
    }

    /// <summary>Logs an event if it is relevant for operators.</summary>
    public static void LogEvent(ILogger log, HostEvent what)
    {
        switch (what)
        {
            case { Rule: Rule.ValueFarAhead }:
                FarAhead(log, what.Number, what.From);
                break;
            case { Rule: Rule.ValueCaughtUp }:
                CaughtUp(log, what.Value, what.Number);
                break;
            case { Rule: Rule.ValueSetOvertaken }:
                Overtaken(log, what.Value, what.Number);
                break;
            case { Kind: NodeEventKind.ValueChanged }:
                Holds(log, what.Value, what.Number, what.Subject, RuleNames.Of(what.Rule));
                break;
            case { Kind: NodeEventKind.BeliefChanged }:
                Believes(log, what.Subject, what.State, what.Number, RuleNames.Of(what.Rule));
                break;
            case { Rule: Rule.IncarnationRefused }:
                IncarnationRefused(log, what.From, what.Subject, what.Number);
                break;
            case { BlockedJoin: { } blocked }:
                JoinBlocked(log, BlockedJoinText.Of(blocked));
                break;
            case { Rule: Rule.AliveConflict }:
                Conflict(log, what.Subject, what.From);
                break;
            case { Rule: Rule.SelfRefuted }:
                Refutes(log, what.Number);
                break;
        }
    }
}
