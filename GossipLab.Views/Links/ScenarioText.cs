namespace GossipLab.Views.Links;

/// <summary>The texts of the scenario menu, files and links.</summary>
internal static class ScenarioText
{
    public const string Choose = "Select a scenario";
    public const string RedisCrash = "n3 crashes, and counts as failed once a majority of the primaries has missed it.";
    public const string AkkaCrash = "n3 crashes, and the first node that misses its responses decides for all.";
    public const string CassandraCrash = "n3 crashes, and each node decides for itself when to mark it as DOWN.";
    public const string Seed = "Seed";
    public const string SeedHint = "The seed of all random draws: the same seed gives the same run, bit for bit";
    public const string SeedRange = "Seed must be a whole number from 0 to 18446744073709551615";
    public const string NewSeed = "New seed";
    public const string ActionsRemoved = "The run has restarted without your actions.";
    public const string Undo = "Undo";
    public const string Share = "Share";
    public const string ShareHint = "Create a link to this run at this moment (s)";
    public const string ShareTitle = "Link to this run";
    public const string ShareText = "The link opens the same run at the same moment.";
    public const string TooLong = "This run has too many actions for a link. Save it as a file and send the file.";
    public const string Copy = "Copy";
    public const string Copied = "The link was copied.";
    public const string NotCopied = "The browser did not allow copying. Select the link and copy it yourself.";
    public const string More = "More";
    public const string Export = "Save as file";
    public const string Import = "Open file…";
    public const string ChooseFile = "Choose a file, or drop it here";
    public const string OpenTitle = "Open scenario file";
    public const string OpenText =
        "Choose a file saved by GossipLab, for example run.gossiplab.json. Opening it restarts this lab.";
    public const string ImportText = "The file cannot be opened. Nothing was changed. Errors:";
    public const string FileTooLong = "the file is longer than 1 MB";
    public const string LinkTitle = "Parts of the link are invalid";
    public const string LinkText = "Defaults are used in place of the invalid parts.";
    public const string RunGone =
        "Neither the server nor this browser has that run. Its scenario starts from the beginning.";
    public const string NotKept =
        "This browser cannot keep a copy of this run, so a restart of the server would lose it. Save it as a file.";

    public const string WatchLink = "Live, view only";
    public const string LocalOnly = "These links work only on this computer. For other devices, start the server with "
        + "--urls http://0.0.0.0:5080 --public true, and open it by its address in the network.";
    public const string WatchHint = "Anyone with this link can watch this lab live but cannot control it.";

    public const string DesignTitle = "Draw a cluster";
    public const string DesignMenuText = "Choose zones, nodes and links yourself.";
    public const string DesignOpen = "Edit topology";

    public static string InProgram(string title, string program) => $"{title} in {program}";

    public static string InvalidValue(string key, string text, string allowed, string used) =>
        $"{key} is \"{text}\" but must be {allowed}. Used: {used}.";

    public static string NotAMoment(string key, string text, string most) =>
        $"{key} is \"{text}\" but must be a time from 0 to {most} ms. Used: 0.";

    public static string NoScenario(string name, string used) => $"There is no scenario \"{name}\". Used: {used}.";

    public static string NotANode(string key, string text) =>
        $"{key} is \"{text}\" but must name a node, for example n7.";

    public static string Unreadable(string why) => $"z could not be read: {why}. Used: an empty cluster.";

    public static string InvalidCombination(string error) =>
        $"The values cannot be combined: {error}. Used: the scenario without them.";
}

/// <summary>The test ids of the scenario menu, files and links.</summary>
internal static class ScenarioTestIds
{
    public const string DesignOpenPage = "design-open-page";
    public const string EditTopology = "edit-topology";
    public const string Seed = "seed";
    public const string NewSeed = "seed-dice";
    public const string Menu = "scenario-menu";
    public const string ScenarioPrefix = "scenario-";
    public const string Share = "share";
    public const string ShareLink = "share-link";
    public const string ShareCopy = "share-copy";
    public const string Export = "export";
    public const string Import = "import";
    public const string ImportErrors = "import-faults";
    public const string LinkErrors = "link-faults";
    public const string NotKept = "not-kept";
    public const string WatchLink = "watch-link";
}
