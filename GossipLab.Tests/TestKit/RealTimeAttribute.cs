using System.Reflection;
using Xunit.v3;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// Marks tests that wait for a browser, a server, another process or the clock. They start first. Those with a browser
/// run a second time if they fail: see <see cref="RepeatableTestCase"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class RealTimeAttribute : BeforeAfterTestAttribute, ITraitAttribute
{
    /// <summary>Name of the file with the failure of the first attempt.</summary>
    public const string AttachmentName = "failed at the first attempt";

    /// <summary>The trait, for filters: <c>dotnet test --filter-not-trait "time=real"</c>.</summary>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("time", "real")];

    /// <inheritdoc/>
    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        ArgumentNullException.ThrowIfNull(test);
        if (test.TestCase is RepeatableTestCase { FirstFailure: { } failure })
        {
            TestContext.Current.AddWarning($"Second attempt. The first one failed: {failure}");
            TestContext.Current.AddAttachment(AttachmentName, failure);
        }
    }
}
