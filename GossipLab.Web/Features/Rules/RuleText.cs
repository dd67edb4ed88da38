namespace GossipLab.Web.Features.Rules;

/// <summary>The texts of the rules panel.</summary>
internal static class RuleText
{
    public const string Title = "Rules";
    public const string Stop = "Pause when a rule breaks";
    public const string Until = "Run until";
    public const string UntilExample = "share >= 0.5";
    public const string Run = "Run";
    public const string Expectations = "Expectations";
    public const string ExpectationsNote =
        "They can break by design, by chance or because of a fault. Each break shows how gossip behaves.";
    public const string OwnRules = "Your rules";
    public const string OwnNote = "Conditions on the run, checked after every step.";
    public const string Own = "New rule";
    public const string OwnExample = "false_deaths == 0";
    public const string Add = "Add";
    public const string Remove = "Remove rule";
    public const string Invariants = "Invariants";
    public const string InvariantsNote =
        "Guarantees of the protocol and the simulator. A broken invariant is a bug.";
    public const string Holds = "Holds.";
    public const string Why = "Why?";
    public const string Terms = "Available terms";

    public static string BrokenAt(string moment) => $"Broken at {moment}.";

    public static string HoldsUntil(string moment) => $"Holds now; breaks at {moment}.";

    public static string NotEvaluated(string why) => $"Not evaluated: {why}.";

    public static string GoTo(string moment) => $"Go to {moment}";

    public static string RemoveOf(string rule) => $"Remove rule {rule}";

    public static string Error(int column, string reason) =>
        FormattableString.Invariant($"Column {column}: {reason}{(reason.EndsWith('?') ? "" : ".")}");
}

/// <summary>The test ids of the rules panel.</summary>
internal static class RuleTestIds
{
    public const string Rules = "rules";
    public const string RulePrefix = "rule-";
    public const string Stop = "rule-stop";
    public const string Until = "rule-until";
    public const string UntilRun = "rule-until-run";
    public const string Own = "rule-own";
    public const string Add = "rule-add";
    public const string ExpressionError = "expression-fault";
}
