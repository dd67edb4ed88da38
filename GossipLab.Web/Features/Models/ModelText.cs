namespace GossipLab.Web.Features.Models;

/// <summary>The texts of the page of models.</summary>
internal static class ModelText
{
    public const string Name = "Models and formulas";
    public const string Intro =
        "All formulas that GossipLab uses. Results of the engine are measured; the prediction of a formula is "
        + "called a model. Each model is compared with engine runs that use fixed seeds.";
    public const string Command = "Create this table on your machine:";
    public const string CommandText = "dotnet run -c Release --project GossipLab.Benchmarks -- models";
    public const string Where = "Used in";
    public const string Source = "Source";
    public const string Assumption = "Assumptions";
    public const string Exact = "Not measured: the engine itself uses this formula.";
    public const string Measuring = "Measuring on this server…";
    public const string Case = "Run";
    public const string Expected = "Model";
    public const string Measured = "Engine";
    public const string Error = "Model error";
    public const string Runs = "Runs";

    public static string TableOf(string name) => $"Measurements: {name}";
}

/// <summary>The test ids of the page of models.</summary>
internal static class ModelTestIds
{
    public const string Row = "model-row";
}
