using System.Security.Claims;
using System.Text;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Web.Features.Diagnose;

namespace GossipLab.Tests.Web.Features;

/// <summary>Reading the logs of several visitors.</summary>
public sealed class LogUploadTests
{
    private static readonly byte[] Line =
        Encoding.UTF8.GetBytes("2026/12/24 12:05:06 [INFO] memberlist: Suspect n3 has failed, no acks received\n");

    [Theory]
    [InlineData("a1 a2 b3 b4", "c5", true)]
    [InlineData("a1 a2 a3", "a4", true)]
    [InlineData("a1", "a1", true)]
    [InlineData("a1 a1 a1 a1", "a2", false)]
    [InlineData("a1 a2 a3 a4", "b5", false)]
    public async Task Slow_uploads_of_one_visitor_or_address_do_not_take_all_places(
        string slow, string next, bool mustWait)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var rig = new SchedulerRig();
        using var places = new DiagnosisPlaces();
        var sent = new TaskCompletionSource();
        var opened = 0;
        var first = slow.Split(' ').Select(StartAsync).ToList();
        var openedBefore = opened;

        var last = StartAsync(next);
        Assert.Equal(mustWait, opened == openedBefore);
        sent.SetResult();

        Assert.Equal(1, (await last).Diagnosis.Log.KnownLines);
        await Task.WhenAll(first);

        // The letter is the address of a visitor.
        async Task<LogResult> StartAsync(string visitor)
        {
            var claims = new ClaimsIdentity([new(Visitor.IdClaim, visitor), new(Visitor.AddressClaim, visitor[..1])]);
            var runs = new VisitorRuns(rig.Scheduler, Visitor.Of(new(claims)), TimeProvider.System);
            return await LogUpload.DiagnoseAsync(
                [new LogUpload("n1.log", Line.Length, _ => OpenAsync())], runs, places, (_, _) => { }, cancel);
        }

        async IAsyncEnumerable<Stream> OpenAsync()
        {
            Interlocked.Increment(ref opened);
            await sent.Task;
            yield return new MemoryStream(Line);
        }
    }
}
