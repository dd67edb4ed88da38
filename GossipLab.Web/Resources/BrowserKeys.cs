namespace GossipLab.Web.Resources;

/// <summary>Names of the cookies and local storage entries in a visitor's browser.</summary>
internal static class BrowserKeys
{
    /// <summary>Cookie: the theme, "light" or "dark". Written by theme.mjs.</summary>
    public const string Theme = "gossiplab-theme";

    /// <summary>Cookie: "reduced" if the system asks for reduced motion. Written by shell.mjs.</summary>
    public const string Motion = "gossiplab-motion";

    /// <summary>Cookie: the open panels of the lab. Written by cookies.mjs.</summary>
    public const string Panels = "gossiplab-panels";

    /// <summary>Cookie: the signed identity of the visitor. Read only by the server.</summary>
    public const string Visitor = "gossiplab-visitor";

    /// <summary>Cookie: the sign-in of a teacher. Read only by the server.</summary>
    public const string SignIn = "gossiplab-teacher";

    /// <summary>Local storage: the answered steps of each lesson. Written by progress.mjs.</summary>
    public const string Lessons = "gossiplab-lessons";

    /// <summary>Local storage: the lesson files that the visitor opened. Written by lesson-files.mjs.</summary>
    public const string OwnLessons = "gossiplab-own-lessons";

    /// <summary>Local storage: the last drawing of the topology editor. Written by drawing-store.mjs.</summary>
    public const string Drawing = "gossiplab-drawing";

    /// <summary>Local storage: the beginning of the entries of the last 20 labs. Written by saved-labs.mjs.</summary>
    public const string Labs = "gossiplab-lab";

    /// <summary>Local storage: the beginning of the entries of challenges. Written by code-store.mjs.</summary>
    public const string Code = "gossiplab-code";

    /// <summary>Session storage: the fields of the form for a settings search. Written by saved-form.mjs.</summary>
    public const string TuneForm = "gossiplab-tune";

    /// <summary>Local storage: whether the curve shows its band, "on" or "off". Written by choices.mjs.</summary>
    public const string Band = "gossiplab-band";
}
