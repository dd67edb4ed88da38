using GossipLab.Analysis.Detectors;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Protocols.Manual;
using static System.FormattableString;

namespace GossipLab.Views.Game;

/// <summary>The texts of the game "You are the detector".</summary>
internal static class GameText
{
    public const string Name = "You are the detector";
    public const string Summary = "A member falls silent. Is it dead? A game of one minute.";
    public const string Intro = "You are n0. Each second you probe the six other members, and you see only their "
        + "answers. Some will fall silent: they may be killed, paused, or behind a bad link.";
    public const string Wait = "Wait";
    public const string WaitText = "A member that is alive will answer again.";
    public const string Ask = "Ask a friend";
    public const string AskText = "Another member probes it for you.";
    public const string Declare = "Declare dead";
    public const string DeclareText = "Too early is a false death. Too late is a long delay.";
    public const string Rivals =
        "Afterwards you see the truth, and what SWIM, Redis and Akka did with the same faults.";
    public const string Start = "Start the game";
    public const string Members = "What n0 knows about the members";
    public const string AllAnswer = "All members answer.";
    public const string NothingOpen = "No decision is open.";
    public const string Answers = "answers";
    public const string Declared = "You declared it dead.";
    public const string Retracted = "A false death: it was alive.";
    public const string Continue = "Continue";
    public const string Scoring = "The same faults are played with SWIM, Redis and Akka…";
    public const string Truth = "What really happened";
    public const string Result = "Your result";
    public const string Detector = "Detector";
    public const string FalseDeaths = "False deaths";
    public const string Delay = "Delay after a kill";
    public const string You = "You";
    public const string Method = "The three detectors are simulated, and only the verdicts of n0 count. Akka's "
        + "\"unreachable\" is milder than a death: its split-brain resolver does not act here, so nobody is removed. "
        + "The delay is the mean over the kills that were noticed. One game says little about which detector is "
        + "better.";
    public const string CopyLink = "Link for a friend";
    public const string SameFaults = "It has the same faults:";
    public const string NewGame = "New game";
    public const string InLab = "Open in the lab";
    public const string BadSeed = "The seed in this link is not a whole number from 0 to 18446744073709551615, so you "
        + "get other faults.";

    public static string Seed(ulong seed) => Invariant($"Game {seed}: everybody with this link gets the same faults.");

    public static string TimeLeft(TimeSpan left) => Invariant($"{Math.Ceiling(left.TotalSeconds):0} s left");

    public static string AskAbout(NodeId member) => $"{Ask} about {member}";

    public static string DeclareOf(NodeId member) => $"{Declare}: {member}";

    public static string Silence(MemberContact contact) =>
        contact.IsSilent ? Invariant($"silent for {Math.Floor(contact.Silence.TotalSeconds):0} s") : Answers;

    public static string Prompt(IReadOnlyList<MemberContact> members)
    {
        var open = members.Where(contact => contact is { IsSilent: true, IsDeclaredDead: false }).ToList();
        var names = string.Join(" and ", open.Select(contact => contact.Member));
        return open.Count switch
        {
            0 => members.Any(contact => contact.IsSilent) ? NothingOpen : AllAnswer,
            1 => $"{names} is silent. Is it dead?",
            _ => $"{names} are silent.",
        };
    }

    public static string Note(MemberContact contact) => contact switch
    {
        { IsDeclaredDead: true } => Declared,
        { IsSilent: true, Asked: { Answer: FriendAnswer.Pending } asked } => $"You asked {asked.Friend}…",
        { IsSilent: true, Asked: { Answer: FriendAnswer.Reached } asked } => $"It answered {asked.Friend}.",
        { IsSilent: true, Asked: { } asked } => $"It did not answer {asked.Friend} either.",
        { WasRetracted: true } => Retracted,
        _ => "",
    };

    public static string DelayOf(GameScore score) => score switch
    {
        { MeanDelay: { } delay, MissedKills: 0 } => Seconds(delay),
        { MeanDelay: { } delay } => Invariant($"{Seconds(delay)}, {score.MissedKills} missed"),
        _ => Invariant($"{score.MissedKills} missed"),
    };

    public static string Fault(GameFault fault) => fault.Kind switch
    {
        GameFaultKind.Kill => $"{fault.Member} was killed.",
        GameFaultKind.Pause => $"{fault.Member} was paused for {Seconds(fault.Length)}.",
        _ => $"Your link to {fault.Member} was cut for {Seconds(fault.Length)}.",
    };

    /// <summary>Returns the name of a rival with its own word for the verdict that counts as a death.</summary>
    public static string NameOf(ComparedDetector rival) => $"{rival.Name}: \"{rival.Words.Dead.Label}\"";

    public static string Judgment(GameScore score, GameFault fault)
    {
        if (fault.Kind == GameFaultKind.Kill)
        {
            return score.DelayOf(fault) is { } delay
                ? $"You declared it dead after {Seconds(delay)}." : "You missed it.";
        }

        return score.Verdicts.Count(verdict => verdict.Member == fault.Member) switch
        {
            0 => "You did not declare it dead.",
            1 => "You declared it dead: a false death.",
            var count => $"You declared it dead: {Quantity.Of(count, "false death")}.",
        };
    }

    private static string Seconds(TimeSpan span) => Invariant($"{span.TotalSeconds:0.0}\u00a0s");
}

/// <summary>The test ids of the game.</summary>
internal static class GameTestIds
{
    public const string Start = "game-start";
    public const string Board = "game-board";
    public const string Prompt = "game-prompt";
    public const string Pause = "game-pause";
    public const string MemberPrefix = "game-member-";
    public const string AskPrefix = "game-ask-";
    public const string DeclarePrefix = "game-declare-";
    public const string Result = "game-result";
    public const string ScorePrefix = "game-score-";
    public const string Faults = "game-faults";
    public const string Copy = "game-copy";
    public const string Link = "game-link";
    public const string NewGame = "game-new";
}
