using System.Runtime.CompilerServices;
using Xunit.Sdk;
using Xunit.v3;

namespace GossipLab.Tests.TestKit;

public sealed class RepeatableTestCaseTests
{
    [Fact]
    public async Task A_test_that_passes_at_the_second_attempt_passes_and_shows_its_first_failure()
    {
        using var results = await RunAsync(nameof(Sample.Fails_once), attempts: 1);

        var passed = Assert.Single(results.Messages.OfType<ITestPassed>());
        Assert.StartsWith("Second attempt. The first one failed: too slow", Assert.Single(passed.Warnings ?? []));
        Assert.Null(results.Failure);
    }

    [Fact]
    public async Task A_test_that_fails_twice_fails_once()
    {
        using var results = await RunAsync(nameof(Sample.Fails_always), attempts: 1);

        Assert.Single(results.Messages.OfType<ITestFailed>());
    }

    [Fact]
    public async Task After_the_last_second_attempt_of_a_run_a_failure_counts_at_once()
    {
        using var results = await RunAsync(nameof(Sample.Fails_once), attempts: 0);

        Assert.StartsWith("too slow", results.Failure, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_tests_with_a_browser_get_a_second_attempt()
    {
        var repeated = typeof(Sample).Assembly.GetTypes().Where(RepeatingTestFramework.MayRunTwice);

        Assert.Equal(["GossipLab.Tests.Browser"], repeated.Select(type => type.Namespace).Distinct());
    }

    private static async Task<HeldMessages> RunAsync(string method, int attempts)
    {
        var collection = new XunitTestCollection(
            new XunitTestAssembly(typeof(Sample).Assembly, null), null, disableParallelization: false, "sample");
        var test = new XunitTestMethod(
            new XunitTestClass(typeof(Sample), collection), typeof(Sample).GetMethod(method)!, []); // It exists.
        ISelfExecutingXunitTestCase repeatable = new RepeatableTestCase(
            new XunitTestCase(test, method, method, @explicit: false), new SecondAttempts(attempts));
        var results = new HeldMessages();
        using var cancel = new CancellationTokenSource();

        await repeatable.Run(ExplicitOption.Off, results, [new StrongBox<int>()], new ExceptionAggregator(), cancel,
            ParallelMode.None, ExecutionScheduler.CreateUnlimited(), new FixtureMappingManager("sample"));

        return results;
    }

    [RealTime]
    private sealed class Sample(StrongBox<int> attempts)
    {
        public void Fails_once() => Assert.True(++attempts.Value > 1, "too slow");

        public void Fails_always() => Assert.True(attempts.Value > 1, "wrong");
    }
}
