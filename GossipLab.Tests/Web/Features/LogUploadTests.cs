using System.Text;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Web.Features.Diagnose;

namespace GossipLab.Tests.Web.Features;

/// <summary>Reading the logs of several visitors.</summary>
public sealed class LogUploadTests
{
    private static readonly byte[] Line =
        Encoding.UTF8.GetBytes("2026/12/24 12:05:06 [INFO] memberlist: Suspect n3 has failed, no acks received\n");

    [Fact]
    public async Task A_busy_server_reads_the_logs_of_the_next_visitor_later()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var rig = new SchedulerRig();
        using var opened = new SemaphoreSlim(0);
        var others = new TaskCompletionSource();
        var first = Enumerable.Range(0, LogUpload.MaxParallel).Select(_ => StartAsync()).ToList();
        foreach (var _ in first)
        {
            await opened.WaitAsync(cancel);
        }

        var next = StartAsync();
        Assert.Equal(0, opened.CurrentCount);
        others.SetResult();

        Assert.Equal(1, (await next).Diagnosis.Log.KnownLines);
        await Task.WhenAll(first);

        Task<LogResult> StartAsync() => LogUpload.DiagnoseAsync(
            [new LogUpload("n1.log", Line.Length, _ => OpenAsync())], rig.Runs, (_, _) => { }, cancel);

        async IAsyncEnumerable<Stream> OpenAsync()
        {
            opened.Release();
            await others.Task;
            yield return new MemoryStream(Line);
        }
    }
}
