using System.Reflection;
using GossipLab.Tests.TestKit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestFramework(typeof(RepeatingTestFramework))]

namespace GossipLab.Tests.TestKit;

/// <summary>
/// xUnit, with overlapping waits and a second attempt for tests with <see cref="RealTimeAttribute"/>.
/// </summary>
/// <param name="configFile">The configuration file of the run, if there is one.</param>
public sealed class RepeatingTestFramework(string? configFile) : XunitTestFramework(configFile)
{
    private readonly string? _configFile = configFile;

    protected override ITestFrameworkExecutor CreateExecutor(Assembly assembly) =>
        new Executor(new XunitTestAssembly(assembly, _configFile));

    private sealed class Executor(IXunitTestAssembly assembly) : XunitTestFrameworkExecutor(assembly)
    {
        private const int MaxSecondAttempts = 5;

        public override async ValueTask RunTestCases(IReadOnlyCollection<IXunitTestCase> testCases, IMessageSink sink,
            ITestFrameworkExecutionOptions options, CancellationToken cancellationToken)
        {
            ExternalProcess.StartFaster();

            // Browsers may cache the files of every dashboard of this run, as they do for a published one.
            Environment.SetEnvironmentVariable("EnableStaticAssetsDevelopmentCaching", "true");
            var attempts = new SecondAttempts(MaxSecondAttempts);
            IReadOnlyCollection<IXunitTestCase> tests = [.. testCases.Select(one => IsRealTime(one)
                ? new RepeatableTestCase((XunitTestCase)one, attempts) : one)];
            await using var run = new OverlappingTestRunner.Context(
                TestAssembly, tests, sink, (options, cancellationToken));
            await new OverlappingTestRunner().RunAsync(run);
        }

        // A case of several tests, which has data that cannot be written as text, has no second attempt.
        private static bool IsRealTime(IXunitTestCase one) => one.GetType() == typeof(XunitTestCase)
            && (one.TestClass.Class.IsDefined(typeof(RealTimeAttribute))
                || one.TestMethod.Method.IsDefined(typeof(RealTimeAttribute)));
    }
}
