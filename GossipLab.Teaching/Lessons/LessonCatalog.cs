using System.Runtime.CompilerServices;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// All lessons: the built-in ones, those from a folder that is given at start, and those that visitors imported.
/// </summary>
public sealed class LessonCatalog
{
    private const string Library = "GossipLab.Teaching.Lessons.Library.";

    private readonly Lazy<Contents> _contents;

    /// <summary>
    /// Creates the catalog. The lessons are read at their first use, because that takes as long as the rest of the
    /// start of the dashboard.
    /// </summary>
    /// <param name="own">Additional lessons, which the host has read.</param>
    public LessonCatalog(params IEnumerable<LessonFile> own)
    {
        LessonFile[] files = [.. own];
        _contents = new Lazy<Contents>(() => ReadAll(files));
    }

    /// <summary>The valid lessons with questions, built in or from the folder, in order.</summary>
    public IReadOnlyList<Lesson> All => _contents.Value.Lessons;

    /// <summary>The valid stories: the built-in ones, then those from the folder.</summary>
    public IReadOnlyList<Lesson> Stories => _contents.Value.Stories;

    /// <summary>The errors of the files that could not be used.</summary>
    public IReadOnlyList<(string File, LessonError Error)> Errors => _contents.Value.Errors;

    // Keyed by object identity: steps may share a scenario, and lessons may be garbage-collected.
    private readonly ConditionalWeakTable<
        LessonStep, ConditionalWeakTable<Scenario, RunSeries<LessonAnswer, LessonBand>>> _runs = [];

    /// <summary>The lessons that visitors imported.</summary>
    public ImportedLessons Imported { get; } = new(TimeProvider.System);

    /// <summary>Returns the lesson or story with a slug; null if there is none.</summary>
    public Lesson? Find(string slug) =>
        All.Concat(Stories).FirstOrDefault(lesson => lesson.Slug == slug) ?? Imported.Find(slug);

    /// <summary>Returns the next lesson, or the next story; null after the last and after an imported one.</summary>
    public Lesson? After(Lesson lesson) =>
        (lesson.Story is null ? All : Stories).SkipWhile(other => other.Slug != lesson.Slug).Skip(1).FirstOrDefault();

    /// <summary>
    /// Returns the runs of a step with other seeds. All learners share them, because a class asks the same question at
    /// the same time.
    /// </summary>
    /// <param name="step">The step.</param>
    /// <param name="scenario">The scenario of the step, or of a variation.</param>
    public RunSeries<LessonAnswer, LessonBand> RunsOf(LessonStep step, Scenario scenario) =>
        _runs.GetOrCreateValue(step).GetValue(scenario, _ =>
            ReferenceEquals(step, StoredBand.FindStep(this)) && ReferenceEquals(scenario, step.Scenario)
                ? StoredBand.Read() : LessonBand.RunsOf(step, scenario));

    /// <summary>Parses a lesson without playing it.</summary>
    /// <returns>The errors in the file; empty if there are none.</returns>
    public static IReadOnlyList<LessonError> Read(string text, out Lesson? lesson) =>
        LessonReader.Read(text, out lesson);

    /// <summary>Parses a lesson and plays it once.</summary>
    /// <returns>The errors of the lesson; empty if it can be used.</returns>
    public static IReadOnlyList<LessonError> Check(string text, out Lesson? lesson, TimeProvider? time = null)
    {
        var errors = LessonReader.Read(text, out var read);
        if (read is not null)
        {
            errors = LessonTestRun.Play(read, time ?? TimeProvider.System);
        }

        lesson = errors.Count == 0 ? read : null;
        return errors;
    }

    private static Contents ReadAll(LessonFile[] own)
    {
        var lessons = new List<Lesson>();
        var errors = new List<(string, LessonError)>();
        var assembly = typeof(LessonCatalog).Assembly;
        foreach (var name in assembly.GetManifestResourceNames().Where(name => name.StartsWith(Library)).Order())
        {
            // The name comes from the assembly itself.
            using var file = new StreamReader(assembly.GetManifestResourceStream(name)!);
            Add(lessons, errors, new LessonFile(name, file.ReadToEnd()), isOwn: false);
        }

        // Errors are shown on the lessons page. They do not prevent the use of the other lessons.
        foreach (var file in own)
        {
            if ((file.ReadError ?? ParserGuard.FindError(() => Add(lessons, errors, file, isOwn: true))) is { } error)
            {
                errors.Add((file.Name, new LessonError(1, error)));
            }
        }

        return new Contents(
            [.. lessons.Where(lesson => lesson.Story is null).OrderBy(lesson => lesson.Number)],
            [.. lessons.Where(lesson => lesson.Story is not null)], errors);
    }

    // Built-in lessons are played by the tests. Playing them here would add a second to every start.
    private static void Add(List<Lesson> lessons, List<(string, LessonError)> errors, LessonFile file, bool isOwn)
    {
        var found = isOwn ? Check(file.Text, out var lesson) : LessonReader.Read(file.Text, out lesson);
        errors.AddRange(found.Select(error => (file.Name, error)));
        if (lesson is not null && lessons.Exists(other => other.Slug == lesson.Slug))
        {
            errors.Add((file.Name, new LessonError(1, $"a lesson \"{lesson.Slug}\" already exists")));
        }
        else if (lesson is not null)
        {
            lessons.Add(lesson);
        }
    }

    private sealed record Contents(
        IReadOnlyList<Lesson> Lessons, IReadOnlyList<Lesson> Stories, IReadOnlyList<(string, LessonError)> Errors);
}

/// <summary>A lesson file as the host has read it.</summary>
/// <param name="Name">The name under which its errors are shown.</param>
/// <param name="Text">The content.</param>
/// <param name="ReadError">The reason why it could not be read; null if it could.</param>
public sealed record LessonFile(string Name, string Text, string? ReadError = null);

/// <summary>An error in a lesson file.</summary>
/// <param name="Line">The line, counted from 1.</param>
/// <param name="Reason">The description of the error and of the correct form, for users.</param>
public sealed record LessonError(int Line, string Reason)
{
    /// <summary>Returns the line and the reason.</summary>
    public override string ToString() => FormattableString.Invariant($"line {Line}: {Reason}");
}
