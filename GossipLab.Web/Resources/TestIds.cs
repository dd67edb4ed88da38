namespace GossipLab.Web.Resources;

/// <summary>Test ids of elements. Tests find elements by these ids and by roles, never by CSS classes.</summary>
internal static partial class TestIds
{
    public const string AppBar = "app-bar";
    public const string MenuButton = "menu";
    public const string MenuDrawer = "menu-drawer";
    public const string ThemeToggle = "theme-toggle";
    public const string SkipLink = "skip-link";
    public const string ReconnectBar = "reconnect-bar";

    // Glossary and models
    public const string Glossary = "glossary";
    public const string Models = "models";
    public const string ModelRow = "model-row";
    public const string LearnModel = "learn-model";
    public const string LearnGlossary = "learn-glossary";

    // Sign-in and watching
    public const string SignIn = "sign-in";
    public const string SignOut = "sign-out";
    public const string SignInProblem = "sign-in-problem";
    public const string SignInLink = "sign-in-link";
    public const string Password = "password";
    public const string NoReal = "no-real";
    public const string Watch = "watch";
    public const string WatchLink = "watch-link";
    public const string WatchNote = "watch-note";
}
