namespace GossipLab.Web.Resources;

internal static partial class TestIds
{
    public const string Sweep = "sweep";
    public const string SweepForm = "sweep-form";
    public const string SweepSubmit = "sweep-submit";
    public const string SweepError = "sweep-fault";
    public const string SweepResume = "sweep-resume";
    public const string SweepProgress = "sweep-progress";
    public const string SweepChart = "sweep-chart";
    public const string SweepModel = "sweep-model";
    public const string SweepHints = "sweep-hints";
    public const string SweepTable = "sweep-table";
    public const string SweepExamples = "sweep-examples";
    public const string SweepPng = "sweep-png";
    public const string SweepFile = "sweep-file";

    // Searches for settings
    public const string Tune = "tune";
    public const string TunePreset = "tune-preset";
    public const string TuneText = "tune-text";
    public const string TuneFile = "tune-file";
    public const string TuneNotes = "tune-notes";
    public const string TuneSubmit = "tune-submit";
    public const string TuneError = "tune-fault";
    public const string TuneProgress = "tune-progress";
    public const string TuneResume = "tune-resume";
    public const string TuneAnswer = "tune-answer";
    public const string TuneBasis = "tune-basis";
    public const string TuneChanges = "tune-changes";
    public const string TuneComparison = "tune-comparison";
    public const string TuneSnippet = "tune-snippet";
    public const string TuneRegion = "tune-region";
    public const string TuneChart = "tune-chart";
    public const string TuneTable = "tune-table";

    // Sweeps and searches in the queue
    public const string JobCancel = "job-cancel";
    public const string JobKeep = "job-keep";
    public const string Machines = "machines";
    public const string JobPosition = "job-position";
    public const string JobList = "job-list";
}
