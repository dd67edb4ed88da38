using System.Buffers.Binary;
using System.Reflection;
using System.Reflection.Emit;
using GossipLab.Core.Hosting;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>
/// Nobody would learn that a discarded task has failed. The name of a method does not tell whether it returns a task,
/// so these tests read the compiled code, which also contains the components and all lambdas.
/// </summary>
public sealed class DiscardedTaskTests
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes).GetFields()
        .Select(field => field.GetValue(null)).OfType<OpCode>().ToDictionary(code => code.Value);

    [Fact]
    public void No_compiled_method_of_the_product_discards_a_task()
    {
        var product = Directory.GetFiles(AppContext.BaseDirectory, "*.dll")
            .Where(path => Path.GetFileName(path).StartsWith("GossipLab.", StringComparison.OrdinalIgnoreCase))
            .Select(Assembly.LoadFrom)
            .Where(assembly => assembly != typeof(DiscardedTaskTests).Assembly).ToList();

        Assert.Equal(Repository.Projects.Count - 1, product.Count);
        Faults.AssertNone(
            from type in product.SelectMany(assembly => assembly.GetTypes())
            where type != typeof(BackgroundTask)
            from method in MethodsThatDiscardTasks(type)
            select $"{type.FullName}.{method}: await the task, or call Observe");
    }

    [Fact]
    public void Every_way_to_discard_a_task_is_found() => Assert.Equal(
        ["Assigned", "Conditional", "Generic", "OfValueType", "Statement"],
        MethodsThatDiscardTasks(typeof(Samples)).Order());

    private static IEnumerable<string> MethodsThatDiscardTasks(Type type) =>
        from method in type.GetMethods(Declared).Concat<MethodBase>(type.GetConstructors(Declared))
        where DiscardsTask([.. CallsOf(method)])
        select method.Name;

    // The result of "await Task.WhenAny" is no new task: it is one of the arguments.
    private static bool DiscardsTask(List<Call> calls)
    {
        var awaitsAny = calls.Exists(call => call.Method.Name == nameof(Task.WhenAny));
        return calls.Where(call => call.IsDiscarded && IsTask(call.Method.ReturnType))
            .Any(call => !(awaitsAny && call.Method.Name == "GetResult"));
    }

    private static IEnumerable<Call> CallsOf(MethodBase method)
    {
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var at = 0;
        while (at < code.Length)
        {
            var isLong = code[at] == 0xFE;
            var instruction = Codes[isLong ? BinaryPrimitives.ReadInt16BigEndian(code.AsSpan(at)) : code[at]];
            var operand = at + instruction.Size;
            at = operand + SizeOf(instruction.OperandType, code.AsSpan(operand));
            var isCall = instruction == OpCodes.Call || instruction == OpCodes.Callvirt;
            if (isCall && Called(method, code, operand) is MethodInfo called)
            {
                yield return new Call(called, IsDiscarded: code[at] == OpCodes.Pop.Value);
            }
        }
    }

    private static MethodBase? Called(MethodBase caller, byte[] code, int operand) => caller.Module.ResolveMethod(
        BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(operand)),
        caller.DeclaringType?.GetGenericArguments(),
        caller.IsGenericMethod ? caller.GetGenericArguments() : null);

    private static int SizeOf(OperandType type, ReadOnlySpan<byte> operand) => type switch
    {
        OperandType.InlineNone => 0,
        OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
        OperandType.InlineVar => 2,
        OperandType.InlineI8 or OperandType.InlineR => 8,
        OperandType.InlineSwitch => 4 + (4 * BinaryPrimitives.ReadInt32LittleEndian(operand)),
        _ => 4,
    };

    // Also the results of ConfigureAwait.
    private static bool IsTask(Type type) => type.GetMethod(nameof(Task.GetAwaiter), Type.EmptyTypes) is not null;

    private sealed record Call(MethodInfo Method, bool IsDiscarded);

    private static class Samples
    {
        public static void Assigned(Func<Task> changed) => _ = changed();

        public static void Statement(Func<Task<int>> changed) => changed();

        public static void Conditional(Func<Task>? changed) => changed?.Invoke();

        public static void Generic<T>(Func<Task<T>> changed) => _ = changed();

        public static void OfValueType(Task task) => _ = task.ConfigureAwait(false);

        public static void Observed(Func<Task> changed) => changed().Observe();

        public static void NoTask(Func<int> count) => _ = count();
    }
}
