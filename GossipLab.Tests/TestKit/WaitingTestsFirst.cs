using GossipLab.Tests.Browser;
using GossipLab.Tests.TestKit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(WaitingTestsFirst))]

namespace GossipLab.Tests.TestKit;

/// <summary>
/// Starts the tests first that wait for browsers and other processes, the longest before the others. No processor is
/// idle while a long test runs last.
/// </summary>
public sealed class WaitingTestsFirst : ITestCollectionOrderer
{
    private const string Browser = "GossipLab.Tests.Browser.";

    // One of these classes plays all steps in five places, which takes two minutes.
    private const string Pages = "GossipLab.Tests.Web.Pages.";

    // These tests run last. They keep the syntax trees of all files, which make every full garbage collection slow.
    private const string Conventions = "GossipLab.Tests.Conventions.";

    private static readonly string[] Waiting =
    [
        "GossipLab.Tests.Deploy.", "GossipLab.Tests.Membership.", "GossipLab.Tests.Node.",
        "GossipLab.Tests.Services.RealClusters.", "GossipLab.Tests.Core.Hosting.", "GossipLab.Tests.Benchmarks.",
        "GossipLab.Tests.Cli.",
    ];

    /// <summary>Returns whether the tests of a class wait for other processes most of the time.</summary>
    internal static bool Waits(ITestCollection collection) => PlaceOf(collection) < Waiting.Length;

    /// <summary>
    /// Returns whether a class must not run beside others that use the processors. Scripts run at a low priority, so
    /// they then get a few percent of a processor, and a check of two seconds takes more than a minute.
    /// </summary>
    internal static bool NeedsIdleProcessors(ITestCollection collection) =>
        collection.TestCollectionDisplayName.Contains(Browser + nameof(BuildJourneys), StringComparison.Ordinal);

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderBy(one => PlaceOf(one)).ThenBy(one => one.TestCollectionDisplayName)];

    // The display name of a collection contains the name of its class.
    private static int PlaceOf(ITestCollection collection)
    {
        bool IsIn(string space) => collection.TestCollectionDisplayName.Contains(space, StringComparison.Ordinal);

        var place = Array.FindIndex(Waiting, IsIn);
        if (place >= 0)
        {
            return place;
        }

        if (IsIn(Browser) || IsIn(Pages))
        {
            return Waiting.Length;
        }

        return Waiting.Length + (IsIn(Conventions) ? 2 : 1);
    }
}
