using Acornima;
using Acornima.Ast;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;
using Jint;

namespace GossipLab.UserNodes.Scripts;

/// <summary>Runs a JavaScript node in this process. Servers use <see cref="ScriptSandbox"/> instead.</summary>
/// <param name="script">The source code, a CommonJS script.</param>
/// <param name="findModule">
/// Returns the source of a module that the script requires by a relative path, or null. Default: there are none.
/// </param>
public sealed class ScriptHost(string script, Func<string, string?>? findModule = null) : INodeHost
{
    /// <summary>The name of the script in stack traces.</summary>
    internal const string MainName = "your-script";

    private readonly Dictionary<string, Prepared<Script>?> _modules = [];

    /// <inheritdoc/>
    public IRunningNode Start(NodeId node, uint seed) => new ScriptNode(this, seed);

    /// <summary>Does nothing, so one host can serve many runs at once, and parses its script only once.</summary>
    public void Dispose()
    {
    }

    /// <summary>Returns a module as a function expression; null if it does not exist.</summary>
    /// <exception cref="ScriptStoppedException">The module has a syntax error.</exception>
    internal Prepared<Script>? Find(string name)
    {
        lock (_modules)
        {
            if (!_modules.TryGetValue(name, out var module))
            {
                var source = name == MainName ? script : findModule?.Invoke(name);
                module = source is null ? null : Prepare(name, source);
                _modules[name] = module;
            }

            return module;
        }
    }

    private static Prepared<Script> Prepare(string name, string source)
    {
        if (source.StartsWith("#!", StringComparison.Ordinal))
        {
            source = $"//{source}";
        }

        try
        {
            // Alone first: within the function, a missing brace would be reported in a line that nobody wrote.
            new Parser(new ParserOptions { AllowReturnOutsideFunction = true }).ParseScript(source);
            return Engine.PrepareScript($"(function (exports, require, module) {{{source}\n}})", name);
        }
        catch (Exception error) when ((error.InnerException ?? error) is ParseErrorException syntax)
        {
            var isMain = name == MainName;
            var hint = syntax.Description.Contains("import", StringComparison.Ordinal) ? " Use require instead." : "";
            throw new ScriptStoppedException(new UserCodeError(
                $"SyntaxError{(isMain ? "" : $" in {name}, line {syntax.LineNumber}")}: {syntax.Description}.{hint}",
                isMain ? syntax.LineNumber : null));
        }
    }
}

/// <summary>Ends a script. The script cannot catch it.</summary>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1064", Justification = "It never leaves a turn.")]
internal sealed class ScriptStoppedException(UserCodeError error) : Exception(error.Message)
{
    public UserCodeError Error => error;
}
