using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Node.Running;
using GossipLab.Node.Storage;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>
/// Checks the statements of docs/reference/NODE.md about the data folder: full disks, damage and backups.
/// </summary>
[RealTime]
public sealed class DataFolderTests : IAsyncDisposable
{
    private readonly NodeServers _servers = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-test").FullName;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private string Journal => Path.Combine(_folder, "state.log");

    public async ValueTask DisposeAsync()
    {
        await _servers.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_full_disk_refuses_sets_until_it_has_room_again()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "the size of files is limited with prlimit");
        using var node = new ChildNode("n1", _servers.Client, "--data", _folder) { CanLimitFiles = true };
        await node.StartAndWaitAsync();
        Assert.True(await node.SetAsync(7));

        await node.LimitFilesAsync(new FileInfo(Journal).Length + 10);
        using var refused = await _servers.Client.GetAsync(node.Of("/set/666"), Cancel);
        using var ready = await _servers.Client.GetAsync(node.Of("/readyz"), Cancel);
        var held = await node.GetAsync();
        var kept = await ReadBackupAsync();
        await node.LimitFilesAsync(null);
        await ChildNode.UntilAsync(async () =>
        {
            using var answer = await _servers.Client.GetAsync(node.Of("/readyz"), Cancel);
            return answer.IsSuccessStatusCode;
        });

        Assert.Equal((HttpStatusCode.InsufficientStorage, HttpStatusCode.ServiceUnavailable, "7"),
            (refused.StatusCode, ready.StatusCode, held));
        Assert.Contains("the value cannot be written to disk", await ready.Content.ReadAsStringAsync(Cancel));
        Assert.Equal(new StoreLoadResult(new PersistedState(7, 1, "n1", 1)), kept);
        Assert.Equal(new NamedValue(8, 2, "n1"), await node.PutAsync(8));
    }

    [Fact]
    public async Task A_node_with_an_unreadable_journal_serves_nothing_until_it_receives_the_value()
    {
        await File.WriteAllTextAsync(Journal, "garbage\n", Cancel);
        var contact = NodeServers.Quick("n1");
        var node = await _servers.StartAsync(
            NodeServers.Quick("n2") with { Join = [$"127.0.0.1:{contact.Port}"], DataFolder = _folder });
        var before = await AnswersAsync(node, "/get", "/v1/value", "/readyz");

        var member = await _servers.StartAsync(contact);
        await member.Host.SetAsync(7, cancel: Cancel);
        await _servers.UntilAsync(() => Task.FromResult(node.Host.Value?.Value == 7));
        await _servers.UntilCaughtUpAsync(node);

        Assert.All(before, answer => Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.Status));
        Assert.Contains("no line is intact", before[2].Body);
        Assert.All(await AnswersAsync(node, "/get", "/v1/value", "/readyz"), answer =>
            Assert.Equal(HttpStatusCode.OK, answer.Status));
        var status = await _servers.Client.GetFromJsonAsync<JsonElement>(
            NodeServers.AddressOf(node, "/v1/status"), Cancel);
        Assert.Contains("no line is intact", status.GetProperty("storeDamage").GetString());
        Assert.Single(Directory.GetFiles(_folder, "state.log.damaged-*"));
    }

    [Fact]
    public async Task An_old_backup_in_a_running_cluster_loses_no_newer_value_and_reuses_no_generation()
    {
        var first = await _servers.StartAsync(NodeServers.Quick("n1"));
        var settings = NodeServers.Quick("n2") with { Join = [first.Host.Options.Address], DataFolder = _folder };
        var second = await _servers.StartAsync(settings);
        await second.Host.SetAsync(1, cancel: Cancel);
        var backup = await BackUpAsync();
        await second.Host.SetAsync(2, cancel: Cancel);
        await second.Host.SetAsync(3, cancel: Cancel);
        await _servers.UntilAsync(() => Task.FromResult(first.Host.Value?.Value == 3));
        await _servers.CrashAsync(second);

        File.Delete(Path.Combine(_folder, "state.newest"));
        File.Copy(Path.Combine(backup, "state.log"), Journal, overwrite: true);
        var restored = await _servers.StartAsync(settings);
        var outcome = await restored.Host.SetAsync(4, expected: 3, Cancel);

        Assert.Equal(new SetOutcome(SetResult.Set, new NamedValue(4, 4, "n2")), outcome);
        await _servers.UntilAsync(() => Task.FromResult(first.Host.Value == outcome.Value));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(50, 0)]
    [InlineData(100, 4096)]
    public async Task A_lone_node_with_a_cut_or_padded_journal_reports_it_and_serves_the_newest_value(
        int keptPercent, int zeros)
    {
        var settings = NodeServers.Quick() with { DataFolder = _folder };
        var node = await _servers.StartAsync(settings);
        await node.Host.SetAsync(7, cancel: Cancel);
        await node.Host.SetAsync(8, cancel: Cancel);
        await _servers.CrashAsync(node);
        var whole = await File.ReadAllBytesAsync(Journal, Cancel);
        await File.WriteAllBytesAsync(
            Journal, [.. whole[..(whole.Length * keptPercent / 100)], .. new byte[zeros]], Cancel);

        var answers = await AnswersAsync(await _servers.StartAsync(settings), "/get", "/readyz", "/v1/status");

        Assert.Equal(("8", "ready\n"), (answers[0].Body, answers[1].Body));
        Assert.Contains("state.log is damaged", answers[2].Body);
    }

    // Unlike cp, .NET cannot read a file that a running node has locked.
    private async Task<string> BackUpAsync()
    {
        var backup = Directory.CreateDirectory(Path.Combine(_folder, "backup")).FullName;
        using var copy = Process.Start("cp", [Journal, backup]);
        await copy.WaitForExitAsync(Cancel);
        return backup;
    }

    private async Task<StoreLoadResult> ReadBackupAsync()
    {
        using var journal = new NodeJournal(await BackUpAsync());
        return journal.Load();
    }

    private Task<(HttpStatusCode Status, string Body)[]> AnswersAsync(NodeServer node, params string[] paths) =>
        Task.WhenAll(paths.Select(async path =>
        {
            using var answer = await _servers.Client.GetAsync(NodeServers.AddressOf(node, path), Cancel);
            return (answer.StatusCode, await answer.Content.ReadAsStringAsync(Cancel));
        }));
}
