using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// Lessons that visitors imported. The id of a lesson is derived from the hash of its file, so the same file is always
/// the same lesson. When the limit is reached, the oldest lesson is removed. An invalid file changes nothing.
/// </summary>
/// <param name="time">The clock for the time limit of the test run.</param>
public sealed class ImportedLessons(TimeProvider time)
{
    /// <summary>Maximum number of imported lessons.</summary>
    public const int MaxLessons = 100;

    /// <summary>Maximum number of nodes in an imported lesson.</summary>
    public const int MaxNodes = 1_024;

    /// <summary>Maximum size of a file in bytes.</summary>
    public const int MaxBytes = 4 * YamlTree.MaxCharacters;

    /// <summary>The prefix of the slugs of imported lessons.</summary>
    public const string Prefix = "own-";

    private readonly ConcurrentDictionary<string, Lesson> _lessons = new(StringComparer.Ordinal);
    private readonly Queue<string> _order = [];

    // Held while a lesson is added.
    private readonly Lock _adding = new();

    /// <summary>Number of imported lessons.</summary>
    public int Count => _lessons.Count;

    /// <summary>Returns the error for a file that is too large to be read.</summary>
    /// <param name="bytes">The size of the file in bytes.</param>
    public static LessonError TooLarge(long bytes) => new(1,
        FormattableString.Invariant($"a lesson file can have at most {MaxBytes:N0} bytes; this one has {bytes:N0}"));

    /// <summary>Returns the lesson with a slug; null if it is not stored.</summary>
    public Lesson? Find(string slug) => _lessons.GetValueOrDefault(slug);

    /// <summary>Parses a file, plays the lesson once, and stores it.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="lesson">The lesson with its new slug; null if there is an error.</param>
    /// <returns>The errors; empty if the lesson was stored.</returns>
    public IReadOnlyList<LessonError> Import(string text, out Lesson? lesson)
    {
        ArgumentNullException.ThrowIfNull(text);
        var slug = Prefix + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12];
        if (_lessons.TryGetValue(slug, out lesson))
        {
            return [];
        }

        var errors = LessonReader.Read(text, out var read);
        if (read is not null)
        {
            errors = ErrorsOfLimits(read);
        }

        if (errors.Count == 0)
        {
            errors = LessonCatalog.Check(text, out read, time);
        }

        lesson = errors.Count == 0 && read is not null ? Keep(read with { Slug = slug }) : null;
        return errors;
    }

    private static List<LessonError> ErrorsOfLimits(Lesson lesson) =>
    [
        .. lesson.Steps.Where(step => step.Scenarios.Any(scenario => scenario.Nodes > MaxNodes))
            .Select(step => new LessonError(step.Line, FormattableString.Invariant(
                $"nodes: an imported lesson can have at most {MaxNodes:N0}"))),
        .. lesson.Steps.Where(step => step.Scenarios.Any(scenario => scenario.UserCode is not null))
            .Select(step => new LessonError(step.Line, "userCode: an imported lesson cannot have a script")),
    ];

    // Another visitor may have imported the same file in the meantime.
    private Lesson Keep(Lesson lesson)
    {
        lock (_adding)
        {
            if (_lessons.TryAdd(lesson.Slug, lesson))
            {
                _order.Enqueue(lesson.Slug);
            }

            while (_order.Count > MaxLessons)
            {
                _lessons.TryRemove(_order.Dequeue(), out _);
            }

            return _lessons.GetValueOrDefault(lesson.Slug, lesson);
        }
    }
}
