using GossipLab.Core.Hosting;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;

namespace GossipLab.Screens.Hosting;

/// <summary>Measures runs on the one thread of a browser's worker, one in each turn. Labs tick between them.</summary>
/// <param name="time">The clock.</param>
internal sealed class TurnScheduler(TimeProvider time) : IRunScheduler
{
    /// <inheritdoc/>
    public TimeSpan MaxAnswerTime { get; } = TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    public IRunJob SubmitAnswer(VisitorId owner, IRunSource source)
    {
        var job = new Job(owner, source, time);
        job.RunAsync().Observe();
        return job;
    }

    /// <summary>Finds none: whoever submits a job here waits for it, and nobody shares it.</summary>
    public IRunJob? Find(IRunSource source, VisitorId visitor) => null;

    private sealed class Job(VisitorId owner, IRunSource source, TimeProvider time) : IRunJob, IDisposable
    {
        // A timer lets the worker take its messages first.
        private static readonly TimeSpan BetweenTurns = TimeSpan.FromMilliseconds(1);

        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private bool _isCanceled;

        public VisitorId Owner => owner;

        public IRunSource Source => source;

        public Task Ended => _ended.Task;

        public bool IsRunning => !Ended.IsCompleted;

        public Exception? Failure { get; private set; }

        public TimeSpan UsedTime { get; private set; }

        public int Position => 0;

        public bool KeepsRunning { get; set; }

        public IDisposable RegisterPage(Visitor visitor) => this;

        public void Cancel() => _isCanceled = true;

        // The page of the job is closed.
        public void Dispose() => Cancel();

        public async Task RunAsync()
        {
            try
            {
                while (!source.IsComplete && !_isCanceled)
                {
                    await Task.Delay(BetweenTurns, time);
                    var start = time.GetTimestamp();
                    source.MeasureNext(() => _isCanceled);
                    UsedTime += time.GetElapsedTime(start);
                }
            }
#pragma warning disable CA1031 // Whoever waits for the job throws it again.
            catch (Exception failure)
#pragma warning restore CA1031
            {
                Failure = failure;
            }

            _ended.SetResult();
        }
    }
}
