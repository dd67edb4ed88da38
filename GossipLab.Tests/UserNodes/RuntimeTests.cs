using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;
using GossipLab.Tests.TestKit;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Commands;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Tests.UserNodes;

/// <summary>The clocks, timers, random numbers and buffers of the interpreter and of the shims.</summary>
[RealTime]
public sealed class RuntimeTests : IDisposable
{
    // A row runs when a line arrives, and is followed by its virtual milliseconds and its result. "?" is a result that
    // must be the same with the same seed. A row that reads its input gets the line "late" after 70 ms.
    private const string ScriptRows = """
        await require("util").promisify(setTimeout)(20, "a") => 20 a
        await require("util").promisify(setImmediate)("b") => 0 b
        await new Promise((go) => AbortSignal.timeout(30).addEventListener("abort", (e) => go(e.type))) => 30 abort
        await waits.setTimeout(90, 1, { signal: AbortSignal.timeout(10) }).catch((e) => e.name) => 10 AbortError
        await waits.scheduler.wait(15) => 15 undefined
        await require("timers").promises.setTimeout(5, "c") => 5 c
        await (async (n) => { for await (const _ of waits.setInterval(7)) if (++n > 2) return n; })(0) => 21 3
        await new Promise((go) => { const t = setTimeout(go, 9); setTimeout(() => t.refresh(), 5); }) => 14 undefined
        await new Promise((go) => { clearTimeout(`${setTimeout(go, 1, 1)}`); setTimeout(go, 4, 2); }) => 4 2
        await new Promise((go) => { setTimeout(go, 1, 1).close().refresh(); setTimeout(go, 4, 2); }) => 4 2
        setTimeout(() => {}, 1).unref().hasRef() => 0 false
        process.hrtime.bigint() < process.hrtime.bigint() => 0 true
        Math.round(process.uptime() * 1000) === Math.round(performance.now()) => 0 true
        Math.round(performance.timeOrigin + performance.now()) === Date.now() => 0 true
        Date().includes("2023") => 0 true
        Temporal.Now.instant().epochMilliseconds === Date.now() => 0 true
        Temporal.Now.zonedDateTimeISO("Asia/Tokyo").epochMilliseconds === Date.now() => 0 true
        Temporal.Now.plainDateISO("Asia/Tokyo").toString() => 0 2023-11-15
        Temporal.Now.plainDateTimeISO().year + Temporal.Now.plainTimeISO("UTC").hour => 0 2045
        parseInt(crypto.randomUUIDv7().slice(0, 13).replace("-", ""), 16) === Date.now() => 0 true
        /^\w{8}-\w{4}-7\w{3}-[89ab]\w{3}-\w{12}$/.test(crypto.randomUUIDv7()) => 0 true
        crypto.randomUUIDv7() => ?
        [...structuredClone({ a: new Map([[1, new Set([[2]])]]) }).a.get(1)][0][0] => 0 2
        ((a) => [a.push(a), (a = structuredClone(a))[0] === a])([]) => 0 1,true
        ((a) => [structuredClone({ a }).a === a, structuredClone(new Date(5)).getTime()])({}) => 0 false,5
        await (async () => structuredClone({ f() {} }))().catch((e) => e.name) => 0 DataCloneError
        [structuredClone(new ArrayBuffer(3)).byteLength, structuredClone(new TypeError("a"))] => 0 3,TypeError: a
        console.assert(false, "to the log") => 0 undefined
        [crypto.randomUUID(), crypto.randomInt(1e9), crypto.getRandomValues(new Uint32Array(2))] => ?
        """;

