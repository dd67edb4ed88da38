namespace GossipLab.Cli;

/// <summary>Exit codes of the command line.</summary>
public static class ExitCode
{
    /// <summary>The command was successful.</summary>
    public const int Done = 0;

    /// <summary>A lesson has an error.</summary>
    public const int InvalidLesson = 1;

    /// <summary>The command line or a file is invalid, and nothing was run; or a file cannot be written.</summary>
    public const int InvalidInput = 2;

    /// <summary>
    /// The cluster is not whole: at the end of a run a running member is missing in the member list of another, or the
    /// verdict on a watched cluster is not "healthy". Also a challenge that is not passed.
    /// </summary>
    public const int NotWhole = 3;

    /// <summary>The settings that were checked or recommended break a limit.</summary>
    public const int BreaksLimit = 3;

    /// <summary>The runs do not show whether the settings are within the limits.</summary>
    public const int Undecided = 4;

    /// <summary>The command was interrupted. Finished runs of a sweep are kept.</summary>
    public const int Interrupted = 130;
}
