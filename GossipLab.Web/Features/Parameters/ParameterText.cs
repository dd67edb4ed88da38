namespace GossipLab.Web.Features.Parameters;

/// <summary>The texts of the parameter panel.</summary>
internal static class ParameterText
{
    public const string Title = "Parameters";
    public const string Presets = "Presets";
    public const string Restarts = "Restarts the run with the same seed.";
    public const string Reset = "Undo";
    public const string Changed = "Differs from the current run";
    public const string NotDefault = "Differs from the default";

    public static string ApplyChanges(int count) => count == 1 ? "Apply 1 change" : $"Apply {count} changes";

    public static string CorrectFirst(string label) => $"Correct \"{label}\" first.";

    public static string WholeNumber(string least, string most) =>
        $"Must be a whole number from {least} to {most}.";

    public static string Number(string least, string most, string unit) =>
        unit.Length == 0 ? $"Must be {least} to {most}." : $"Must be {least} to {most} {unit}.";

    public static string TooManyNodes(string most) => $"at most {most} nodes";

    public static string TooManyForMembership(string most) => $"at most {most} nodes with this membership";

    public static string TooManyForData(string most) => $"at most {most} nodes with this data";

    public static string Fitted(int count) => count == 1
        ? "1 action of the scenario does not fit this data, and is changed or removed."
        : $"{count} actions of the scenario do not fit this data, and are changed or removed.";

    public static string TooManyMembers(string most) =>
        $"at most {most} nodes with a failure detector";

    public static string Hint(string text, string range, string usual) => $"{text} {range} Default: {usual}.";
}

/// <summary>The test ids of the parameter panel.</summary>
internal static class ParameterTestIds
{
    public const string Parameters = "parameters";
    public const string ParameterPrefix = "parameter-";
    public const string ErrorPrefix = "parameter-fault-";
    public const string Blocker = "parameter-blocker";
    public const string Fitted = "parameter-fitted";
    public const string Apply = "parameter-apply";
    public const string Reset = "parameter-reset";
    public const string PresetPrefix = "preset-";
}
