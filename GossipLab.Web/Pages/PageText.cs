using GossipLab.Views.Texts;
using GossipLab.Web.Pages.Labs;

namespace GossipLab.Web.Pages;

/// <summary>The texts of the pages that belong to no single feature.</summary>
internal static class PageText
{
    public const string LabName = "Lab";
    public const string Panels = "Panels";
    public const string Run = "Settings";
    public const string Stage = "Stage";
    public const string Timeline = "Timeline";
    public const string Details = "Details";
    public const string Charts = "Charts";
    public const string Curve = "Curve";
    public const string Traffic = "Traffic";
    public const string Node = "Node";
    public const string Log = "Log";
    public const string Messages = "In flight";
    public const string Matrix = "Matrix";
    public const string HideDetails = "Hide details panel";
    public const string HideCharts = "Hide charts";
    public const string SaveRecording = "Save as a web page that plays";
    public const string Recording = "Recording the run…";
    public const string Opening = "Opening the lab";
    public const string SharedTitle = "The server is full.";
    public const string SharedText =
        "You are watching a repeating run that several visitors share. It cannot be changed.";
    public const string SharedRetry = "Open my own lab";
    public const string ScriptTitle = "This link contains a script";
    public const string ScriptText =
        "Its nodes run code that the author of the link wrote. The code runs on the server, without access to files or "
        + "the network.";

    public const string RunScript = "Run the script";
    public const string ScriptOnlyInLab = "This link contains a script. Open it in the lab to run it.";
    public const string BusyTitle = "The lab cannot be opened";

    public const string GlossaryName = "Glossary";
    public const string GlossaryIntro = "Terms used in GossipLab. Each page links a term where the term first appears.";
    public const string GlossarySee = "See also";

    public static string LinkedRun(int nodes) =>
        $"A simulated cluster of {Numbers.Of(nodes)} {(nodes == 1 ? "node" : "nodes")}. The link repeats its run.";

    public static string SavePicture(string format) => $"Save the stage as {format.ToUpperInvariant()}";

    public static string HidePanel(string title) => $"Hide {title.ToLowerInvariant()} panel";
}

/// <summary>The texts of sign-in, permissions and view-only links.</summary>
internal static class AccessText
{
    public const string SignOut = "Sign out";
    public const string Lead =
        "Lessons, labs and sweeps need no sign-in. A teacher who signs in can also use real nodes.";

    public const string NoSignIn = "This server has no sign-in.";
    public const string Password = "Teacher password";
    public const string Wrong = "This is not the teacher password.";
    public const string TooMany = "Too many attempts. Try again in a minute.";
    public const string Account = "Sign in with your account";
    public const string Refused =
        "Sign-in failed: the server does not list this account as a teacher's, or the provider refused it.";

    public const string SignedIn = "You are signed in as a teacher.";
    public const string Back = "Back to start page";

    public const string NoReal = "This server has no real nodes";
    public const string RealForTeacher = "Only teachers can use real nodes";
    public const string RealInstead = "Labs simulate the same protocol and are open to everyone.";
    public const string OpenLab = "Open lab";

    public const string WatchOnly = "You are watching. Only the person who started this run can control it.";
    public const string Watching = "Watching a lab";
    public const string WatchGoneTitle = "This lab is closed";
    public const string WatchGone =
        "It continues here as soon as the person who shared it opens it again. You can leave this page open.";
}

/// <summary>The test ids of the pages that belong to no single feature.</summary>
internal static class PageTestIds
{
    public const string Lab = "lab";
    public const string SharedNotice = "shared-notice";
    public const string SharedRetry = "shared-retry";
    public const string LeftPanel = "left-panel";
    public const string RightPanel = "right-panel";
    public const string LowerPanel = "lower-panel";
    public const string ToggleLeft = "toggle-left";
    public const string ToggleRight = "toggle-right";
    public const string ToggleLower = "toggle-lower";
    public const string ToggleTimeline = "toggle-timeline";
    public const string TabPrefix = "tab-";
    public const string SheetPrefix = "sheet-";
    public const string Help = "help";
    public const string PosterPlay = "poster-play";
    public const string LabBusy = "lab-busy";
    public const string ScriptQuestion = "script-question";
    public const string RunScript = "run-script";
    public const string DuoFirst = "duo-first";
    public const string DuoSecond = "duo-second";
    public const string SaveRecording = "save-recording";
    public const string SavePicturePrefix = "save-picture-";
    public const string Embed = "embed";
    public const string EmbedPlay = "embed-play";
    public const string EmbedReset = "embed-reset";
    public const string Real = "real";
    public const string RealRunning = "real-running";
    public const string Glossary = "glossary";
    public const string Models = "models";
    public const string LearnModel = "learn-model";
    public const string LearnGlossary = "learn-glossary";
    public const string SignIn = "sign-in";
    public const string SignOut = "sign-out";
    public const string SignInProblem = "sign-in-problem";
    public const string Password = "password";
    public const string NoReal = "no-real";
    public const string Watch = "watch";
    public const string WatchTime = "watch-time";
    public const string WatchNote = "watch-note";
}
