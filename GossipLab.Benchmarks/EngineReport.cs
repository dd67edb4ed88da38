using System.Globalization;
using System.Text;

namespace GossipLab.Benchmarks;

/// <summary>Prints the results as they arrive and writes them to the document after a full run.</summary>
internal sealed class EngineReport
{
    private const string Document = """
        # Simulator performance

        Written by `dotnet run -c Release --project GossipLab.Benchmarks -- engine`. The simulator runs the same node
        code as real processes; there is no second implementation. Each line is the median of several runs after a
        warm-up, without observers.

        * An event is a timer that its node handles, or a delivered message. Timers without an effect (the tick of a
          node that has nothing to send, the timeout of an answered probe) are skipped and not counted. Messages that
          tell their receiver nothing new (a push of the value that it has, gossip whose updates it has received) count
          as delivered: without observers they are not queued, and the node is not called. The line "redundant queued"
          shows the cost without this optimization. Pings that are answered in time are not queued either, if neither
          node has updates to send.
        * "push f=2": one value is set. Every node that has it sends it to two others every 2 s, with a latency of 10 to
          100 ms, until all nodes have it. The naive engine (`NaiveEngine.cs`) is a `PriorityQueue` of closures with the
          same random draws, and therefore the same events. The ratio compares the time of whole runs; the engines
          alternate.
        * With 1,000,000 nodes the naive engine runs once.
        * The creation of the nodes is measured only in the sweep.
        * Times are those of one thread, but other programs on the machine share its cache and memory: the results of
          the larger runs vary by a third.

        """;

    private const string Bounds = """

        ## Limiting factors

        The "memory" lines show the cost of reading one cache line (64 bytes) from 200 MB: with dependent reads, and
        with parallel reads as for prefetching. On a shared machine these costs differ by half from hour to hour, and so
        does the cost of everything that does not fit into the caches: compare only lines of the same run.

        * Push with 100,000 and 1,000,000 nodes: the part that does not depend on memory is the time per event with
          1,000 nodes. The nodes lie in memory in the order of their ticks. Finding a node by its number, and the
          receiver of a push that tells something new, are cache misses; several are loaded in parallel. "no prefetch"
          shows the cost without both optimizations.
        * Churn with 10,000 nodes: a packet carries 7.9 updates, because each node sends each update twenty times. Six
          of ten packets contain nothing new for their receiver and are only counted. The other events read the queues,
          suspicions and timers of a node. These take 75 MB, several times the size of the processor's caches, so half
          of the cost of an event is waiting for memory: with 1,000 nodes and the same number of deaths it costs half.
        * Partition with 1,000 nodes: each half learns of 500 deaths, each from up to 500 senders.
        * Settings search (150 nodes, 2 % loss, 3 overloaded): a run of 173 simulated seconds fires 81,000 timers
          and sends 199,000 messages. 105,000 of these are gossip that tells nothing new, and 30,000 belong to pings
          that are answered in time; neither are queued. What remains are 46,000 ticks that send gossip (a quarter
          of the time), 26,000 probes (an eighth) and 52,000 messages with updates to read or to return (a third).
          With overloaded members, there are nearly always updates to spread.
        """;

    public List<Figure> Figures { get; } = [];

    private static string Machine => FormattableString.Invariant(
        $"{Environment.ProcessorCount} processors, .NET {Environment.Version}, {ThreadClock.Name}");

    public static void Begin()
    {
        Console.WriteLine($"{Machine}, medians after a warm-up");
        Console.WriteLine($"{"workload",-28}{"nodes",10}{"events",13}{"skipped",12}{"ns/event",12}{"x real time",13}"
            + $"{"B/event",11}{"B/node",9}  note");
    }

    public void Add(Figure figure)
    {
        Figures.Add(figure);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"{figure.Workload,-28}{figure.Nodes,10:N0}{figure.Events,13:N0}{figure.SkippedTimers,12:N0}"
            + $"{figure.NanosecondsPerEvent,12:0.0}{figure.TimesRealTime,13:0.0}{figure.BytesPerEvent,11:0.0}"
            + $"{figure.BytesPerNode,9:0}  {figure.Note}"));
    }

    public void Add(IEnumerable<Figure> figures)
    {
        foreach (var figure in figures)
        {
            Add(figure);
        }
    }

    public void WriteDocument()
    {
        var text = new StringBuilder(Document);
        text.Append(CultureInfo.InvariantCulture, $"\nMeasured on {Machine}.\n\n");
        text.Append("| workload | nodes | events | skipped | ns/event | x real time | B/event | B/node | |\n");
        text.Append("|---|---|---|---|---|---|---|---|---|\n");
        foreach (var figure in Figures)
        {
            text.Append(CultureInfo.InvariantCulture,
                $"| {figure.Workload} | {figure.Nodes:N0} | {figure.Events:N0} | {figure.SkippedTimers:N0} | "
                + $"{figure.NanosecondsPerEvent:0.0} | {figure.TimesRealTime:0.0} | {figure.BytesPerEvent:0.0} | "
                + $"{figure.BytesPerNode:0} | {figure.Note} |\n");
        }

        text.Append(Bounds);
        BenchmarkDocument.WriteEngine(text.ToString());
    }
}
