using System.CommandLine;
using GossipLab.Services.Files;

namespace GossipLab.Cli.Setup;

/// <summary>Adds an optional part.</summary>
internal static class AddCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var name = new Argument<string>("part")
        {
            Description = $"{OptionalPart.Wasm}: Wasmtime, to judge .wasm files. "
                + $"{OptionalPart.Workers}: Orleans, for --farm and the command work",
        };
        name.AcceptOnlyFromAmong(OptionalPart.Wasm, OptionalPart.Workers);
        var from = new Option<string>("--from")
        {
            Description = "The index.json of a NuGet feed, or a folder with packages as ID/VERSION/ID.VERSION.nupkg. "
                + "Default: the feed with which this program was built",
            HelpName = "SOURCE",
        };
        var command = new Command("add", "Downloads an optional part, checks its hashes, and keeps it for this user.")
        {
            name, from,
        };
        command.SetAction((given, interrupt) => AddAsync(
            OptionalPart.Named(given.GetRequiredValue(name)), given.GetValue(from), terminal, interrupt));
        return command;
    }

    /// <summary>Lets this process use a part.</summary>
    /// <param name="part">The name of the part.</param>
    /// <param name="subject">What needs it, for the message.</param>
    /// <exception cref="FormatException">The part is missing; the message has the command that adds it.</exception>
    public static void Require(string part, string subject)
    {
        if (OptionalPart.Named(part).Load() is { } advice)
        {
            throw new FormatException($"{subject} {advice}");
        }
    }

    private static async Task<int> AddAsync(
        OptionalPart part, string? chosen, Terminal terminal, CancellationToken interrupt)
    {
        if (part.Files.Count == 0)
        {
            await terminal.Out.WriteLineAsync(
                $"This build contains the part \"{part.Name}\" already.", CancellationToken.None);
            return ExitCode.Done;
        }

        var source = chosen ?? part.Source
            ?? throw new FormatException("this program was built without a NuGet feed; name one with --from");
        try
        {
            await new PartDownload(part, source, terminal.Notes).CompleteAsync(interrupt);
        }
        catch (OperationCanceledException) when (interrupt.IsCancellationRequested)
        {
            return ExitCode.Interrupted;
        }

        await terminal.Out.WriteLineAsync($"The part \"{part.Name}\" is in {part.Folder}", CancellationToken.None);
        return ExitCode.Done;
    }
}
