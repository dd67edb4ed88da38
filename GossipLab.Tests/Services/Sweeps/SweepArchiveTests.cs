using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.TestKit;
using Microsoft.Data.Sqlite;

namespace GossipLab.Tests.Services.Sweeps;

/// <summary>The file of sweeps on a full disk, and after it was cut.</summary>
public sealed class SweepArchiveTests : IDisposable
{
    private static readonly SweepPlan Plan = SweepRig.FanOuts(4, 40, 1);
    private static readonly RunResult Result = SweepRig.Measure(Plan, new RunCell(0, 0));

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-").FullName;
    private readonly List<string> _messages = [];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_full_disk_is_reported_once_and_no_run_counts_as_stored()
    {
        using var archive = new SweepArchive(FullArchive.CreateIn(_folder), TimeProvider.System, _messages.Add);

        StoreAll(archive);
        StoreAll(archive);

        Assert.False(archive.IsOnDisk);
        Assert.Equal(0, Assert.Single(archive.List()).Runs);
        Assert.Contains("Check the free space", Assert.Single(_messages), StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_that_cannot_be_created_is_reported_with_advice()
    {
        var path = Path.Combine(FullArchive.CreateIn(_folder), "sweeps.db");

        var error = Assert.Throws<IOException>(() => new SweepArchive(path, TimeProvider.System));

        Assert.Contains("Check the free space", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_lacks_its_last_page_is_kept_and_reported_with_advice()
    {
        var cut = WriteWholeFile()[..^4_096];
        var path = Put(cut);

        var error = Assert.Throws<IOException>(() => new SweepArchive(path, TimeProvider.System));

        Assert.Contains("Move the file away", error.Message, StringComparison.Ordinal);
        Assert.Equal(cut, File.ReadAllBytes(path));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(300)]
    [InlineData(2_000)]
    [InlineData(4_095)]
    public void A_file_that_is_cut_in_its_last_page_gives_its_readable_runs_and_no_wrong_one(int missingBytes)
    {
        using var archive = new SweepArchive(Put(WriteWholeFile()[..^missingBytes]), TimeProvider.System);

        _ = archive.List();
        var results = SweepRig.All(archive.Open(Plan)).OfType<RunResult>().ToList();
        StoreAll(archive);

        Assert.InRange(results.Count, 1, Plan.Seeds - 1);
        Assert.All(results, result => Assert.Equivalent(Result, result));
    }

    [Fact]
    public void A_damaged_row_does_not_hide_the_other_sweeps()
    {
        var path = Put(WriteWholeFile());
        using var connection = new SqliteConnection($"Data Source={path};Pooling=False");
        connection.Open();
        using var damage = new SqliteCommand("INSERT INTO sweeps SELECT NULL, plan, begun FROM sweeps", connection);
        damage.ExecuteNonQuery();

        using var archive = new SweepArchive(path, TimeProvider.System);

        Assert.Equal(Plan.Seeds, Assert.Single(archive.List()).Runs);
    }

    private static void StoreAll(SweepArchive archive)
    {
        archive.Open(Plan);
        var cells = Enumerable.Range(0, Plan.Seeds).Select(run => new RunCell(0, run));
        archive.Store(SweepArchive.IdOf(Plan), [.. cells.Select(cell => (cell, Result))]);
    }

    private byte[] WriteWholeFile()
    {
        var path = Path.Combine(_folder, "whole.db");
        using (var archive = new SweepArchive(path, TimeProvider.System))
        {
            StoreAll(archive);
        }

        return File.ReadAllBytes(path);
    }

    private string Put(byte[] content)
    {
        var path = Path.Combine(_folder, "cut.db");
        File.WriteAllBytes(path, content);
        return path;
    }
}
