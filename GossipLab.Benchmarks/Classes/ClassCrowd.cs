using System.Diagnostics;
using GossipLab.Benchmarks.Trust;
using Microsoft.Playwright;
using static System.FormattableString;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Benchmarks.Classes;

/// <summary>
/// Measures a large class. The server, the teacher's browser and all simulated students share this machine.
/// </summary>
internal static class ClassCrowd
{
    private const string Lesson = "/learn/two-truths";
    private const double MaxStepMs = 500, MinFramesPerSecond = 20, MaxAnswerSeconds = 5, MaxBytesPerAnswer = 1_000;
    private const int Visitors = 150, WarmUp = 30, Rounds = 3;

    private const string CountFrames = """
        () => new Promise(resolve => {
          const began = performance.now();
          let count = 0;
          requestAnimationFrame(function tick(now) {
            count++;
            if (now - began < 4000) requestAnimationFrame(tick);
            else resolve(1000 * count / (now - began));
          });
        })
        """;

    private static readonly ParallelOptions Some = new() { MaxDegreeOfParallelism = 16 };

    /// <summary>Lets all students answer three questions at the same moment, and follow their runs.</summary>
    /// <returns>Whether all limits were kept.</returns>
    public static async Task<bool> RunAsync(IBrowser browser, int count, TextWriter to)
    {
        await using var room = new Classroom(browser);
        await room.StartAsync(Lesson);
        await room.ShareAddressAsync();
        var students = await JoinAsync(room, count);
        var steps = new List<double>();
        var isKept = true;
        for (var step = 1; step <= 3; step++)
        {
            var storedBefore = room.StoredBytes;
            var writtenBefore = ProcessFamily.FindWrittenBytes(room.Server.Id);
            var began = Stopwatch.GetTimestamp();
            var before = room.Server.ProcessorTime;
            await Task.WhenAll(students.Select(
                (student, index) => student.AnswerAsync(Invariant($"two-truths/{step}/1"), index % 7 % 4)));
            await Expect(room.Teacher.GetByTestId("class-answered"))
                .ToContainTextAsync(Invariant($"{count} of {count}"));
            var seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
            var used = room.Server.ProcessorTime - before;
            var grown = (double)(room.StoredBytes - storedBefore) / count;
            var written = (double?)(ProcessFamily.FindWrittenBytes(room.Server.Id) - writtenBefore) / count;

            steps.Add(await StepAsync(room, students, "class-action", "\"phase\":\"answers\""));
            await Expect(room.Teacher.GetByTestId("class-chart").Locator("[data-count]")).ToHaveTextAsync(
                Enumerable.Range(0, count).CountBy(index => index % 7 % 4).Select(bar => Invariant($"{bar.Value}")));
            steps.Add(await StepAsync(room, students, "class-action", "\"phase\":\"running\""));
            began = Stopwatch.GetTimestamp();
            before = room.Server.ProcessorTime;
            var frames = students.Sum(student => student.Frames);
            var drawn = await room.Teacher.EvaluateAsync<double>(CountFrames);
            var time = Stopwatch.GetElapsedTime(began);
            var sent = (students.Sum(student => student.Frames) - frames) / time.TotalSeconds / count;
            var load = (room.Server.ProcessorTime - before) / time;
            await Task.WhenAll(students.Select(student => student.SeeAsync("\"verdict\"")));
            steps.Add(await StepAsync(room, students, "class-next", Invariant($"two-truths/{step + 1}/1")));

            await to.WriteLineAsync(
                Invariant($"question {step}: {count} answers stored and counted in {seconds:0.00} s ")
                + Invariant($"({used.TotalSeconds:0.00} s of the server's processor time), distribution exact; ")
                + Invariant($"while playing, the teacher has {drawn:0} frames per second, a student gets {sent:0.0}, ")
                + Invariant($"and the server takes {load:0.00} cores"));
            await to.WriteLineAsync(
                Invariant($"  per answer, the file grows by {grown:N0} bytes, and the server writes ")
                + (written is null ? "an unknown number" : Invariant($"{written:N0}"))
                + Invariant($" (limit {MaxBytesPerAnswer:N0})"));
            isKept &= Math.Max(grown, written ?? 0) <= MaxBytesPerAnswer;
            isKept &= seconds <= MaxAnswerSeconds && drawn >= MinFramesPerSecond;
        }

        await to.WriteLineAsync("from a click to 95 % of the students (ms): "
            + string.Join(", ", steps.Select(ms => Invariant($"{ms:0}"))));
        await Task.WhenAll(students.Select(student => student.DisposeAsync().AsTask()));
        return isKept && steps.Max() <= MaxStepMs && room.Server.TakeErrors().Count == 0;
    }

