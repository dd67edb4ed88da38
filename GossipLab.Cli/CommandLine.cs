using System.CommandLine;
using System.CommandLine.Help;
using GossipLab.Cli.Setup;
using GossipLab.Node.Running;
using GossipLab.Simulation.Scenarios;
using Spectre.Console;

namespace GossipLab.Cli;

/// <summary>Runs the commands of the command line and reports errors.</summary>
public static class CommandLine
{
    private const string NodeName = "node";
    private const string Description = """
        Starts the dashboard. Simulates gossip protocols without a browser, with the same files, results and trace
        hashes, and watches running clusters.

        Results go to standard output, progress and errors to standard error.
        Exit codes: 0 success; 1 a lesson has an error; 2 invalid file or option, or a file cannot be written; 3 at the
        end of simulate a running node is missing in the member list of another, a watched cluster is not healthy,
        settings break a limit of tune, or a challenge is not passed; 4 tune cannot decide; 130 interrupted.

        Try: gossiplab simulate hello
        """;

    /// <summary>Runs a command.</summary>
    /// <param name="words">The command-line arguments.</param>
    /// <param name="terminal">Receives the output.</param>
    /// <param name="interrupt">Cancels the command.</param>
    /// <returns>One of the codes in <see cref="ExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] words, Terminal terminal, CancellationToken interrupt)
    {
        ArgumentNullException.ThrowIfNull(words);
        ArgumentNullException.ThrowIfNull(terminal);
        if (words is [NodeName, .. var flags])
        {
            return await NodeProgram.RunAsync(flags); // It has its own parser, help and exit codes.
        }

        var parsed = Root(terminal).Parse(words.Length == 0 ? ["--help"] : words);
        if (parsed.Errors.Count > 0 && parsed.Action is not HelpAction)
        {
            return Refuse(terminal, parsed.UnmatchedTokens is [var unknown, ..]
                ? $"{unknown}: unknown command or option; try --help"
                : $"{parsed.Errors[0].Message.TrimEnd('.')}; try --help");
        }

        try
        {
            var code = await parsed.InvokeAsync(new InvocationConfiguration
            {
                Output = terminal.Out,
                Error = terminal.Notes,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            }, interrupt);
            return words.Length == 0 ? ExitCode.InvalidInput : code;
        }
        catch (Exception refused) when (refused is FormatException or IOException or UnauthorizedAccessException)
        {
            return Refuse(terminal, refused.Message);
        }
        catch (OperationCanceledException) when (interrupt.IsCancellationRequested)
        {
            return ExitCode.Interrupted;
        }
    }

    private static RootCommand Root(Terminal terminal)
    {
        var version = new Command(
            "version", "Prints the versions of program and engine. Equal engine versions give equal trace hashes.");
        version.SetAction(_ =>
            terminal.Out.WriteLine($"GossipLab {Node.Api.StatusApi.Version}, engine {Scenario.EngineVersion}"));
        version.Aliases.Add("--version");
        var root = new RootCommand(Description)
        {
            DashboardCommand.Create(terminal),
            SimulateCommand.Create(terminal),
            SweepCommand.Create(terminal),
            TuneCommand.Create(terminal),
            WorkCommand.Create(terminal),
            LessonCommand.Create(terminal),
            WatchCommand.Create(terminal),
            JoinCommand.Create(terminal),
            DiagnoseCommand.Create(terminal),
            Challenges.ChallengeCommand.Create(terminal),
            Challenges.TestCommand.Create(terminal),
            Challenges.TestCommand.CreateServe(),
            new Command(NodeName, "Runs a real node of the one-value database, until Ctrl+C."),
            AddCommand.Create(terminal),
            version,
        };
        root.Options.Remove(root.Options.Single(option => option is VersionOption));
        return root;
    }

    private static int Refuse(Terminal terminal, string reason)
    {
        terminal.Notes.WriteLine($"gossiplab: {reason}");
        return ExitCode.InvalidInput;
    }
}

/// <summary>Output streams of a command. They escape control characters, whoever wrote the text.</summary>
/// <param name="Out">Receives only results, so that they can be piped.</param>
/// <param name="Notes">Receives progress and error messages.</param>
/// <param name="IsLive">Whether the messages are shown in a terminal, where a progress bar can redraw itself.</param>
public sealed record Terminal(TextWriter Out, TextWriter Notes, bool IsLive = false)
{
    // Only the progress bar may move the cursor.
    private readonly TextWriter _unescapedNotes = Notes;

    /// <summary>Receives only results, so that they can be piped.</summary>
    public TextWriter Out { get; } = new EscapingWriter(Out);

    /// <summary>Receives progress and error messages.</summary>
    public TextWriter Notes { get; } = new EscapingWriter(Notes);

    /// <summary>Warns if a scenario was made with another version of the engine.</summary>
    public void WarnOfVersion(Scenario scenario)
    {
        if (ScenarioJson.FindVersionWarning(scenario) is { } warning)
        {
            Notes.WriteLine($"warning: the scenario was {warning}");
        }
    }

    /// <summary>Creates a progress display for the messages. Its labels are not escaped.</summary>
    public Progress Progress() => AnsiConsole.Create(new AnsiConsoleSettings
    {
        Out = new AnsiConsoleOutput(_unescapedNotes),
        Ansi = IsLive ? AnsiSupport.Detect : AnsiSupport.No,
        Interactive = IsLive ? InteractionSupport.Detect : InteractionSupport.No,
    }).Progress();
}
