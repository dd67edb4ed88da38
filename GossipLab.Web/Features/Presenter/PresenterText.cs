namespace GossipLab.Web.Features.Presenter;

/// <summary>The texts of presentations and embedded runs.</summary>
internal static class PresenterText
{
    public const string Name = "Present";
    public const string Open = "Start presentation";
    public const string Controls = "Presentation controls";
    public const string Back = "Back";
    public const string Start = "Start";
    public const string ToStart = "Go to the start (Home)";
    public const string Chapters = "Chapters";
    public const string Actions = "Actions on nodes";
    public const string RealTitle = "Real nodes";
    public const string Stride = "Step size";
    public const string Clock = "Time since the start of the talk";
    public const string RestartClock = "Restart clock";
    public const string Black = "Black";
    public const string BlackHint = "Turn the screen black (b); any key of the remote restores it";
    public const string IsBlack = "The audience sees a black screen.";
    public const string ShowAgain = "The screen is black. Restore it.";
    public const string Notes = "Notes";
    public const string NotesTitle = "Speaker notes";
    public const string Leave = "Leave";
    public const string About = "Description";
    public const string Now = "Now";
    public const string OnScreen = "On screen";
    public const string Keys =
        "A remote works in both windows: PageDown goes forward, PageUp goes back, Home goes to the start, \".\" plays "
        + "or pauses, b turns the screen black.";
    public const string Gone = "This presentation has ended";
    public const string GoneText =
        "Its lab was closed, or its screen was never opened. Open the screen again; its notes then appear here.";
    public const string Embedded = "Interactive run";
    public const string Reset = "Reset";
    public const string InLab = "Open in GossipLab";

    public static string Kill(string node) => $"Kill {node}";

    public static string Restart(string node) => $"Restart {node}";

    public static string At(string moment) => $"At {moment}";
}

/// <summary>The test ids of presentations and embedded runs.</summary>
internal static class PresenterTestIds
{
    public const string Present = "present";
    public const string Open = "present-open";
    public const string Back = "present-back";
    public const string Start = "present-start";
    public const string ChapterPrefix = "present-chapter-";
    public const string Set = "present-set";
    public const string Kill = "present-kill";
    public const string Play = "present-play";
    public const string Next = "present-next";
    public const string Black = "present-black";
    public const string Blackout = "present-blackout";
    public const string Notes = "present-notes";
    public const string Leave = "present-leave";
    public const string SpeakerNotes = "speaker-notes";
    public const string StridePrefix = "stride-";
    public const string TalkClock = "talk-clock";
    public const string TalkClockRestart = "talk-clock-restart";
}
