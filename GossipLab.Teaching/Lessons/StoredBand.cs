using System.Globalization;
using GossipLab.Labs.Scheduling;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// The band of the one built-in step whose runs take seconds. The benchmark <c>stored</c> measures it again.
/// </summary>
internal static class StoredBand
{
    /// <summary>The name of the file beside this one. It has a line for each answer.</summary>
    public const string FileName = "stored-band.txt";

    /// <summary>Returns the step whose band is stored, without its variations.</summary>
    public static LessonStep? FindStep(LessonCatalog catalog) =>
        catalog.Find("rumour")?.Steps.FirstOrDefault(step => step.Title == "Larger clusters");

    /// <summary>Returns the complete series.</summary>
    public static RunSeries<LessonAnswer, LessonBand> Read()
    {
        // The project embeds the file.
        using var file = new StreamReader(typeof(StoredBand).Assembly.GetManifestResourceStream(FileName)!);
        var answers = file.ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => line[0] != '#').Select(AnswerOf).ToList();
        var series = new RunSeries<LessonAnswer, LessonBand>(
            answers.Count, (index, _) => answers[index], runs => new LessonBand(runs, answers.Count));
        while (!series.IsComplete)
        {
            series.MeasureNext(static () => false);
        }

        return series;
    }

    /// <summary>Returns the line of the file for an answer.</summary>
    public static string LineOf(LessonAnswer answer) =>
        string.Join(' ', answer.Values.Select(value => value.ToString(CultureInfo.InvariantCulture)));

    private static LessonAnswer AnswerOf(string line) =>
        new([.. line.Split(' ').Select(word => double.Parse(word, NumberStyles.Float, CultureInfo.InvariantCulture))]);
}
