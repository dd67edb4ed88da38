using System.Reflection;
using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks;

/// <summary>Measures the memory of a simulated cluster by type, by following all references.</summary>
public sealed class MemoryCensus
{
    private const int Nodes = 10_000;
    private const int ArrayHeaderBytes = 24;
    private const BindingFlags Fields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly HashSet<object> _seen = new(ReferenceEqualityComparer.Instance);
    private readonly Stack<object> _open = [];
    private readonly Dictionary<Type, long> _bytes = [];

    private MemoryCensus()
    {
    }

    /// <summary>Prints the bytes per node of an idle cluster and of one with churn.</summary>
    public static void Run()
    {
        var idle = Measure(WorkloadScenarios.Idle(Nodes), seconds: 32);
        var churn = Measure(WorkloadScenarios.WithChurn(Nodes, TimeSpan.FromSeconds(68)), seconds: 68);
        Console.WriteLine("| type | idle | churn |\n|---|--:|--:|");
        foreach (var (type, bytes) in churn.Where(entry => entry.Value >= 4 * Nodes).OrderBy(entry => -entry.Value))
        {
            Print(NameOf(type), idle.GetValueOrDefault(type), bytes);
        }

        Print("all", idle.Values.Sum(), churn.Values.Sum());
    }

    private static void Print(string name, long idle, long churn) =>
        Console.WriteLine(FormattableString.Invariant($"| {name} | {idle / Nodes:N0} | {churn / Nodes:N0} |"));

    private static string NameOf(Type type)
    {
        if (type.GetElementType() is { } element)
        {
            return NameOf(element) + "[]";
        }

        return (type.DeclaringType is { } outer ? outer.Name + "." : "") + type.Name
            + string.Concat(type.GenericTypeArguments.Select(argument => $"<{argument.Name}>"));
    }

    private static Dictionary<Type, long> Measure(Scenario scenario, int seconds)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.Zero + TimeSpan.FromSeconds(seconds));
        return BytesByType(cluster);
    }

    /// <summary>Returns the memory of all objects that can be reached from one, except through delegates.</summary>
    public static Dictionary<Type, long> BytesByType(object root)
    {
        var census = new MemoryCensus();
        census._open.Push(root);
        while (census._open.TryPop(out var next))
        {
            census.Visit(next);
        }

        return census._bytes;
    }

    private void Visit(object value)
    {
        var type = value.GetType();
        if (value is Delegate or string || (!type.IsValueType && !_seen.Add(value)))
        {
            return;
        }

        _bytes[type] = _bytes.GetValueOrDefault(type) + (type.IsValueType ? 0 : BytesOf(value));
        var parts = type.GetElementType() is { } element && HasReferences(element)
            ? ((Array)value).Cast<object?>()
            : type.GetFields(Fields).Where(part => HasReferences(part.FieldType)).Select(part => part.GetValue(value));
        foreach (var part in parts.OfType<object>())
        {
            _open.Push(part);
        }
    }

    private static bool HasReferences(Type type) =>
        !type.IsValueType || (!type.IsPrimitive && type.GetFields(Fields).Any(part => HasReferences(part.FieldType)));

    private static long BytesOf(object value)
    {
        if (value is Array array && array.GetType().GetElementType() is { } element)
        {
            return ArrayHeaderBytes + array.LongLength * RuntimeHelpers.SizeOf(element.TypeHandle);
        }

        // The first call for a type also allocates a cache.
        GC.KeepAlive(RuntimeHelpers.GetUninitializedObject(value.GetType()));
        var before = GC.GetAllocatedBytesForCurrentThread();
        GC.KeepAlive(RuntimeHelpers.GetUninitializedObject(value.GetType()));
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
