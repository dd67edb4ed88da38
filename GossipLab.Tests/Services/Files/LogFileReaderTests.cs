using System.IO.Compression;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Services.Files;
using static GossipLab.Tests.Services.Files.LogArchives;

namespace GossipLab.Tests.Services.Files;

public sealed class LogFileReaderTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("logs.zip")]
    [InlineData("logs.tar")]
    [InlineData("logs.tgz")]
    [InlineData("logs.tar.gz")]
    public async Task Each_file_of_an_archive_is_a_log_also_a_compressed_one(string name)
    {
        var reader = new LogFileReader();

        await ReadAsync(reader, name, Pack(name,
            [($"{Frozen[0].Name}.1.gz", Compress(Frozen[0].Content)), (".hidden", Frozen[1].Content), .. Frozen[1..]]));

        AssertFrozen(reader);
    }

    [Fact]
    public async Task A_folder_is_read_with_its_subfolders()
    {
        var (reader, folder) = (new LogFileReader(), Directory.CreateTempSubdirectory("gossiplab-logs"));
        foreach (var (name, content) in Frozen)
        {
            folder.CreateSubdirectory(name.Split('/')[0]);
            await File.WriteAllBytesAsync(Path.Combine(folder.FullName, name), content, Cancel);
        }

        if (!OperatingSystem.IsWindows())
        {
            Directory.CreateSymbolicLink(Path.Combine(folder.FullName, "circle"), folder.FullName);
        }

        await reader.ReadPathAsync(folder.FullName, Cancel);
        folder.Delete(recursive: true);

        AssertFrozen(reader);
    }

    [Theory]
    [InlineData("logs.zip", "a.log")]
    [InlineData("logs.tgz", "a.log")]
    [InlineData("logs.tgz", ".skipped")]
    public async Task An_archive_that_expands_hugely_is_read_up_to_the_limit(string name, string entry)
    {
        var reader = new LogFileReader { MaxLength = 100_000 };

        await ReadAsync(reader, name, Pack(name, (entry, new byte[5_000_000]), Frozen[0]));

        var log = reader.Log.Finish();
        Assert.True(reader.IsTruncated);
        Assert.InRange(reader.Length, 0, 200_000);
        Assert.Empty(log.Events);
        Assert.Contains("more than the limit", Assert.Single(log.Omissions), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("logs.zip", "10,000 files. Use a .tgz")]
    [InlineData("logs.tar", "more than 10,000 files")]
    public async Task Too_many_files_are_reported(string name, string note)
    {
        var reader = new LogFileReader();

        await ReadAsync(reader, name, Pack(name, [.. Enumerable.Repeat((".a", Array.Empty<byte>()), 10_001)]));

        Assert.Contains(note, Assert.Single(reader.Log.Finish().Omissions), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_archive_within_an_archive_is_reported()
    {
        var reader = new LogFileReader();

        await ReadAsync(reader, "a.tgz", Pack("a.tgz", ("b.zip", Pack("b.zip", Frozen))));

        Assert.StartsWith("An archive within", Assert.Single(ClusterDiagnosis.Of(reader.Log.Finish()).Notes));
    }

    [Theory]
    [InlineData("n1.log.1.xz", "FD377A585A000004", "xz")]
    [InlineData("logs.tar.bz2", "425A683931415926", "bzip2")]
    [InlineData("n1.log.zst", "28B52FFD0458", "Zstandard")]
    [InlineData("n1.log.1", "1F8B0800", "gzip without the ending .gz")]
    public async Task A_file_in_an_unsupported_format_is_named(string name, string start, string format)
    {
        var reader = new LogFileReader();

        await ReadAsync(reader, name, Convert.FromHexString(start));

        var diagnosis = ClusterDiagnosis.Of(reader.Log.Finish());
        Assert.Equal("No log could be read.", diagnosis.Summary);
        Assert.Contains($"not supported: {name} ({format}).", Assert.Single(diagnosis.Notes));
    }

    [Fact]
    public async Task Files_that_add_nothing_are_named_beside_those_that_were_read()
    {
        var reader = new LogFileReader();

        await ReadAsync(reader, "a.tar", Pack("a.tar",
            [("oak.xz", Convert.FromHexString("FD377A585A00")), ("yew.bin", [1, 200, 3]), .. Frozen]));

        Assert.Collection(ClusterDiagnosis.Of(reader.Log.Finish()).Notes,
            note => Assert.Contains("not supported: a.tar/oak.xz (xz).", note),
            note => Assert.EndsWith("no line has a time in a known form: a.tar/yew.bin.", note));
    }

    [Theory]
    [InlineData("logs.zip")]
    [InlineData("logs.tar")]
    [InlineData("logs.tgz")]
    public async Task A_damaged_archive_is_named(string name)
    {
        var damaged = await Assert.ThrowsAsync<InvalidDataException>(
            () => ReadAsync(new LogFileReader(), name, Frozen[0].Content));

        Assert.StartsWith($"{name}: the file is damaged", damaged.Message, StringComparison.Ordinal);
    }

    // As from a browser: the stream cannot seek.
    private static async Task ReadAsync(LogFileReader reader, string name, byte[] content)
    {
        await using var stream = new GZipStream(new MemoryStream(Compress(content)), CompressionMode.Decompress);
        await reader.ReadFileAsync(name, stream, advanced: null, Cancel);
    }

    private static void AssertFrozen(LogFileReader reader)
    {
        var diagnosis = ClusterDiagnosis.Of(reader.Log.Finish());
        Assert.Equal("The process of lime was frozen for at least 37 seconds.", diagnosis.Summary);
        Assert.Equal(["fir", "lime", "oak", "pine", "yew"], diagnosis.Log.Members.Select(member => member.Name));
        Assert.Equal(59, diagnosis.Log.Lines);
    }
}
