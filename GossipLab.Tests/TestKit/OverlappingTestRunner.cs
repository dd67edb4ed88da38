using Xunit.Sdk;
using Xunit.v3;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// Runs test classes that wait for other processes beside those that use the processors. One after the other, they
/// would leave the processors idle for minutes.
/// </summary>
internal sealed class OverlappingTestRunner : XunitTestAssemblyRunnerBase<
    OverlappingTestRunner.Context, IXunitTestAssembly, IXunitTestCollection, IXunitTestCase>
{
    /// <summary>Runs the tests of a context.</summary>
    public async Task RunAsync(Context context)
    {
        await context.InitializeAsync();
        context.QueueClasses();
        await Run(context);
    }

    /// <summary>The tests of a run. All classes are started at once and wait here for their turn.</summary>
    internal sealed class Context(
        IXunitTestAssembly assembly, IReadOnlyCollection<IXunitTestCase> tests, IMessageSink sink,
        (ITestFrameworkExecutionOptions Options, CancellationToken Cancel) run)
        : XunitTestAssemblyRunnerBaseContext<IXunitTestAssembly, IXunitTestCollection, IXunitTestCase>(
            assembly, tests, sink, run.Options, run.Cancel)
    {
        private const int MaxWaiting = 2;

        private readonly SemaphoreSlim _waiting = new(MaxWaiting);
        private readonly Dictionary<string, Task> _turns = [];
        private SemaphoreSlim? _busy;

        // More classes at once keep each page and process alive for longer, and these use the processor all the time.
        private SemaphoreSlim Busy => _busy ??= new(MaxParallelThreads);

        /// <summary>Decides the order. The threads that start the classes would reach the queue in any order.</summary>
        public void QueueClasses()
        {
            var classes = TestCases.Select(test => test.TestCollection).DistinctBy(one => one.UniqueID).ToList();
            foreach (var one in new WaitingTestsFirst().OrderTestCollections(classes))
            {
                var places = Enumerable.Repeat(PlacesOf(one), CountPlaces(one));
                _turns[one.UniqueID] = Task.WhenAll(places.Select(WaitAsync));
            }

            Task WaitAsync(SemaphoreSlim places) => places.WaitAsync(CancellationTokenSource.Token);
        }

        public override async ValueTask<RunSummary> RunTestCollection(
            IXunitTestCollection testCollection, IReadOnlyCollection<IXunitTestCase> testCases)
        {
            await _turns[testCollection.UniqueID];
            try
            {
                return await base.RunTestCollection(testCollection, testCases);
            }
            finally
            {
                PlacesOf(testCollection).Release(CountPlaces(testCollection));
            }
        }

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            _waiting.Dispose();
            _busy?.Dispose();
        }

        protected override ExecutionScheduler CreateScheduler() => ExecutionScheduler.CreateUnlimited();

        private int CountPlaces(ITestCollection collection) =>
            WaitingTestsFirst.NeedsIdleProcessors(collection) ? MaxParallelThreads : 1;

        private SemaphoreSlim PlacesOf(ITestCollection collection) =>
            WaitingTestsFirst.Waits(collection) ? _waiting : Busy;
    }
}
