using GossipLab.Teaching.Courses;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Links;

/// <summary>Paths of pages and endpoints.</summary>
internal static class PageRoutes
{
    public const string Home = "/";
    public const string Lab = "/lab";
    public const string Learn = "/learn";
    public const string Story = "/story";
    public const string Game = "/game";
    public const string Build = "/build";
    public const string Design = "/design";
    public const string Compare = "/compare";
    public const string Detectors = "/compare?pair=who-notices";
    public const string Sweep = "/sweep";
    public const string Tune = "/tune";
    public const string Diagnose = "/diagnose";
    public const string Messages = "/diagnose/messages";
    public const string Real = "/real";
    public const string Present = "/present";
    public const string Notes = "/present/notes";
    public const string Class = "/class";
    public const string ClassSheets = "/class/sheets";
    public const string Join = "/join";
    public const string Embed = "/embed";
    public const string Glossary = "/glossary";
    public const string Model = "/about/model";
    public const string Protocol = "/about/protocol";
    public const string Error = "/error";
    public const string NotFound = "/not-found";
    public const string Health = "/healthz";
    public const string SignIn = "/sign-in";
    public const string SignInWithAccount = "/sign-in/account";
    public const string ChoicesKey = "chose";

    /// <summary>The query key for the number of a variation of a lesson step, from 1.</summary>
    public const string VariationKey = "try";

    /// <summary>The query key for the seed of a lesson step.</summary>
    public const string SeedKey = "seed";

    /// <summary>The query key with which an embedded step shows nothing that states its answer.</summary>
    public const string ExerciseKey = "exercise";
    public const string WatchedLab = "/watch/{Id}";
    public const string StageHub = "/hub/stage";

    /// <summary>Returns the path of a challenge for a node that the visitor writes.</summary>
    public static string Challenge(string name) => $"{Build}/{name}";

    /// <summary>Returns the path of the game with the faults of a seed.</summary>
    public static string GameOf(ulong seed) => FormattableString.Invariant($"{Game}?seed={seed}");

    /// <summary>Returns the path that shows a lab view-only.</summary>
    public static string Watch(string watchId) => $"/watch/{watchId}";

    /// <summary>Returns the path that opens the cluster of a lab in the topology editor.</summary>
    /// <param name="labId">The id of the lab.</param>
    /// <param name="run">The number of its run. The browser keeps the edits of each run apart.</param>
    public static string DesignOf(string labId, int run) => $"{Design}?lab={labId}&run={run}";

    /// <summary>Returns the path that opens the members of a real cluster in the topology editor.</summary>
    public static string DesignOfReal(string clusterId) => $"{Design}?c={clusterId}";

    /// <summary>Returns the path of a real cluster.</summary>
    public static string RealOf(string clusterId) => $"{Real}?c={clusterId}";

    /// <summary>Returns the path that presents a real cluster to an audience.</summary>
    public static string PresentReal(string clusterId) => $"{Present}?c={clusterId}";

    /// <summary>Returns the path of the printable sheet of a lesson.</summary>
    public static string Sheet(string slug) => $"{Learn}/{slug}/sheet";

    /// <summary>Returns the path of the YAML file of a lesson.</summary>
    public static string LessonFile(string slug) => $"{Learn}/{slug}/file";

    /// <summary>Returns the path of a sweep on this server.</summary>
    public static string SweepOf(string id) => $"{Sweep}?id={id}";

    /// <summary>Returns the path of a file of a sweep.</summary>
    /// <param name="id">The id of the sweep.</param>
    /// <param name="ending">The file type: csv, json, svg or gossipsweep.json.</param>
    public static string SweepFile(string id, string ending) => $"{Sweep}/{id}/{ending}";

    /// <summary>Returns the path of a settings search on this server.</summary>
    public static string TuneOf(string id) => $"{Tune}?id={id}";

    /// <summary>Returns the path of the results of a settings search as CSV.</summary>
    public static string TuneFile(string id) => $"{Tune}/{id}/csv";

    /// <summary>Returns the path that opens a run of a settings search in a lab.</summary>
    /// <param name="id">The id of the search.</param>
    /// <param name="point">The number of the settings and the kind of run.</param>
    /// <param name="run">The index of the run.</param>
    public static string TuneRun(string id, string point, string run) => $"{Tune}/{id}/run/{point}/{run}";

    /// <summary>Returns the path that shows a step of a lesson or story on another page than its own.</summary>
    /// <param name="page"><see cref="Present"/> or <see cref="Embed"/>.</param>
    /// <param name="slug">The slug of the lesson.</param>
    /// <param name="position">The step, with the choices in a story or the variation or seed in a lesson.</param>
    public static string LessonOn(string page, string slug, CoursePosition position)
    {
        var choices = string.IsNullOrEmpty(position.Choices) ? "" : $"&{ChoicesKey}={position.Choices}";
        var run = RunQuery(position, '&');
        return FormattableString.Invariant($"{page}?lesson={slug}&step={position.Step + 1}{choices}{run}");
    }

    /// <summary>Returns the path of the runs for a question of a printed exercise.</summary>
    /// <param name="slug">The slug of the lesson.</param>
    /// <param name="index">The zero-based index of the step.</param>
    /// <param name="seed">The seed of the sheet.</param>
    public static string Exercise(string slug, int index, ulong seed) =>
        $"{LessonOn(Embed, slug, new CoursePosition(index) { Seed = seed })}&{ExerciseKey}=1";

    /// <summary>Returns the query for the variation or seed of a lesson step; empty for its own run.</summary>
    /// <param name="position">The step.</param>
    /// <param name="separator">The character before the query.</param>
    public static string RunQuery(CoursePosition position, char separator) => position switch
    {
        { Variation: { } index } => FormattableString.Invariant($"{separator}{VariationKey}={index + 1}"),
        { Seed: { } seed } => FormattableString.Invariant($"{separator}{SeedKey}={seed}"),
        _ => "",
    };

    /// <summary>Returns the path that opens a built-in scenario in a lab.</summary>
    public static string Scenario(string name) => $"{Lab}?s={name}";

    /// <summary>Returns the path of a term in the glossary.</summary>
    public static string Term(string anchor) => $"{Glossary}#{anchor}";

    /// <summary>Returns the path of a step of a story.</summary>
    /// <param name="slug">The slug of the story.</param>
    /// <param name="index">The zero-based index of the step.</param>
    /// <param name="choices">The nodes and optional steps that the reader chose; empty for the suggested ones.</param>
    public static string StoryStep(string slug, int index, string choices = "") =>
        FormattableString.Invariant($"{Story}/{slug}/{index + 1}{(choices is "" ? "" : $"?{ChoicesKey}={choices}")}");

    /// <summary>Returns the path of a step of a lesson.</summary>
    /// <param name="slug">The slug of the lesson.</param>
    /// <param name="index">The zero-based index of the step.</param>
    public static string Step(string slug, int index) => FormattableString.Invariant($"{Learn}/{slug}/{index + 1}");
}