    /// <summary>Compares the resident memory that students and visits of a lab add to a new server.</summary>
    /// <returns>Whether a student takes at most a third of a visit.</returns>
    public static async Task<bool> CompareMemoryAsync(IBrowser browser, TextWriter to)
    {
        // Garbage is then collected after 4 MB, so that little of it counts.
        Environment.SetEnvironmentVariable("DOTNET_GCgen0size", "400000");
        Environment.SetEnvironmentVariable("DOTNET_gcServer", "0");
        var ratios = new List<double>();
        for (var round = 0; round < Rounds; round++)
        {
            var student = await MeasureAsync(browser, async (room, count) => await JoinAsync(room, count));
            var visit = await MeasureAsync(browser, VisitAsync);
            ratios.Add(student / visit);
            await to.WriteLineAsync(Invariant($"student {student / 1000:N0} kB, visit {visit / 1000:N0} kB: ")
                + Invariant($"{student / visit:0.000}"));
        }

        return ratios.Order().ElementAt(Rounds / 2) <= 1.0 / 3;
    }

    private static async Task<double> MeasureAsync(
        IBrowser browser, Func<Classroom, int, Task<IEnumerable<IAsyncDisposable>>> open)
    {
        await using var room = new Classroom(browser);
        await room.StartAsync(Lesson);
        await room.ShareAddressAsync();
        var first = await open(room, WarmUp);
        var before = room.Server.ResidentBytes;
        var more = await open(room, Visitors);
        var added = room.Server.ResidentBytes - before;
        await Task.WhenAll(first.Concat(more).Select(one => one.DisposeAsync().AsTask()));
        return (double)added / Visitors;
    }

    private static async Task<IEnumerable<IAsyncDisposable>> VisitAsync(Classroom room, int count)
    {
        var visitors = new List<LabVisitor>();
        while (visitors.Count < count)
        {
            visitors.Add(await LabVisitor.OpenAsync(room.Server.Address, "/lab?s=hello&play=0"));
            await visitors[^1].StageAsync(TimeSpan.FromMilliseconds(Classroom.PatienceMs));
        }

        return visitors;
    }

    private static async Task<List<SimulatedStudent>> JoinAsync(Classroom room, int count)
    {
        var students = Enumerable.Range(0, count).Select(_ => new SimulatedStudent(room.Server.Address, room.Code))
            .ToList();
        await Parallel.ForEachAsync(students, Some, (student, _) => new(student.JoinAsync($"{Guid.NewGuid()}"[..13])));
        return students;
    }

    // The time includes the way of the click from this program to the browser.
    private static async Task<double> StepAsync(
        Classroom room, List<SimulatedStudent> students, string testId, string text)
    {
        await using var button = await room.Teacher.GetByTestId(testId).ElementHandleAsync();
        var seen = students.Select(student => student.SeeAsync(text)).ToList();
        var began = Stopwatch.GetTimestamp();
        await button.EvaluateAsync("button => button.click()");
        var times = await Task.WhenAll(seen);
        return Stopwatch.GetElapsedTime(began, times.Order().ElementAt((int)Math.Ceiling(0.95 * times.Length) - 1))
            .TotalMilliseconds;
    }
}
