using System.CommandLine;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Cli;

/// <summary>Checks lessons and prints their errors.</summary>
internal static class LessonCommand
{
    private const long MaxBytes = 1 << 20;
    private const int MaxSeeds = 10_000;

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var files = new Argument<string[]>("files")
        {
            Description = "Lesson files (*.yaml)", Arity = ArgumentArity.OneOrMore,
        };
        var check = new Command("check", "Runs lessons once and prints their errors, line by line.") { files };
        check.SetAction(given => Check(given.GetRequiredValue(files), terminal));

        var some = new Argument<string[]>("files")
        {
            Description = "Lesson files (*.yaml). Default: the built-in lessons", Arity = ArgumentArity.ZeroOrMore,
        };
        var seeds = CommandOptions.WholeNumber(
            "--seeds", "Number of seeds, starting with that of the lesson. Default: 51", 1, MaxSeeds);
        var claims = new Command("claims", "Runs lessons with many seeds and prints the claims that are not true.")
        {
            some, seeds,
        };
        claims.SetAction(given => CheckClaims(
            given.GetValue(some) ?? [], given.GetValue(seeds) ?? LessonVerifier.Seeds, terminal));
        return new Command("lesson", "Checks lessons.") { check, claims };
    }

    private static int Check(string[] files, Terminal terminal)
    {
        var isSound = true;
        foreach (var file in files)
        {
            var errors = LessonCatalog.Check(InputFile.Read(file, MaxBytes), out var lesson);
            isSound &= errors.Count == 0;
            Print(terminal, file, errors);
            if (lesson is not null)
            {
                terminal.Out.WriteLine(FormattableString.Invariant($"{file}: valid, {lesson.StepCount} steps"));
            }
        }

        return isSound ? ExitCode.Done : ExitCode.InvalidLesson;
    }

    private static int CheckClaims(string[] files, int seeds, Terminal terminal)
    {
        var claims = 0;
        var failed = 0;
        var lessons = files.Length == 0
            ? [.. new LessonCatalog().All.Select(lesson => (lesson.Slug, lesson))] : Read(files, terminal);
        foreach (var (name, claimed, errors) in lessons.AsParallel().AsOrdered().WithMergeOptions(
            ParallelMergeOptions.NotBuffered).Select(lesson => (lesson.Name, lesson.Lesson.Steps.Sum(
                step => step.Claims.Count), LessonVerifier.FindErrors(lesson.Lesson, seeds))))
        {
            claims += claimed;
            failed += errors.Count;
            Print(terminal, name, errors);
        }

        terminal.Out.WriteLine(FormattableString.Invariant(
            $"{claims} claims in {lessons.Count} lessons: {failed} lesson claims fail on {seeds} seeds"));
        return failed == 0 && lessons.Count > 0 ? ExitCode.Done : ExitCode.InvalidLesson;
    }

    private static List<(string Name, Lesson Lesson)> Read(string[] files, Terminal terminal)
    {
        var lessons = new List<(string, Lesson)>();
        foreach (var file in files)
        {
            Print(terminal, file, LessonCatalog.Read(InputFile.Read(file, MaxBytes), out var lesson));
            if (lesson is not null)
            {
                lessons.Add((file, lesson));
            }
        }

        return lessons.Count == files.Length ? lessons : throw new FormatException("a lesson is invalid");
    }

    private static void Print(Terminal terminal, string name, IReadOnlyList<LessonError> errors)
    {
        foreach (var error in errors)
        {
            terminal.Out.WriteLine($"{name}: {error}");
        }
    }
}
