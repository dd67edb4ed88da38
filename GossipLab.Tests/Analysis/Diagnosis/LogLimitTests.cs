using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A replica of Redis with a wrong password reaches the limit of the texts within a day, and that of the events within
/// two. The end of the logs must survive that, also in the files that are read afterward.
/// </summary>
public sealed class LogLimitTests
{
    private const string Recording = "sequences/redis-five-days";

    [Fact]
    public void A_line_that_repeats_for_days_displaces_no_text_of_another_log()
    {
        var diagnosis = DiagnoseAfterRefusals(ClusterLogReader.MaxTexts + 1, TimeSpan.FromSeconds(5));

        Assert.InRange(diagnosis.Log.Texts.Count, 1, ClusterLogReader.MaxTexts);
        Assert.All(diagnosis.Causes.SelectMany(cause => cause.For.Take(1)), one => Assert.NotEmpty(one.Lines));
        Assert.Equal(Diagnose(Read(Recording)).DataWarnings, diagnosis.DataWarnings);
    }

    [Fact]
    public void At_the_limit_of_the_events_the_oldest_are_dropped()
    {
        var diagnosis = DiagnoseAfterRefusals(ClusterLogReader.MaxEvents + 1, TimeSpan.FromSeconds(1));

        Assert.Equal("n5 was running when it was cut off from the majority.", diagnosis.OngoingFirst[0].Title);
        Assert.StartsWith("These logs are too long: only their lines from 2026-12-22", diagnosis.Coverage);
    }

    [Fact]
    public void A_freeze_keeps_its_silence_among_thousands_of_longer_pauses()
    {
        var source = new LogSource(0, "n1");
        var freeze = new LogSilence(TimeSpan.Zero, TimeSpan.FromSeconds(20));
        source.Advance(freeze.From);
        source.Advance(freeze.To);
        source.OnEvent();

        for (var minute = 1; minute <= 30_000; minute++)
        {
            source.Advance(TimeSpan.FromMinutes(minute));
        }

        Assert.InRange(source.Silences.Count(), 2, 10_000);
        Assert.Equal(freeze, source.Silences.First());
        Assert.Equal(source.Last, source.Silences.Last().To);
    }

    // The log of n6 is read first, and begins with the refusals a week before the recording.
    private static ClusterDiagnosis DiagnoseAfterRefusals(int count, TimeSpan step)
    {
        var lines = LinesOf(Recording);
        var refusal = lines.First(line => line.Text.Contains("Unable to AUTH")).Text;
        var message = refusal[refusal.IndexOf('.', StringComparison.Ordinal)..];
        var from = new DateTime(2026, 12, 20);
        var repeated = Enumerable.Range(0, count)
            .Select(index => $"1:S {from + index * step:dd MMM yyyy HH:mm:ss}{message}\n");
        return Diagnose(repeated.Prepend("==> n6 <==\n").Append(TextOf(lines)));
    }
}
