namespace GossipLab.Analysis.Configuration;

/// <summary>What a text proves about the settings in effect. Without a proof, no verdict is "holds".</summary>
/// <param name="IsGiven">Whether the text proves that its program runs with the settings that were read.</param>
/// <param name="Text">Sentences for an answer: what the proof covers, or why it is missing and what to check.</param>
public sealed record SettingsProof(bool IsGiven, string Text)
{
    /// <summary>The sentence that begins an answer without a proof.</summary>
    public const string Headline = "The text does not prove that the members get these settings.";

    /// <summary>The words before the advice in an answer without a proof.</summary>
    public const string Condition = "If these settings are in effect:";

    /// <summary>The sentences that end an answer with a proof: what it covers, and what it does not.</summary>
    public string Scope => $"{Text} Other keys, other flags and the syntax of the whole text were not validated.";

    /// <summary>Whether a member is seen to start without the settings. Writing would change only others.</summary>
    internal bool LacksMember { get; init; }

    /// <summary>The proof for a file of the program itself.</summary>
    internal static SettingsProof OwnFile { get; } = new(IsGiven: true,
        "This assumes that you gave the program's own file, and that no flag, variable or other file overrides it.");

    /// <summary>The missing proof for a text that another tool makes a configuration of.</summary>
    internal static SettingsProof Unevaluated { get; } = Missing("It is neither the program's own file nor a plain "
        + "command line, and is not run or rendered", "Check the file or the command line that results");

    /// <summary>Returns a missing proof. Both sentences are given without their period.</summary>
    /// <param name="reason">Why it is missing.</param>
    /// <param name="remedy">What to do.</param>
    internal static SettingsProof Missing(string reason, string remedy) => new(IsGiven: false, $"{reason}. {remedy}.");
}
