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

    public const string NotStored =
        "The server cannot store this class: its disk is full, or it may not write there. The class goes on, but a "
        + "restart would undo what happens now, also joins, removals and a new code. Free some space, or save the "
        + "results before you stop the server. Its log has the details.";

    public const string WrongCodesOfAddress =
        "A student with the right code was refused, because many wrong codes came from the same network address.";

    public const string Connections =
        "The network address of a student has reached its limit of connections, so some phones may be offline. The "
        + "server's setting is --max-connections-per-address.";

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

    public static string SeatsOfAddress(int max) =>
        $"A student was refused, because {Quantity.Of(max, "student has", "students have")} joined from the same "
        + "network address. That is usual behind the router of a school. If the list has more students than the room, "
        + "one phone may have taken many seats.";

    public static string RunsOfAddress(int max) =>
        $"A student was refused a run, because {Quantity.Of(max, "student")} with the same network address have one.";

    public static string Full(int max) =>
        $"A student was refused, because the class has its limit of {Quantity.Of(max, "student")}. Remove those "
        + "who do not belong to it in the list of students, and choose a new code.";

    public static string RunsFull(int max) =>
        $"A student was refused a run, because the class has its limit of {Quantity.Of(max, "run")}.";

    public static string Damaged(SavedClass saved, int lostLines) =>
        "The file of this class was cut or damaged. "
        + (lostLines == 0 ? "" : $"{Quantity.Of(lostLines, "line")} could not be read. ")
        + $"The server recovered {Quantity.Of(saved.Students.Count, "student")} and "
        + $"{Quantity.Of(saved.Students.Sum(student => student.Answers.Count), "answer")}. Later answers may be "
        + "missing, and so may your last actions, such as a removal or a new code.";
}
