using Xunit.Sdk;

namespace GossipLab.Tests.TestKit;

public sealed class RequiredProgramTests : IDisposable
{
    private const string Name = "gossiplab-no-such-program";

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-cache-").FullName;
    private readonly EmptyProgramPackage _package = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_program_in_PATH_is_not_fetched()
    {
        var dotnet = NewRun() with { Name = "dotnet" };

        Assert.True(File.Exists(await dotnet.FindOrSkipAsync()));
        Assert.Equal(0, _package.UnpackCount);
    }

    [Fact]
    public async Task A_missing_program_is_unpacked_into_the_cache_once_for_all_test_runs()
    {
        var first = await NewRun().FindOrSkipAsync();
        var second = await NewRun().FindOrSkipAsync();

        Assert.StartsWith(_folder, first);
        Assert.Equal(first, second);
        Assert.Equal(1, _package.UnpackCount);
    }

    [Fact]
    public async Task A_program_is_not_used_while_another_test_run_unpacks_it()
    {
        var download = new TaskCompletionSource();
        _package.Completion = download.Task;
        var other = NewRun().FindOrSkipAsync();

        var early = NewRun().Find();
        download.SetResult();

        Assert.Null(early);
        Assert.Equal(await other, NewRun().Find());
    }

    [Fact]
    public async Task A_failed_download_skips_the_test_with_the_reason_and_leaves_no_files()
    {
        _package.Completion = Task.FromException(new IOException("no network"));

        var reason = await SkipReasonAsync(NewRun());

        Assert.Equal($"This test needs {Name}: no network. Install it with: get example", reason);
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    [Fact]
    public async Task With_fetching_off_a_missing_program_skips_the_test()
    {
        var reason = await SkipReasonAsync(NewRun(fetch: "off"));

        Assert.Contains("GOSSIPLAB_TEST_FETCH is off", reason);
        Assert.Equal(0, _package.UnpackCount);
    }

    [Fact]
    public async Task With_fetching_off_a_program_in_the_cache_is_used()
    {
        var fetched = await NewRun().FindOrSkipAsync();

        Assert.Equal(fetched, NewRun(fetch: "off").Find());
    }

    [Fact]
    public async Task An_unknown_value_of_the_fetch_setting_is_an_error()
    {
        var error = await Assert.ThrowsAsync<FormatException>(NewRun(fetch: "no").FindOrSkipAsync);

        Assert.Equal("GOSSIPLAB_TEST_FETCH must be on or off. It is \"no\".", error.Message);
        Assert.Equal(0, _package.UnpackCount);
    }

    [Fact]
    public async Task A_missing_mandatory_program_fails_the_test()
    {
        var mandatory = NewRun(fetch: "off") with { IsMandatory = true };

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(mandatory.FindOrSkipAsync);

        Assert.Contains(Name, failure.Message);
    }

    private RequiredProgram NewRun(string? fetch = null) =>
        new(Name, _package) { Cache = new ProgramCache(_folder, fetch), IsMandatory = false };

    private static async Task<string> SkipReasonAsync(RequiredProgram program)
    {
        try
        {
            return $"not skipped: {await program.FindOrSkipAsync()}";
        }
        catch (SkipException skipped) // Assert.Throws does not catch it, and this test would be skipped.
        {
            return skipped.Message[skipped.Message.IndexOf("This test", StringComparison.Ordinal)..];
        }
    }

    // The tests with Serf, Redis, Consul and Nomad use the real kinds of packages.
    private sealed class EmptyProgramPackage : IProgramPackage
    {
        public string Id => "example";

        public string InstallCommand => "get example";

        public int UnpackCount { get; private set; }

        public Task Completion { get; set; } = Task.CompletedTask;

        public Task UnpackAsync(string folder)
        {
            UnpackCount++;
            WriteCode(Directory.CreateDirectory(Path.Combine(folder, "bin")).FullName);
            return Completion;
        }

        private static void WriteCode(string bin) =>
            File.WriteAllText(Path.Combine(bin, OperatingSystem.IsWindows() ? $"{Name}.exe" : Name), "");
    }
}
