using GossipLab.Labs.Clusters;
using static System.FormattableString;

namespace GossipLab.Web.Features.Classes;

/// <summary>The texts of the teacher's screen.</summary>
internal static class TeacherText
{
    public const string Name = "Class";
    public const string Start = "Start a class";
    public const string Teach = "Teach a class";
    public const string TeachText = "and let your students predict and be the nodes, on their phones.";
    public const string Continue = "Show this in your class";
    public const string None = "You have no class";
    public const string NoneText =
        "In a class, students follow your run on their phones, predict what happens, and can be the nodes. Start it "
        + "here, or with the button at the top of any story, lesson or lab.";

    public const string Unreadable =
        "The file of a class on this server is so damaged that the class could not be restored. If you miss yours, "
        + "start a new one. The log of the server names the file.";

    public const string NotAllowed = "On this server, only teachers who have signed in can start a class.";
    public const string Activity = "Activity";
    public const string Exercises = "Exercises with a seed per student";
    public const string Lessons = "Predict together";
    public const string YourLab = "Your lab";
    public const string Screen = "On the projector";
    public const string Run = "Run";
    public const string AskAgain = "Ask again";
    public const string NewCluster = "New cluster";
    public const string NewClusterText = "The present run is deleted, and every student gets a new node.";
    public const string Allowed = "Students may";
    public const string MaySet = "set a value";
    public const string MayCrash = "crash";
    public const string MayPause = "pause";
    public const string MayRestart = "restart";
    public const string SelectNode = "Select a node on the stage to ask why it knows what it knows.";
    public const string BackToOwn = "Back to your run";
    public const string InLab = "Open in the lab, in a new tab";
    public const string SaveScenario = "Save the scenario";
    public const string Question = "Question";
    public const string Answered = "Answered";
    public const string Right = "Right or close";
    public const string Distribution = "Answers of the class";
    public const string OfRun = "this run";
    public const string Correct = "correct";

    public const string AskClass = "Ask the class about this moment";
    public const string ContinueInLab = "Continue in the lab";
    public const string NotAnswered = "No answer";
    public const string ChooseQuestion = "Choose a question. The class predicts it, and then watches this run go on.";
    public const string FindingQuestions = "Simulating how the run goes on…";
    public const string NothingUndecided = "Nothing is undecided at this moment. Set a value, or kill or pause a node, "
        + "and ask before the others have agreed. You can also go back in time.";
    public const string NoAnswerInTime = "This run is too large to be played again for a class, or it decides nothing "
        + "within 5 minutes. Try fewer nodes or an earlier moment.";
    public const string YourQuestions = "Your questions";

    public const string JoinTitle = "Join the class";
    public const string Open = "Open";
    public const string Enter = "and enter the code";
    public const string QrCode = "QR code with the address of the class";
    public const string OnlyHere =
        "Phones cannot reach the class yet: the address of this page works only on this computer.";

    public const string OpenNetwork = "Open the class to the local network";
    public const string OpenNetworkText =
        "Devices in your network then reach the page for students, and nothing else: no labs, no real nodes, no "
        + "watched clusters.";

    public const string SameNetwork =
        "Phones must be in the same network as this computer. If the page does not load, allow the port in your "
        + "firewall. Some guest networks keep devices apart; a phone's hotspot does not.";

    public const string WholeDashboard =
        "Everyone who can open this address has the whole dashboard, and can start processes on the server. Before you "
        + "show it to a class, start GossipLab with --teacher-password-file.";

    public const string NoNetwork = "This computer is in no network. Connect it to the students' Wi-Fi.";
    public const string OtherAddress = "Other addresses of this computer:";
    public const string TryHere = "Try it as a student on this computer";

    public const string StudentsTitle = "Students";
    public const string NoStudents = "Nobody has joined yet.";
    public const string HideNicknames = "Hide nicknames";
    public const string Lock = "Let nobody else join";
    public const string SharesAddress = "Many students share one network address";
    public const string LetIn = "Let them in";
    public const string Dismiss = "Dismiss";
    public const string NewCode = "New code";
    public const string NewCodeText = "Students who have joined stay. Nobody else can join with the present code.";
    public const string Results = "Save results as CSV";
    public const string Close = "Close the class";
    public const string CloseText =
        "All nicknames, answers and branches are deleted at once. Save the results first, and let the students take "
        + "the runs home.";

