using GossipLab.Views.Texts;

namespace GossipLab.Web.Shell;

/// <summary>The texts of the frame around every page.</summary>
internal static class ShellText
{
    public const string SignIn = "Sign in";
    public const string Teacher = "Teacher";

    public const string SkipToContent = "Skip to content";
    public const string OpenMenu = "Open menu";
    public const string MainNavigation = "Main";
    public const string SwitchTheme = "Switch between light and dark theme";
    public const string Learn = "Learn";
    public const string Lab = "Lab";
    public const string Operate = "Operate";
    public const string Story = "Story";
    public const string Game = "Game";
    public const string Lessons = "Lessons";
    public const string Glossary = "Glossary";
    public const string Models = "Models";
    public const string Simulate = "Simulate";

    public const string CrashTitle = "This part of the page stopped working";
    public const string CrashText =
        "This is an error in GossipLab. It has been logged. Runs on the server are not affected.";
    public const string TryAgain = "Try again";
    public const string Reload = "Reload";
    public const string BackToStart = "Back to start page";

    public const string NotFoundTitle = "Page not found";
    public const string NotFoundText = "The link may be old or mistyped. Your labs are not affected.";
    public const string ErrorTitle = "Server error";
    public const string ErrorText =
        "This is an error in GossipLab. It has been logged. Reloading the page often helps.";

    public const string Reconnecting = "Reconnecting";
    public const string ReconnectingNote = "The page shows its last state and continues when the server is back.";
    public const string ConnectionLost = "The server does not answer.";
}

/// <summary>The test ids of the frame around every page.</summary>
internal static class ShellTestIds
{
    public const string AppBar = "app-bar";
    public const string MenuButton = "menu";
    public const string MenuDrawer = "menu-drawer";
    public const string ThemeToggle = "theme-toggle";
    public const string SkipLink = "skip-link";
    public const string ReconnectBar = "reconnect-bar";
    public const string SignInLink = "sign-in-link";
}
