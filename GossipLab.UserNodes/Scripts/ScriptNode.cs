using System.Globalization;
using System.Text.RegularExpressions;
using Acornima.Ast;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;
using Jint;
using Jint.Native;
using Jint.Native.Promise;
using Jint.Runtime;
using Jint.Runtime.Interop;

namespace GossipLab.UserNodes.Scripts;

/// <summary>
/// A JavaScript node in an interpreter. It has the language and the little of Node.js in script-host.js: no files,
/// no network and no object of .NET.
/// </summary>
internal sealed partial class ScriptNode : IRunningNode
{
    /// <summary>Maximum number of statements of one turn. Time would differ from run to run.</summary>
    public const int MaxStatements = 1_000_000;

    /// <summary>Maximum memory that one turn allocates, in bytes.</summary>
    public const long MaxAllocatedBytes = 256L << 20;

    private const int MaxDepth = 500;
    private const uint MaxArrayLength = 10_000_000;

    private static readonly Prepared<Script> Surroundings = Engine.PrepareScript(
        $"(function (host) {{{ExampleNodes.Read("clock.js")}\n{ExampleNodes.Read("script-host.js")}}})", "host");

    private readonly ScriptHost _host;
    private readonly uint _seed;
    private readonly Engine _engine;
    private readonly TurnWriter _writer = new();
    private readonly SimulatedTime _time = new();
    private readonly TurnLimit _limit;
    private readonly List<(JsValue Promise, JsValue Reason)> _rejected = [];
    private JsValue? _functions;

    public ScriptNode(ScriptHost host, uint seed)
    {
        _host = host;
        _seed = seed;
        _limit = new TurnLimit(this);
        _engine = new Engine(options =>
        {
            options.TimeSystem = _time;
            options.TimeZone = TimeZoneInfo.Utc;
            options.Culture = CultureInfo.InvariantCulture;
            options.DisableStringCompilation().LimitRecursion(MaxDepth).MaxArraySize(MaxArrayLength).Constraint(_limit);
            options.Constraints.StackOverflowGuard = true;
            options.Constraints.RegexTimeout = TimeSpan.FromSeconds(2);
        });
        _engine.Advanced.PromiseRejectionTracker += (_, change) =>
        {
            _rejected.RemoveAll(one => ReferenceEquals(one.Promise, change.Promise));
            if (change.Operation == PromiseRejectionOperation.Reject)
            {
                _rejected.Add((change.Promise, change.Value ?? JsValue.Undefined));
            }
        };
    }

    public TurnOutput Turn(Instant now, string? line)
    {
        _time.Now = now;
        _limit.Begin();
        try
        {
            _functions ??= _engine.Invoke(_engine.Evaluate(Surroundings), CreateHostObject());
            _engine.Invoke(_functions.Get("turn"), (double)now.Microseconds, line ?? JsValue.Null);
            _engine.Advanced.ProcessTasks();
            var next = _engine.Invoke(_functions.Get("next")).AsNumber();

            // As in Node.js, an error in an async function that nobody catches ends the node.
            return _writer.Take(next >= 0 ? new Instant((long)next) : Instant.Max,
                _rejected is [var (_, reason), ..] ? ErrorOf(reason, null) : null);
        }
#pragma warning disable CA1031 // Whatever a script makes the interpreter throw ends that script, and nothing else.
        catch (Exception error)
#pragma warning restore CA1031
        {
            return _writer.Take(Instant.Max, ErrorOf(error));
        }
    }

    public void Dispose() => _engine.Dispose();

    private static int? LineIn(string? stack) => MainLine().Match(stack ?? "") is { Success: true } match
        ? int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) : null;

    [GeneratedRegex(ScriptHost.MainName + ":([0-9]{1,6}):", RegexOptions.NonBacktracking)]
    private static partial Regex MainLine();

    private static UserCodeError ErrorOf(JsValue thrown, string? stack)
    {
        string? TextOf(string name)
        {
            try
            {
                return thrown.IsObject() && thrown.Get(name) is JsString text ? text.ToString() : null;
            }
            catch (Exception error) when (error is JintException or ScriptStoppedException)
            {
                return null; // A getter of the script has failed too.
            }
        }

        var message = !thrown.IsObject() ? thrown.ToString()
            : $"{TextOf("name") ?? "Error"}: {TextOf("message") ?? TextOf("text") ?? "an object was thrown"}";
        return new UserCodeError(NodeLine.Shorten(message), LineIn(TextOf("stack") ?? stack));
    }

    private UserCodeError ErrorOf(Exception error) => error switch
    {
        ScriptStoppedException stopped => stopped.Error,
        JavaScriptException thrown => ErrorOf(thrown.Error, thrown.JavaScriptStackTrace),
        RecursionDepthOverflowException => Here($"Functions call each other more than {MaxDepth} levels deep."),
        OutOfMemoryException or MemoryLimitExceededException => Here("The script uses too much memory."),
        RegexMatchTimeoutException => Here("A regular expression takes too long."),
        _ => Here($"The interpreter cannot run this: {NodeLine.Shorten(error.Message)}"),
    };

    private UserCodeError Here(string message) => new(message, LineIn(_engine.Advanced.StackTrace));

    private JsObject CreateHostObject()
    {
        var host = new JsObject(_engine);
        void Add(string name, Func<string, JsValue> function) =>
            host.Set(name, new ClrFunction(_engine, name, (_, given) => function(given.At(0).ToString())));

        host.Set("seed", (double)_seed);
        host.Set("main", ScriptHost.MainName);
        Add("load", name => _host.Find(name) is { } module ? _engine.Evaluate(module) : JsValue.Null);
        Add("exit", code => throw new ScriptStoppedException(Here($"The node ends itself with the code {code}.")));
        Add("write", text =>
        {
            _writer.Write(text);
            return _writer.IsFull ? throw new ScriptStoppedException(Here("")) : JsValue.Undefined;
        });
        Add("log", text =>
        {
            _writer.Log(text);
            return JsValue.Undefined;
        });
        return host;
    }

    private sealed class SimulatedTime() : DefaultTimeSystem(TimeZoneInfo.Utc, CultureInfo.InvariantCulture)
    {
        public Instant Now { get; set; }

        public override DateTimeOffset GetUtcNow() => UserNodeClock.Epoch + (Now - Instant.Zero);
    }

    // The interpreter's own limits begin anew with each call into the script, and do not tell the line.
    private sealed class TurnLimit(ScriptNode node) : Constraint
    {
        private int _statements;
        private long _allocatedBefore;

        public void Begin()
        {
            _statements = 0;
            _allocatedBefore = GC.GetAllocatedBytesForCurrentThread();
        }

        public override void Check()
        {
            if (++_statements > MaxStatements)
            {
                throw new ScriptStoppedException(node.Here(
                    "The script runs more than 1,000,000 statements for one message or timer. Is this an endless loop? "
                    + "The clock stands still until the handler returns; wait with setTimeout or await."));
            }

            if (_statements % 8 == 0 && GC.GetAllocatedBytesForCurrentThread() - _allocatedBefore > MaxAllocatedBytes)
            {
                throw new ScriptStoppedException(node.Here(
                    "The script allocates more than 256 MB for one message or timer. Is this an endless loop?"));
            }
        }

        public override void Reset()
        {
        }
    }
}