    public const string Remove = "Remove";
    public const string RemoveText = "Their answers are deleted. To keep them out, choose a new code, or let nobody "
        + "else join.";
    public const string Cancel = "Cancel";
    public const string Project = "Project branch";
    public const string Away = "in a branch";
    public const string Offline = "offline";

    public const string Sheets = "Print sheets and answer key";
    public const string SheetCount = "Number of sheets";
    public const string BackToClass = "Back to the class";
    public const string Key = "Answer key";
    public const string Seed = "Seed";
    public const string StartPicture = "The cluster at the start of the question";
    public const string RunCode = "QR code with the address of this run";
    public const string SheetsOnLaptop = "The links and QR codes on these sheets work only on this computer, or for "
        + "students who run GossipLab themselves. For phones, print the sheets from a server that they can reach.";
    public const string NoExercise = "Choose an exercise in your class first.";

    public static string Code(string code) => $"{code[..3]} {code[3..]}";

    public static string Join(string code) => $"Join: {Code(code)}";

    public static string Students(int count) => Quantity.Of(count, "student");

    public static string SaveQuestions(int count) => $"Save {Quantity.Of(count, "question")} as a lesson file";

    public static string Votes(int count) => Invariant($"{count}×");

    public static string Joined(int count) => $"{Quantity.Of(count, "student has", "students have")} joined";

    public static string OfAll(int count) => Invariant($"of {count} have answered");

    public static string Finished(int count) => Invariant($"of {count} have finished");

    public static string Round(int round) => Invariant($"Vote {round}");

    public static string Total(int round, int count) => $"{Round(round)}: {Quantity.Of(count, "answer")}";

    public static string Curves(int count) => $"{Quantity.Of(count, "curve")} of students";

    public static string Numbered(int number, string title) => Invariant($"{number}. {title}");

    public static string ExerciseOf(int number, string title) => Invariant($"Exercise {number}: {title}");

    public static string RemoveOne(string name) => $"Remove {name}";

    public static string RemoveWithLater(int count) => Invariant($"Remove with the {count} who joined later");

    public static string ProjectOne(string name) => $"Project branch of {name}";

    public static string Owner(string name, string node) => name == node ? node : $"{name} is {node}.";

    public static string WhyValue(string name) => $"Why does {name} have its value?";

    public static string WhyBelief(string name, string other) => $"Why does {name} not believe {other} alive?";

    public static string Deleted(TimeSpan left) => "Everything about the students is deleted when you close the class, "
        + $"at the latest in {(left.TotalHours >= 1.5 ? Quantity.Of((long)Math.Round(left.TotalHours), "hour")
            : Quantity.Of((long)Math.Ceiling(left.TotalMinutes), "minute"))}.";

    public static string PortError(int port, string reason) =>
        Invariant($"Port {port} cannot be opened. Start GossipLab with another --classes-port. {reason}");

    public static string Prepared(int done, int count) => Invariant($"Simulating the runs: {done} of {count} sheets…");

    public static string BeginsSo(string? run) =>
        run is null ? "Your run begins like this. Watch it:" : $"The run \"{run}\" begins like this. Watch all runs:";

    public static string SeedOf(ulong seed) => Invariant($"Seed {seed}");

    public static string Within(string answer, string tolerance) => $"{answer} (± {tolerance})";
}

/// <summary>The test ids of the teacher's screen.</summary>
internal static class ClassTestIds
{
    public const string Start = "class-start";
    public const string Screen = "class";
    public const string Activity = "class-activity";
    public const string Step = "class-step";
    public const string ShowRun = "class-show-run";
    public const string ShowJoin = "class-show-join";
    public const string ShowStudents = "class-show-students";
    public const string Code = "class-code";
    public const string Address = "class-address";
    public const string OpenNetwork = "class-open-network";
    public const string Action = "class-action";
    public const string Repeat = "class-repeat";
    public const string Back = "class-back";
    public const string Next = "class-next";
    public const string Answered = "class-answered";
    public const string Chart = "class-chart";
    public const string Student = "class-student";
    public const string Notice = "class-notice";
    public const string Results = "class-results";
    public const string Close = "class-close";
    public const string More = "class-more";
    public const string Why = "class-why";
    public const string AskClass = "class-ask";
    public const string ContinueInLab = "class-continue";
    public const string MomentQuestion = "class-moment-question";
    public const string SaveQuestions = "class-save-questions";
    public const string Sheet = "class-sheet";
    public const string Key = "class-key";
}
