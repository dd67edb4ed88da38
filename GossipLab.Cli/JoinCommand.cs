using System.CommandLine;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Membership;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Joining;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GossipLab.Cli;

/// <summary>Joins a running cluster as a member, and prints what happens in it.</summary>
internal static class JoinCommand
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private static readonly Argument<string> Address = new("address")
    {
        Description = "Any member of the cluster: HOST or HOST:PORT. Default port: 7946",
    };

    private static readonly Option<string> Name = new("--name")
    {
        Description = "Name of the new member. Default: gossiplab-MACHINE",
        DefaultValueFactory = _ => $"gossiplab-{Environment.MachineName}",
    };

    private static readonly Option<int> Port = new("--port")
    {
        Description = "Port for gossip, UDP and TCP. Default: any free port",
    };

    private static readonly Option<MembershipPreset?> Profile = new("--profile")
    {
        Description = "Intervals and timeouts of the cluster: lan, wan or local. Default: lan for Serf and Consul's "
            + "LAN pool, wan for other programs",
        HelpName = "PROFILE",
    };

    private static readonly Option<string?> Label = KeyFile.LabelOption();
    private static readonly Option<string?> Keys = KeyFile.Option();

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var command = new Command("join", "Joins a running Serf, Consul or memberlist cluster as a member and prints "
            + "changes and events. The others list it, probe it and send it gossip, until Ctrl+C: then it leaves. "
            + "Exit code 2: no member answers, or the cluster refuses the join, as Nomad and Consul's WAN pool do.")
        {
            Address, Name, Port, Profile, Label, Keys,
        };
        command.SetAction((given, interrupt) => RunAsync(OptionsOf(given), terminal, interrupt));
        return command;
    }

    private static GossipMembershipOptions OptionsOf(ParseResult given)
    {
        var options = new GossipMembershipOptions
        {
            Name = given.GetRequiredValue(Name),
            Port = given.GetValue(Port),
            Label = given.GetValue(Label) ?? "",
            Protocol = given.GetValue(Profile) is { } profile ? NodeSettings.OptionsOf(profile) : null,
        };
        options.Contacts.Add(given.GetRequiredValue(Address));
        options.Tags.Add("role", "gossiplab");
        foreach (var key in KeyFile.Read(given.GetValue(Keys)))
        {
            options.EncryptionKeys.Add(key);
        }

        return options;
    }

    private static async Task<int> RunAsync(
        GossipMembershipOptions options, Terminal terminal, CancellationToken interrupt)
    {
        await using var member = Create(options, terminal);
        if (await FindProgramAsync(options, interrupt) is [_, ..] program)
        {
            Note(terminal, $"Joining a cluster of {program}. {JoinEffects.Of(program)}");
        }

        member.Start();
        try
        {
            await member.WaitForJoinAsync(interrupt).WaitAsync(Patience, interrupt);
            Note(terminal, $"{member.Name} is a member at {member.Address}. Ctrl+C ends it.");
            await Task.WhenAll(
                PrintChangesAsync(member, terminal, interrupt), PrintEventsAsync(member, terminal, interrupt));
        }
        catch (Exception refused) when (refused is TimeoutException or InvalidOperationException)
        {
            throw new FormatException(
                member.JoinProblem ?? $"{options.Contacts[0]}: no member of a cluster answers there", refused);
        }
        catch (OperationCanceledException)
        {
            // Ctrl+C or SIGTERM.
        }

        await member.LeaveAsync(CancellationToken.None);
        if (!member.HasJoined)
        {
            return ExitCode.Interrupted;
        }

        Note(terminal, $"{member.Name} left the cluster.");
        return ExitCode.Done;
    }

    // Returns an empty text if no member answers; the join then names the reason.
    private static async Task<string> FindProgramAsync(GossipMembershipOptions options, CancellationToken interrupt)
    {
        var keys = options.EncryptionKeys.Select(text => EncryptionKey.TryParse(text, out var key) ? key : null);
        var query = new MemberlistQuery(new GuardedConnections(new AllowedNetworks("0.0.0.0/0,::/0")),
            new MemberlistAccess { Label = options.Label, Keys = [.. keys.OfType<EncryptionKey>()] });
        var contact = OwnAddress.TryComplete(options.Contacts[0], MemberlistQuery.DefaultPort) ?? "";
        return (await query.AskAsync(contact, interrupt)).Program;
    }

    private static GossipMembership Create(GossipMembershipOptions options, Terminal terminal)
    {
        try
        {
            return new GossipMembership(options, logger: new TerminalLog(terminal));
        }
        catch (OptionsValidationException invalid)
        {
            throw new FormatException(string.Join(' ', invalid.Failures), invalid);
        }
    }

    private static async Task PrintChangesAsync(GossipMembership member, Terminal terminal, CancellationToken interrupt)
    {
        await foreach (var change in member.WatchAsync(interrupt))
        {
            var kind = change.Kind.ToString().ToLowerInvariant();
            var who = change.Member;
            var accuser = change.Accuser is null ? "" : $", reported by {change.Accuser}";
            Print(terminal, $"{who.Name} {who.Address} {kind}{accuser}");
        }
    }

    private static async Task PrintEventsAsync(GossipMembership member, Terminal terminal, CancellationToken interrupt)
    {
        await foreach (var sent in member.ReadEventsAsync(interrupt))
        {
            Print(terminal, $"event \"{PollText.Clean(sent.Name)}\" with {sent.Payload.Length} bytes");
        }
    }

    private static void Note(Terminal terminal, string text) => terminal.Notes.WriteLine(text);

    private static void Print(Terminal terminal, string text) =>
        terminal.Out.WriteLine($"{TimeProvider.System.GetLocalNow():HH:mm:ss.fff}  {text}");

    /// <summary>Prints the refusals and losses of the member. A refused join is reported once, at the end.</summary>
    private sealed class TerminalLog(Terminal terminal) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        void ILogger.Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel) && eventId.Name != "LogJoinProblem")
            {
                Note(terminal, $"warning: {formatter(state, exception)}");
            }
        }
    }
}
