using GossipLab.Analysis.Diagnosis;
using GossipLab.Services.Files;

namespace GossipLab.Tests.Services.Files;

/// <summary>One line of a log, packed by the programs xz, bzip2 and zstd.</summary>
public sealed class PackedLogTests
{
    private const string Line = "2026/12/29 12:00:00 [INFO] serf: EventMemberFailed: n2";

    private const string Xz =
        "/Td6WFoAAATm1rRGAgAhARYAAAB0L+WjAQA2MjAyNi8xMi8yOSAxMjowMDowMCBbSU5GT10gc2VyZjogRXZlbnRNZW1iZXJGYWls"
        + "ZWQ6IG4yCgAAR4zPsj8CBcYAAU837kPa7x+2830BAAAAAARZWg==";

    private const string BZip2 =
        "QlpoOTFBWSZTWWKBjoIAAAjfgAAQQADxMAMjgAo3Jx0AIABBU8jKepkA0yZPTUKAAAAAFmhhzoUIOEUS8YkTzdWhPTr7zE5nQVut"
        + "mVtsMmoZBZvxdyRThQkGKBjoIA==";

    private const string Zstandard =
        "KLUv/QRYuQEAMjAyNi8xMi8yOSAxMjowMDowMCBbSU5GT10gc2VyZjogRXZlbnRNZW1iZXJGYWlsZWQ6IG4yCt9vQtg=";

    private const string TarInZstandard =
        "KLUv/QRoXQMAwgUUGHBvDiBJm4iuZyxulOF/urvl1gD4vztPBgqw3Nh0BC3EbEZqo5J9DRud2dQqCHEUyf7xj9xWYMaNPT7rr3Op"
        + "KEv1qw3qFb7/6ty7PlMUNBkJIBC7Dlhc8HCOOq9j1F5uJQIHBTCdwhau3s2b";

    // 5 MB of zeros.
    private const string Zeros = "QlpoOTFBWSZTWabi8/QAJkvAAsAACAAACCAAMMwFKaapEUbAoijxdyRThQkKbi8/QA==";

    [Theory]
    [InlineData("n1.log.1.xz", Xz)]
    [InlineData("n1.bz2", BZip2)]
    [InlineData("n1.log.zst", Zstandard)]
    [InlineData("logs.tar.zst", TarInZstandard)]
    public async Task A_packed_file_is_read(string name, string content)
    {
        var log = await ReadAsync(name, Convert.FromBase64String(content));

        Assert.Equal(Line, Assert.Single(log.Texts));
        Assert.Equal(["n1", "n2"], log.Members.Select(member => member.Name));
        Assert.Empty(log.Omissions);
    }

    [Theory]
    [InlineData("n1.log.xz", Xz)]
    [InlineData("n1.log.bz2", BZip2)]
    [InlineData("n1.log.zst", Zstandard)]
    public async Task A_packed_file_within_an_archive_is_read(string name, string content)
    {
        var log = await ReadAsync("a.tgz", LogArchives.Pack("a.tgz", (name, Convert.FromBase64String(content))));

        Assert.Equal(Line, Assert.Single(log.Texts));
        Assert.Empty(log.Omissions);
    }

    [Theory]
    [InlineData("n1.log.xz", Xz)]
    [InlineData("n1.log.bz2", BZip2)]
    [InlineData("n1.log.zst", Zstandard)]
    public async Task A_packed_file_without_its_end_is_named(string name, string content)
    {
        var damaged = await Assert.ThrowsAsync<InvalidDataException>(
            () => ReadAsync(name, Convert.FromBase64String(content)[..^10]));

        Assert.StartsWith($"{name}: the file is damaged", damaged.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_after_the_packed_part_is_reported()
    {
        var log = await ReadAsync("n1.log.xz", [.. Convert.FromBase64String(Xz), .. "a line that was appended"u8]);

        Assert.StartsWith("n1.log.xz has data after its packed part", Assert.Single(log.Omissions));
    }

    [Theory]
    [InlineData("n1.log.xz", Xz)]
    [InlineData("n1.log.bz2", BZip2)]
    [InlineData("n1.log.zst", Zstandard)]
    public async Task Joined_files_are_all_read(string name, string content)
    {
        var part = Convert.FromBase64String(content);

        var log = await ReadAsync(name, [.. part, .. part]);

        Assert.Equal(2, log.Lines);
        Assert.Empty(log.Omissions);
    }

    [Fact]
    public async Task A_packed_file_that_expands_hugely_is_read_up_to_the_limit()
    {
        var log = await ReadAsync("n1.log.bz2", Convert.FromBase64String(Zeros));

        Assert.Contains("more than the limit", Assert.Single(log.Omissions), StringComparison.Ordinal);
    }

    private static async Task<ClusterLog> ReadAsync(string name, byte[] content)
    {
        var reader = new LogFileReader { UnpacksAllFormats = true, MaxLength = 100_000 };
        using var stream = new MemoryStream(content);
        await reader.ReadFileAsync(name, stream, advanced: null, TestContext.Current.CancellationToken);
        return reader.Log.Finish();
    }
}
