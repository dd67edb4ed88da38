using System.Globalization;

namespace GossipLab.Services.Scheduling;

/// <summary>The texts about sweeps and searches that run or wait.</summary>
internal static class JobText
{
    public const string Cancel = "Cancel";
    public const string KeepsRunning = "Keep running when I leave";
    public const string OfAnother = "Started by another visitor";
    public const string Running = "running";

    public static string Waiting(int position) => string.Create(
        CultureInfo.InvariantCulture, $"waiting, position {position:N0} in the queue");

    public static string Left(TimeSpan? left) => left switch
    {
        null => "",
        { TotalMinutes: < 2 } => string.Create(
            CultureInfo.InvariantCulture, $", about {Math.Ceiling(left.Value.TotalSeconds):0} s left"),
        { TotalHours: < 2 } => string.Create(
            CultureInfo.InvariantCulture, $", about {Math.Ceiling(left.Value.TotalMinutes):0} min left"),
        _ => string.Create(
            CultureInfo.InvariantCulture, $", about {Math.Ceiling(left.Value.TotalHours):N0} h left"),
    };

    public static string CancelOf(string name) => $"Cancel {name}";

    public static string TooManyOfVisitor(int count) => string.Create(CultureInfo.InvariantCulture,
        $"You have {count:N0} unfinished sweeps and searches. Cancel one, or wait until one has finished.");

    public static string TooManyOfAddress(int count) => string.Create(CultureInfo.InvariantCulture,
        $"Visitors with your IP address have {count:N0} unfinished sweeps and searches. Try again later.");

    public static string TooManyOfServer(int count) => string.Create(CultureInfo.InvariantCulture,
        $"This server has {count:N0} unfinished sweeps and searches, its maximum. Try again in a few minutes.");
}