    private const string NodeRows = """
        new Intl.DateTimeFormat("en", { year: "numeric" }).format() => 0 2023
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25) => 25 timed-out
        ((end) => { while (Date.now() < end); })(Date.now() + 12) => 12 undefined
        await (async (end) => { while (Date.now() < end) await waits.setImmediate(); })(Date.now() + 3) => 3 undefined
        await (await import("node:timers/promises")).setTimeout(6, "d") => 6 d
        await import("node:timers").then((t) => new Promise((go) => t.setTimeout(go, 8, "e"))) => 8 e
        (await require("fs").promises.readFile(__filename)).length > 0 => 0 true
        await require("fs").promises.readFile(`${__filename}.missing`).catch((e) => e.code) => 0 ENOENT
        await new Promise((go) => require("fs").appendFile(`${__filename}.log`, "line", go)) => 0 null
        (await crypto.subtle.digest("SHA-256", Buffer.alloc(9e6))).byteLength => 0 32
        await crypto.subtle.digest("none", Buffer.alloc(1)).catch((e) => e.name) => 0 NotSupportedError
        require("fs").readSync(0, Buffer.alloc(9)) /* input */ => 70 5
        crypto.randomBytes(8).toString("hex") => ?
        crypto.randomFillSync(new Uint16Array(4), 1) => ?
        crypto.webcrypto.getRandomValues(new Uint8Array(8)) => ?
        await require("util").promisify(crypto.randomInt)(9e9) => ?
        """;

    private const string PythonRows = """
        datetime.now().year, datetime.utcnow().year => 0 (2023, 2023)
        datetime.today().year, date.today().year => 0 (2023, 2023)
        datetime.now(timezone.utc).timestamp() == time.time() => 0 True
        type(datetime.now()) is type(datetime.min) => 0 True
        time.gmtime()[0], time.localtime()[0], time.strftime("%Y"), time.ctime()[-2:] => 0 (2023, 2023, '2023', '23')
        time.clock_gettime(time.CLOCK_REALTIME) == time.time() => 0 True
        time.process_time() == time.monotonic() => 0 True
        time.time_ns() < time.time_ns() => 0 True
        queue.Queue().get(timeout=0.02) => 20 Empty
        queue.SimpleQueue().get(timeout=0.02) => 20 Empty
        threading.Event().wait(0.03), threading.Semaphore(0).acquire(timeout=0.01) => 40 (False, False)
        threading.Barrier(2).wait(0.01) => 10 BrokenBarrierError
        (timer := threading.Timer(0.04, int)).start(), timer.join() => 40 (None, None)
        futures.ThreadPoolExecutor().submit(time.sleep, 0.5).result(0.05) => 50 TimeoutError
        (plan := sched.scheduler()).enter(0.06, 1, int) and plan.run() => 60 None
        select.select([], [], [], 0.01), select.poll().poll(10) => 20 (([], [], []), [])
        selectors.PollSelector().select(0.01), selectors.SelectSelector().select(0.01) => 20 ([], [])
        asyncio.run(asyncio.wait_for(asyncio.sleep(9), 0.03)) => 30 TimeoutError
        asyncio.run(asyncio.to_thread(time.sleep, 0.03)) => 30 None
        asyncio.run(asyncio.to_thread(sys.stdin.readline)).strip() # input => 70 late
        os.read(0, 9).strip() # input => 70 b'late'
        open(0).readline().strip() # input => 70 late
        signal.signal(signal.SIGALRM, lambda *_: 1 / 0), signal.alarm(1), time.sleep(5) => 1000 ZeroDivisionError
        signal.setitimer(signal.ITIMER_REAL, 0.02), signal.pause() => 20 ZeroDivisionError
        (end := time.time() + 0.0045) and any(time.time() > end for _ in iter(int, 1)) => 5 True
        (end := time.time() + 0.005) and any(time.sleep(0) or time.time() > end for _ in iter(int, 1)) => 10 True
        uuid.uuid1(), uuid.uuid4(), secrets.token_hex(), random.Random().random(), random.SystemRandom().random() => ?
        random.seed() or random.random() => ?
        asyncio.run(read_pipe()).strip() # input => 70 b'late'
        """;

