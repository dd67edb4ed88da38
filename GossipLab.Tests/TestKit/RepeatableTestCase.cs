using System.Diagnostics.CodeAnalysis;
using Xunit.Sdk;
using Xunit.v3;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// A test that runs a second time if it fails. On a busy machine, a browser can be too slow once. The
/// result of the second attempt counts, and the failure of the first one is reported as a warning.
/// </summary>
/// <param name="original">The discovered test.</param>
/// <param name="attempts">The number of second attempts that are left.</param>
[SuppressMessage("Extensibility", "xUnit3001", Justification = "Created for one run and never stored.")]
public sealed class RepeatableTestCase(XunitTestCase original, SecondAttempts attempts)
    : XunitTestCase(original.TestMethod, original.TestCaseDisplayName, original.UniqueID, original.Explicit,
        original.TestLabel, original.DisableParallelization, original.SkipExceptions, original.SkipReason,
        original.SkipType, original.SkipUnless, original.SkipWhen, original.Traits, original.TestMethodArguments,
        original.SourceFilePath, original.SourceLineNumber, original.Timeout), ISelfExecutingXunitTestCase
{
    /// <summary>Why the first attempt failed, with stack traces. Null during the first attempt.</summary>
    public string? FirstFailure { get; private set; }

    async ValueTask<RunSummary> ISelfExecutingXunitTestCase.Run(
        ExplicitOption explicitOption, IMessageBus messageBus, object?[] constructorArguments,
        ExceptionAggregator aggregator, CancellationTokenSource cancellationTokenSource, ParallelMode parallelMode,
        ExecutionScheduler scheduler, FixtureMappingManager methodFixtureMappings)
    {
        using var held = new HeldMessages();
        var summary = await AttemptAsync(held);
        if (held.Failure is not { } failure || !attempts.TryTake())
        {
            held.PassTo(messageBus);
            return summary;
        }

        FirstFailure = failure;
        return await AttemptAsync(messageBus);

        ValueTask<RunSummary> AttemptAsync(IMessageBus bus) => XunitRunnerHelper.RunXunitTestCase(
            this, bus, cancellationTokenSource, parallelMode, scheduler, aggregator.Clone(), explicitOption,
            constructorArguments, methodFixtureMappings);
    }
}
