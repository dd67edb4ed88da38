using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Simulation.UserNodes;
using GossipLab.Teaching.Classes;
using static System.FormattableString;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// Judges all submissions of a course with the same secret seeds. It writes <c>grades.csv</c>, and for each student a
/// folder with the verdict, Gradescope's <c>results.json</c> and the failure.
/// </summary>
/// <param name="challenge">The challenge.</param>
/// <param name="results">The folder for the results.</param>
/// <param name="terminal">Receives a line for each submission.</param>
internal sealed class CourseGrader(Challenge challenge, string results, Terminal terminal)
{
    private const string FailureName = "failure.gossiplab.json";

    /// <summary>Number of seeds; null for that of the challenge.</summary>
    public int? Seeds { get; init; }

    /// <summary>Time for one submission.</summary>
    public required TimeSpan Limit { get; init; }

    /// <summary>Whether Python also runs in real time.</summary>
    public bool ForcesRealTime { get; init; }

    /// <summary>Returns a seed of a course. A failure shows its own, which tells nothing about the others.</summary>
    /// <param name="secret">The secret of the course.</param>
    /// <param name="place">The place of the seed, from 0.</param>
    public ulong SeedOf(string secret, int place)
    {
        var hash = HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(Invariant($"{place}")));

        // As among the seeds 1, 2, 3 and so on, the first one and some others have the stated settings.
        var every = challenge.StatedEvery;
        return (BinaryPrimitives.ReadUInt64BigEndian(hash) >> 20) * every + (ulong)(place + 1) % every;
    }

    /// <summary>Judges the submissions in a folder.</summary>
    /// <returns>The exit code: 0 if each has a verdict, also one that says "failed".</returns>
    public int Grade(string folder, CancellationToken interrupt)
    {
        var submissions = Submission.FindAll(folder);
        if (!Path.GetRelativePath(folder, results).StartsWith("..", StringComparison.Ordinal))
        {
            throw new FormatException($"--results: {results} must not be within the folder of the submissions");
        }

        Directory.CreateDirectory(results);
        ProtectEarlierGrades();
        foreach (var same in submissions.GroupBy(one => one.Student).Where(all => all.Count() > 1))
        {
            terminal.Notes.WriteLine($"warning: {same.Key} has {same.Count()} submissions; each gets a row");
        }

        var secret = ReadSecret();
        var options = new CheckOptions { Seeds = Seeds, SeedOf = place => SeedOf(secret, place) };
        var grades = submissions.ConvertAll(one => new SubmissionGrade(one, Verdict.Unknown, "Not judged yet."));
        for (var place = 0; place < grades.Count; place++)
        {
            if (Judge(submissions[place], options, interrupt) is not { } grade)
            {
                terminal.Notes.WriteLine($"interrupted; {place} of {grades.Count} submissions were judged");
                return ExitCode.Interrupted;
            }

            grades[place] = grade;
            WriteFiles(grade);
            WriteTable(grades);
            terminal.Out.WriteLine($"{grade.Submission.Entry.Name}: {grade.Word}. {grade.Reason}".TrimEnd());
        }

        var unknown = grades.Count(grade => grade.Verdict == Verdict.Unknown);
        var passed = grades.Count(grade => grade.Verdict == Verdict.Passed);
        terminal.Out.WriteLine($"\n{passed} passed, {grades.Count - passed - unknown} failed, {unknown} unknown. The "
            + $"grades are in {Path.Combine(results, "grades.csv")}. Give students only their own folder in students.");
        return unknown == 0 ? ExitCode.Done : ExitCode.NotWhole;
    }

    // The title alone does not tell a syntax error from a wrong file.
    private static string ReasonOf(RunFailure failure, FileInfo file) => failure.Crash is var (error, _, _)
        ? $"{file.Name} stopped: {NodeLine.Shorten(error.Message.ReplaceLineEndings(" "))}" : $"{failure.Title}.";

    // The table is written again after each submission, and may now have other students.
    private void ProtectEarlierGrades()
    {
        var owner = Path.Combine(results, "challenge.txt");
        if (File.Exists(owner) && InputFile.Read(owner, 4_096).Trim() is var other && other != challenge.Name)
        {
            throw new FormatException($"--results: {results} has the grades of {other}; name another folder");
        }

        OutputFile.Write(owner, challenge.Name + "\n");
        var table = Path.Combine(results, "grades.csv");
        if (File.Exists(table))
        {
            var copy = Enumerable.Range(1, int.MaxValue).Select(number => Path.Combine(results, $"grades-{number}.csv"))
                .First(path => !File.Exists(path));
            File.Copy(table, copy);
            terminal.Notes.WriteLine($"the grades so far are kept in {copy}");
        }
    }

    private string ReadSecret()
    {
        var path = Path.Combine(results, "secret.txt");
        if (!File.Exists(path))
        {
            OutputFile.Write(path, RandomNumberGenerator.GetHexString(32, lowercase: true) + "\n");
            terminal.Notes.WriteLine($"the seeds follow from {path}; keep it secret, and keep it to grade again");
        }

        return InputFile.Read(path, 4_096).Trim() is [_, ..] secret
            ? secret : throw new FormatException($"{path}: is empty; write a secret into it, or delete it");
    }

    private string FolderOf(Submission submission) => Path.Combine(results, "students", submission.Entry.Name);

    // Returns null after an interrupt.
    private SubmissionGrade? Judge(Submission submission, CheckOptions options, CancellationToken interrupt)
    {
        var failure = Path.Combine(Directory.CreateDirectory(FolderOf(submission)).FullName, FailureName);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(interrupt);
        limit.CancelAfter(Limit);
        try
        {
            var file = submission.FindMain();
            var (output, script) = Check(file, options, limit.Token);
            var report = output.Report;
            if (interrupt.IsCancellationRequested)
            {
                return null;
            }

            File.Delete(failure);
            output = output.WithNote($"The file that was run: {file.Name}").SaveFailure(failure, script, FailureName);
            var reason = report.Doubt ?? (report.Failure is { } wrong ? ReasonOf(wrong, file) : "");
            if (report is { Verdict: Verdict.Unknown, Phase: not CheckPhase.Done })
            {
                reason = Invariant($"It reached the limit of {Limit.TotalSeconds:0} s.");
                output = output.WithNote(reason);
            }

            return new SubmissionGrade(submission, report.Verdict, reason)
            {
                Text = output.ToText(),
                PassedSeeds = report.PassedSeeds,
            };
        }
        catch (Exception error) when (error is FormatException or IOException or UnauthorizedAccessException)
        {
            // The machine may be to blame, for example if it lacks Python.
            File.Delete(failure);
            return new SubmissionGrade(submission, Verdict.Unknown, $"It was not run. {error.Message}");
        }
    }

    // The interpreter has only a part of Node.js, so a script that stops there is not yet wrong.
    private (VerdictOutput Output, string? Script) Check(FileInfo file, CheckOptions options, CancellationToken limit)
    {
        for (var needsNodeJs = false; ; needsNodeJs = true)
        {
            using var code = Submission.Open(file, needsNodeJs, ForcesRealTime);
            var report = new CheckSession(TextWriter.Null, limit).Run(challenge, code, options);
            if (code.Way != UserCodeSource.Interpreter || report.Failure?.Crash is null)
            {
                return (new VerdictOutput(report, challenge.Name, code.Way), code.Script);
            }
        }
    }

    // The format is that of Gradescope's specification for autograders.
    private void WriteFiles(SubmissionGrade grade)
    {
        var text = grade.Text ?? $"{challenge.Name}: {grade.Word}. {grade.Reason}";
        var isPassed = grade.Verdict == Verdict.Passed;
        var test = new Dictionary<string, object>
        {
            ["name"] = $"{challenge.Name}: {challenge.Title}",
            ["score"] = isPassed ? 1 : 0,
            ["max_score"] = 1,
            ["status"] = isPassed ? "passed" : "failed",
            ["output"] = text,
            ["output_format"] = "text",
        };
        var summary = grade.Verdict == Verdict.Unknown
            ? $"There is no verdict, so this score needs a review. {grade.Reason}" : $"{grade.Word}. {grade.Reason}";
        var json = new { score = test["score"], output = summary.TrimEnd(), tests = new[] { test } };
        var folder = FolderOf(grade.Submission);
        OutputFile.Write(Path.Combine(folder, "verdict.txt"), text + "\n");
        OutputFile.Write(Path.Combine(folder, "results.json"), JsonSerializer.Serialize(json, VerdictOutput.Json));
    }

    private void WriteTable(IEnumerable<SubmissionGrade> grades)
    {
        IEnumerable<object[]> rows = grades.Select(grade => new object[]
        {
            grade.Submission.Student, grade.Submission.Entry.Name, challenge.Name, grade.Word, grade.Score,
            grade.PassedSeeds, Seeds ?? challenge.Seeds, grade.Reason,
        });
        object[] head = ["student", "submission", "challenge", "verdict", "score", "seeds passed", "seeds", "reason"];
        OutputFile.Write(Path.Combine(results, "grades.csv"), CsvTable.Write(rows.Prepend(head)));
    }

    private sealed record SubmissionGrade(Submission Submission, Verdict Verdict, string Reason)
    {
        public string? Text { get; init; }

        public int PassedSeeds { get; init; }

        public string Word => JsonNamingPolicy.CamelCase.ConvertName(Verdict.ToString());

        // Without a verdict there is no score.
        public object Score => Verdict switch
        {
            Verdict.Passed => 1,
            Verdict.Failed => 0,
            _ => "",
        };
    }
}
