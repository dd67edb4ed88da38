using GossipLab.Labs.Clusters;
using static System.FormattableString;

namespace GossipLab.Teaching.Classes;

/// <summary>The texts that a class sends to its screens.</summary>
internal static class ClassText
{
    public const string ShowAnswers = "Show the answers";
    public const string EndExercise = "End and show results";
    public const string Reopen = "Open the exercise again";
    public const string OtherAnswers = "other answers";
    public const string Exercise = "Exercise";
    public const string ExerciseText =
        "Everyone has runs with a seed of their own, so your neighbor's answers may differ from yours. Watch your "
        + "run, and answer for it.";

    public const string FindAnswer = "Read the picture and the clock. Estimate what you cannot count.";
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
    public const string NoAnswerInRun = "this run has no answer";

    public const string LessonGone = "The lesson of this class is no longer on the server. Choose another activity.";

    public static string Student(int number) => Invariant($"Student {number}");

    public static string Place(string title, int step, int steps) => Invariant($"{title} · step {step} of {steps}");

    public static string BranchOf(string name) => $"Branch of {name}";

    public static string Below(string number) => $"under {number}";

    public static string AtLeast(string number) => $"{number} or more";

    public static string Between(string low, string high) => $"{low} to under {high}";

    public static string NumberRange(double min, double max) =>
        Invariant($"The answer must be a number from {min:N0} to {max:N0}.");

    public static string NodeRange(int nodes) => Invariant($"The node must be n0 to n{nodes - 1}.");

    public static string TooManyRuns(int max) =>
        $"At most {Quantity.Of(max, "student")} can have a run of their own at one time. Try again in a minute.";

    public static string NotStored(string reason) =>
        $"The class cannot be stored, so a restart of the server would lose it. Set --key-folder. {reason}";
}
