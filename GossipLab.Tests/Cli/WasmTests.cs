using GossipLab.Cli.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;
using GossipLab.Tests.TestKit;
using Wasmtime;

namespace GossipLab.Tests.Cli;

/// <summary>The system that a WebAssembly node gets.</summary>
[RealTime]
public sealed class WasmTests
{
    // $open creates a file or only opens it, and puts its descriptor at 16. $check ends the node with an error number.
    private const string Start = """
        (import "wasi_snapshot_preview1" "path_open"
          (func $path_open (param i32 i32 i32 i32 i32 i64 i64 i32 i32) (result i32)))
        (import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
        (import "wasi_snapshot_preview1" "fd_read" (func $fd_read (param i32 i32 i32 i32) (result i32)))
        (import "wasi_snapshot_preview1" "fd_filestat_set_size" (func $resize (param i32 i64) (result i32)))
        (import "wasi_snapshot_preview1" "environ_get" (func $variables (param i32 i32) (result i32)))
        (import "wasi_snapshot_preview1" "args_get" (func $arguments (param i32 i32) (result i32)))
        (import "wasi_snapshot_preview1" "clock_time_get" (func $time (param i32 i64 i32) (result i32)))
        (import "wasi_snapshot_preview1" "sched_yield" (func $yield (result i32)))
        (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
        (memory (export "memory") 1)
        (data (i32.const 100) "tmp/x.log\n")
        (data (i32.const 120) "../../etc/passwd")
        (data (i32.const 140) "failed to spawn thread\n")
        (data (i32.const 400) "12:00 @state leader\n@broken two leaders\n")
        (func $check (param i32) (if (local.get 0) (then (call $exit (local.get 0)))))
        (func $open (param $at i32) (param $length i32) (param $creates i32)
          (call $check (call $path_open (i32.const 3) (i32.const 0) (local.get $at) (local.get $length)
            (local.get $creates) (i64.const -1) (i64.const -1) (i32.const 0) (i32.const 16))))
        (func $file (result i32) (i32.load (i32.const 16)))
        (func $write (param $file i32) (param $at i32) (param $length i32)
          (i32.store (i32.const 0) (local.get $at))
          (i32.store (i32.const 4) (local.get $length))
          (call $check (call $fd_write (local.get $file) (i32.const 0) (i32.const 1) (i32.const 8))))
        """;

    private const string CreateLog = "(call $open (i32.const 100) (i32.const 9) (i32.const 1))";

    [Fact]
    public void A_file_can_be_read_again_and_its_lines_are_in_the_log()
    {
        var output = Run($"""
            {CreateLog} (call $write (call $file) (i32.const 100) (i32.const 10))
            (call $open (i32.const 100) (i32.const 9) (i32.const 0))
            (i32.store (i32.const 0) (i32.const 300))
            (call $check (call $fd_read (call $file) (i32.const 0) (i32.const 1) (i32.const 8)))
            (call $write (i32.const 1) (i32.const 304) (i32.const 6))
            """);

        Assert.Equal(["tmp/x.log"], output.Log);
        Assert.Equal(["x.log"], output.Lines);
    }

    [Fact]
    public void A_state_and_a_broken_assertion_reach_the_log()
    {
        var output = Run("(call $write (i32.const 2) (i32.const 400) (i32.const 40))");

        Assert.Equal("leader", LogMarks.FindState(output.Log[0]));
        Assert.Equal("two leaders", LogMarks.FindBroken(output.Log[1]));
    }

    [Fact]
    public void The_arguments_and_the_environment_are_fixed()
    {
        var output = Run("""
            (call $check (call $arguments (i32.const 200) (i32.const 300)))
            (call $check (call $variables (i32.const 200) (i32.const 310)))
            (i32.store8 (i32.const 363) (i32.const 10))
            (call $write (i32.const 1) (i32.const 300) (i32.const 64))
            """);

        Assert.Equal("node.wasm HOME=/ PWD=/ TMPDIR=/tmp USER=node LANG=C.UTF-8",
            output.Lines[0].Replace('\0', ' ').TrimEnd());
    }

    [Theory]
    [InlineData("(call $open (i32.const 120) (i32.const 16) (i32.const 0))", "exit code 44")]
    [InlineData($"{CreateLog} (call $check (call $resize (call $file) (i64.const 67108865)))", "exit code 51")]
    [InlineData($"(loop {CreateLog} (br 0))", "exit code 33")]
    [InlineData("(call $open (i32.const 1000) (i32.const 1025) (i32.const 1))", "exit code 37")]
    [InlineData("(call $write (i32.const 2) (i32.const 140) (i32.const 23)) unreachable", "starts a thread")]
    [InlineData("(loop (drop (call $yield)) (br 0))", "Run the native build as a command")]
    [InlineData("""
        (drop (call $time (i32.const 0) (i64.const 0) (i32.const 200)))
        (drop (call $time (i32.const 0) (i64.const 0) (i32.const 208)))
        (call $exit (i32.sub (i32.load (i32.const 208)) (i32.load (i32.const 200))))
        """, "exit code 1.")]
    public void A_module_ends_with_the_reason(string code, string expected) =>
        Assert.Contains(expected, Run(code).Error?.Message, StringComparison.Ordinal);

    [Fact]
    public void A_turn_that_never_waits_is_stopped()
    {
        var output = Run("(loop (br 0))", isTimeRacing: true);

        Assert.Contains("Is this an endless loop?", output.Error?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("(call $write (i32.const 1) (i32.const 100) (i32.const 9))", "The line is: tmp/x.log")]
    [InlineData("", "it must also flush it.")]
    public void Output_that_has_not_arrived_is_explained(string code, string expected) =>
        Assert.EndsWith(expected, Run(code).Unsent, StringComparison.Ordinal);

    private static TurnOutput Run(string code, bool isTimeRacing = false)
    {
        using var config = new Config();
        using var engine = new Engine(config.WithEpochInterruption(true));
        using var module = Module.FromText(engine, "node", $"""(module {Start} (func (export "_start") {code}))""");
        using var node = new WasmNode(engine, module, 1);
        var turn = Task.Run(() => node.Turn(Instant.Zero, null));
        while (isTimeRacing && !turn.IsCompleted)
        {
            engine.IncrementEpoch();
        }

        return turn.GetAwaiter().GetResult();
    }
}
