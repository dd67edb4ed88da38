using System.Formats.Tar;
using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Services.Files;
using GossipLab.Tests.Analysis.Diagnosis;

namespace GossipLab.Tests.Services.Files;

/// <summary>
/// Logs that an operator has copied one after the other. Consul 1.7.3: n1 is frozen from 09:56:35 to 09:57:22, and the
/// logs end by 09:57:47.
/// </summary>
public sealed class EarlyCopyTests : IDisposable
{
    private const string Sentence = "The log of n1 was saved 47 s before that of";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-logs");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(0)]
    [InlineData(5.5)]
    [InlineData(-8)]
    public async Task A_log_that_was_copied_before_the_others_is_named_in_any_time_zone(double hours)
    {
        Copy(_folder.FullName, member => member == "n1" ? "09:57:10" : "09:57:57", TimeSpan.FromHours(hours));

        Assert.StartsWith(Sentence, (await DiagnoseAsync(_folder.FullName)).Coverage);
    }

    [Fact]
    public async Task An_archive_keeps_the_times_of_the_copies()
    {
        var logs = _folder.CreateSubdirectory("logs").FullName;
        var archive = Path.Combine(_folder.FullName, "logs.tar");
        Copy(logs, member => member == "n1" ? "09:57:10" : "09:57:57", TimeSpan.Zero);
        await TarFile.CreateFromDirectoryAsync(logs, archive, includeBaseDirectory: false, Cancel);

        Assert.StartsWith(Sentence, (await DiagnoseAsync(archive)).Coverage);
    }

    [Fact]
    public async Task Logs_that_were_saved_one_by_one_after_their_last_lines_lack_nothing()
    {
        Copy(_folder.FullName, member => $"09:5{(member == "n1" ? 8 : 9)}:00", TimeSpan.Zero);

        Assert.Null((await DiagnoseAsync(_folder.FullName)).Coverage);
    }

    // During an outage, most members write every few seconds.
    [Fact]
    public async Task Two_files_that_are_newer_than_their_last_lines_show_that_busy_logs_are_copies_too()
    {
        Copy(_folder.FullName, member => member == "n1" ? "09:57:10" : "09:57:57", TimeSpan.Zero);
        foreach (var file in _folder.GetFiles().Where(file => file.Name is not ("n1.log" or "n2.log")))
        {
            var lines = await File.ReadAllLinesAsync(file.FullName, Cancel);
            file.LastWriteTimeUtc = At(TimeOf(lines[^1])).AddSeconds(1);
        }

        Assert.StartsWith("The log of n1 was saved", (await DiagnoseAsync(_folder.FullName)).Coverage);
    }

    // n1 is still frozen, so its file is the oldest by far.
    [Fact]
    public async Task Files_with_the_times_of_their_last_lines_are_no_early_copies()
    {
        Copy(_folder.FullName, _ => "09:57:20", TimeSpan.Zero);
        foreach (var file in _folder.GetFiles())
        {
            var lines = await File.ReadAllLinesAsync(file.FullName, Cancel);
            file.LastWriteTimeUtc = At(TimeOf(lines[^1]));
        }

        Assert.Null((await DiagnoseAsync(_folder.FullName)).Coverage);
    }

    /// <summary>Writes the log of each member as it was at a time of its own, into a file with that time.</summary>
    internal static void Copy(string folder, Func<string, string> timeOfCopy, TimeSpan zone)
    {
        var lines = LogSamples.LinesOf("sequences/consul-frozen-leader-is-elected-again");
        foreach (var log in lines.GroupBy(line => line.Author, line => line.Text))
        {
            var time = timeOfCopy(log.Key);
            var path = Path.Combine(folder, $"{log.Key}.log");
            File.WriteAllLines(path, log.TakeWhile(line => string.CompareOrdinal(TimeOf(line), time) < 0));
            File.SetLastWriteTimeUtc(path, At(time) - zone);
        }
    }

    private static string TimeOf(string line) => Regex.Match(line, @"\d\d:\d\d:\d\d").Value;

    private static DateTime At(string time) =>
        DateTimeOffset.Parse($"2027-01-05T{time}Z", CultureInfo.InvariantCulture).UtcDateTime;

    private static async Task<ClusterDiagnosis> DiagnoseAsync(string path)
    {
        var reader = new LogFileReader();
        await reader.ReadPathAsync(path, Cancel);
        return ClusterDiagnosis.Of(reader.Log.Finish());
    }
}