    private const string PythonStart = """
        import asyncio, os, queue, random, sched, secrets, select, selectors, signal, sys, threading, time, uuid
        from concurrent import futures
        from datetime import date, datetime, timezone
        async def read_pipe():
            reader = asyncio.StreamReader()
            await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
            return await reader.readline()
        while True:
            row = sys.stdin.readline()
            try:
                print(eval(row), flush=True)
            except Exception as error:
                print(type(error).__name__, flush=True)
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void The_interpreter_has_the_timers_of_Node_js_in_virtual_time()
    {
        using var host = new ScriptHost(ScriptOf(ScriptRows));

        CheckRows(host, ScriptRows, (place, _) => $"{place}");
    }

    [Fact]
    public async Task Every_clock_of_Node_js_follows_the_run()
    {
        const string Rows = ScriptRows + "\n" + NodeRows;
        using var command = new UserCommand([await RequiredProgram.NodeJs.FindOrSkipAsync(), Save(ScriptOf(Rows))]);
        using var host = command.CreateHost(null);

        CheckRows(host, Rows, (place, _) => $"{place}");
    }

    [Fact]
    public async Task Every_clock_of_Python_follows_the_run()
    {
        using var command = new UserCommand([await RequiredProgram.Python.FindOrSkipAsync(), Save(PythonStart)]);
        using var host = command.CreateHost(null);

        CheckRows(host, PythonRows, (_, code) => code);
    }

    [Theory]
    [InlineData("", "print('one')", false)]
    [InlineData("", "sys.stdout.buffer.write(b'one\\n')", false)]
    [InlineData("", "sys.stdout.reconfigure(line_buffering=True); print('one')", true)]
    [InlineData("1", "print('one')", true)]
    public async Task Output_of_Python_arrives_only_when_it_is_flushed(string unbuffered, string code, bool arrives)
    {
        var python = await RequiredProgram.Python.FindOrSkipAsync();
        var script = Save($"import sys\n{code}\nsys.stdin.readline()");
        using var command = new UserCommand(unbuffered is "" ? [python, script] : [python, "-u", script]);
        using var host = command.CreateHost(null);
        using var node = host.Start(new NodeId(0), 1);

        var output = node.Turn(Instant.Zero, null)!;

        Assert.Equal(arrives ? ["one"] : [], output.Lines);
        Assert.Equal(arrives, output.Unsent is null);
        Assert.True(arrives || output.Unsent!.EndsWith("flush=True). The buffer holds: one", StringComparison.Ordinal));
    }

    private static string ScriptOf(string rows) => $$"""
        const waits = require("timers/promises");
        const crypto = require("crypto");
        const rows = [{{string.Join(",\n", rows.Split('\n').Select(row => $"async () => {Split(row).Code}"))}}];
        require("readline").createInterface({ input: process.stdin })
          .on("line", async (place) => console.log(String(await rows[place]())));
        """;

    private static (string Code, string Expected) Split(string row)
    {
        var arrow = row.LastIndexOf(" => ", StringComparison.Ordinal);
        return (row[..arrow], row[(arrow + 4)..]);
    }

    private static void CheckRows(INodeHost host, string rows, Func<int, string, string> lineOf)
    {
        var table = rows.Split('\n').Select(Split).ToList();
        List<string> PlayAll(uint seed)
        {
            using var node = host.Start(new NodeId(0), seed);
            node.Turn(Instant.Zero, null);
            return [.. table.Select((row, place) => Play(node, place, lineOf(place, row.Code), row.Code))];
        }

        var first = PlayAll(1);
        var again = PlayAll(1);
        var other = PlayAll(2);

        Assert.Equal(first, again);
        Assert.All(table, (row, place) =>
            Assert.Equal(row.Expected, first[place] == other[place] ? first[place] : "?"));
    }

    private static string Play(IRunningNode node, int place, string line, string code)
    {
        var start = Instant.Zero + TimeSpan.FromSeconds(10 * (place + 1));
        var input = code.Contains("input", StringComparison.Ordinal)
            ? start + TimeSpan.FromMilliseconds(70) : Instant.Max;
        TurnOutput output = node.Turn(start, null)!;
        while (output.Wake <= start)
        {
            output = node.Turn(start, null)!;
        }

        var now = start;
        for (output = node.Turn(now, line)!; output is { Lines: [], Error: null };)
        {
            var isInput = input < output.Wake;
            now = isInput ? input : output.Wake;
            Assert.True(now < Instant.Max, $"No result: {code}");
            output = node.Turn(now, isInput ? "late" : null)!;
            input = isInput ? Instant.Max : input;
        }

        Assert.True(output.Error is null, $"{code}: {output.Error}");
        return $"{Math.Round((now - start).TotalMilliseconds)} {output.Lines[0]}";
    }

    private string Save(string text)
    {
        var path = Path.Combine(_folder.FullName, "node.txt");
        File.WriteAllText(path, text);
        return path;
    }
}
