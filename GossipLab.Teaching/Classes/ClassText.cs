using GossipLab.Labs.Clusters;
using static System.FormattableString;

namespace GossipLab.Teaching.Classes;

/// <summary>The texts that a class sends to its screens.</summary>
internal static class ClassText
{
    public const string ShowAnswers = "Show the answers";
    public const string Run = "Play the run";
    public const string EndExercise = "End and show results";
    public const string Reopen = "Open the exercise again";
    public const string OtherAnswers = "other answers";
    public const string Exercise = "Exercise";
    public const string ExerciseText =
        "Everyone has runs with a seed of their own, so your neighbor's answers may differ from yours. Watch your "
        + "run, and answer for it.";

    public const string Waiting = "Waiting for the teacher";
    public const string Lab = "Lab";
    public const string LabText = "Everyone follows this run, and can branch off to try something else.";
    public const string Nodes = "Be a node";
    public const string NodesTitle = "The class is the cluster";
    public const string NodesText =
        "Each phone shows only what its node knows. Every 2 seconds a node tells two others its value, and every "
        + "second it pings one.";

    public const string TimeStands = "The teacher has paused the cluster.";
    public const string InThePast = "The teacher shows an earlier moment. You can act again afterwards.";
    public const string Recording = "What the class has seen";
    public const string OwnBranch = "Your own branch";
    public const string NothingToTake = "There is nothing to take home before the first run has been played.";
    public const string NoAnswerInRun = "this run has no answer";

    public const string WrongCode = "No class has this code. Compare it with the one on the projector.";
    public const string TooManyWrongCodes = "Too many wrong codes came from your network. Try again in a minute.";
    public const string Locked = "The teacher lets nobody else join. Ask them to open the class.";
    public const string NicknameTaken = "Somebody has this nickname already. Choose another one.";
    public const string NotInClass = "You are no longer in this class.";
    public const string BadToken = "The token must be 32 hexadecimal digits.";
    public const string NotNow = "That is not possible at this point of the class.";
    public const string NotAllowed = "The teacher has not allowed that.";
    public const string TooFast = "One action at a time, please.";
    public const string TooLate = "Your answer arrived after this question was closed.";
    public const string OnlyTeachers = "Only a teacher can start a class. Sign in first.";
    public const string LessonGone = "The lesson of this class is no longer on the server. Choose another activity.";
    public const string RunTooLarge = "This run is too large for a class.";

    public static string Student(int number) => Invariant($"Student {number}");

    public static string Place(string title, int step, int steps) => Invariant($"{title} · step {step} of {steps}");

    public static string BranchOf(string name) => $"Branch of {name}";

    public static string Below(string number) => $"under {number}";

    public static string AtLeast(string number) => $"{number} or more";

    public static string Between(string low, string high) => $"{low} to under {high}";

    public static string NumberRange(double min, double max) =>
        Invariant($"The answer must be a number from {min:N0} to {max:N0}.");

    public static string NodeRange(int nodes) => Invariant($"The node must be n0 to n{nodes - 1}.");

    public static string BadNickname(int max) =>
        Invariant($"A nickname has at most {max} visible characters, and is not \"Student\" with a number.");

    public static string BadRequest(int maxBytes) =>
        Invariant($"The request must be JSON with code, token, and nickname or request; at most {maxBytes} bytes.");

    public static string Full(int max) => $"This class is full: it has {Quantity.Of(max, "student")}.";

    public static string TooManyRuns(int max) =>
        $"At most {Quantity.Of(max, "student")} can have a run of their own at one time. Try again in a minute.";

    public static string TooManyClasses(int max) =>
        $"This server has reached its limit of {Quantity.Of(max, "class", "classes")} (--classes-max-count).";

    public static string NotStored(string reason) =>
        $"The class cannot be stored, so a restart of the server would lose it. Set --key-folder. {reason}";
}
