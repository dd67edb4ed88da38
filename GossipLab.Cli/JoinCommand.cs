using System.CommandLine;
using GossipLab.Membership;
using GossipLab.Node.Settings;
using GossipLab.Services.RealClusters.Polling;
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
        await using var member = Create(options);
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

    private static GossipMembership Create(GossipMembershipOptions options)
    {
        try
        {
            return new GossipMembership(options);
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
            var (kind, who) = (change.Kind.ToString().ToLowerInvariant(), change.Member);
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
}
