namespace GossipLab.Benchmarks.Sequences;

/// <summary>Records real clusters under random sequences of faults, and judges the diagnosis of their logs.</summary>
public static class SequenceBenchmark
{
    private static readonly TimeSpan StartDistance = TimeSpan.FromSeconds(3);

    /// <summary>Records a sequence for each plan. One that the program does not go through with is reported.</summary>
    /// <returns>Whether all were recorded.</returns>
    internal static async Task<bool> RecordAsync(
        RecordedProgram program, IEnumerable<SequencePlan> plans, int atOnce, string folder, TextWriter output)
    {
        var results = await Task.WhenAll(plans.GroupBy(plan => plan.Seed % atOnce).Select(RecordInTurnAsync));
        return results.All(isRecorded => isRecorded);

        async Task<bool> RecordInTurnAsync(IGrouping<int, SequencePlan> own)
        {
            await Task.Delay(own.Key * StartDistance);
            var isRecorded = true;
            foreach (var plan in own)
            {
                try
                {
                    (await SequenceRecorder.RecordAsync(program, plan)).Save(folder);
                }
                catch (Exception error) when (error is IOException or TimeoutException)
                {
                    await output.WriteLineAsync($"{program.Name}-{plan.Seed} was not recorded: {error.Message}");
                    isRecorded = false;
                }
            }

            return isRecorded;
        }
    }

    /// <summary>Prints each wrong answer about the recordings in a folder, and the sums.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="output">Where to print.</param>
    /// <param name="isStrict">Whether pairs of logs get all checks, and not only those of the state at the end.</param>
    /// <returns>Whether no answer is wrong.</returns>
    public static bool Judge(string folder, TextWriter output, bool isStrict = false)
    {
        var answers = new List<(string Kind, bool IsWrong)>();
        var faults = new List<bool>();
        foreach (var sequence in RecordedSequence.In(folder))
        {
            foreach (var excerpt in sequence.Excerpts())
            {
                var judge = new SequenceJudge(sequence, excerpt);
                var wrong = excerpt.IsPair && !isStrict ? judge.FindWrongAtEnd() : judge.FindWrong();
                answers.Add((excerpt.Kind, wrong.Count > 0));
                wrong.ForEach(text => output.WriteLine($"{sequence.Name} {excerpt} | {text}"));
                if (excerpt.From is null && excerpt.IsComplete && excerpt.Until == sequence.Steps.Count - 1)
                {
                    faults.AddRange(judge.Noticeable.Select(judge.IsNamed));
                }
            }
        }

        output.WriteLine($"{faults.Count(isNamed => isNamed)} of {faults.Count} faults have their cause.");
        foreach (var same in answers.GroupBy(answer => answer.Kind))
        {
            var logs = same.Key;
            output.WriteLine($"{same.Count(one => one.IsWrong)} of {same.Count()} answers to {logs} logs are wrong.");
        }

        return answers.Count > 0 && !answers.Exists(answer => answer.IsWrong);
    }

    /// <summary>Returns the logs of an excerpt, such as "redis-7 until-3"; null if there is none.</summary>
    public static string? Extract(string folder, string name) => (
        from sequence in RecordedSequence.In(folder)
        from excerpt in sequence.Excerpts()
        where $"{sequence.Name} {excerpt}" == name
        select sequence.TextOf(excerpt)).FirstOrDefault();
}
