using System.Reflection;
using GossipLab.Tests.Browser;
using GossipLab.Tests.TestKit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestFramework(typeof(RepeatingTestFramework))]

namespace GossipLab.Tests.TestKit;

/// <summary>
/// xUnit, with overlapping waits and a second attempt for tests that use a browser.
/// </summary>
/// <param name="configFile">The configuration file of the run, if there is one.</param>
public sealed class RepeatingTestFramework(string? configFile) : XunitTestFramework(configFile)
{
    private readonly string? _configFile = configFile;

    /// <summary>
    /// Returns whether the tests of a class use a browser. A failure of any other test counts at once: second attempts
    /// have hidden races in the product.
    /// </summary>
    public static bool MayRunTwice(Type tests) => tests.GetConstructors()
        .Any(constructor => constructor.GetParameters().Any(one => one.ParameterType == typeof(BrowserFixture)));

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

            // A case of several tests, which has data that cannot be written as text, has no second attempt.
            IReadOnlyCollection<IXunitTestCase> tests = [.. testCases.Select(one =>
                one.GetType() == typeof(XunitTestCase) && MayRunTwice(one.TestClass.Class)
                    ? new RepeatableTestCase((XunitTestCase)one, attempts) : one)];
            await using var run = new OverlappingTestRunner.Context(
                TestAssembly, tests, sink, (options, cancellationToken));
            await new OverlappingTestRunner().RunAsync(run);
        }
    }
}
