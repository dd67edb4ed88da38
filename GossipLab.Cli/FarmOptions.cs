using System.CommandLine;
using GossipLab.Cli.Setup;
using GossipLab.Services.Files;
using GossipLab.Workers;

namespace GossipLab.Cli;

/// <summary>The options of commands that share runs with other machines.</summary>
internal static class FarmOptions
{
    private static readonly Option<string?> Address = new("--farm")
    {
        Description = $"Server that lists the machines: {WorkerClusterOptions.AddressForms}",
        HelpName = "ADDRESS",
    };

    private static readonly Option<string?> SecretFile = new("--farm-secret-file")
    {
        Description = "File with the secret that all machines share, at least 32 characters",
        HelpName = "FILE",
    };

    private static readonly Option<string?> PasswordFile = new("--farm-redis-password-file")
    {
        Description = "File with the password of the Redis server, at least 8 characters",
        HelpName = "FILE",
    };

    /// <summary>Adds the options to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="isRequired">Whether the address must be given.</param>
    public static void AddTo(Command command, bool isRequired)
    {
        command.Add(Address);
        command.Add(SecretFile);
        command.Add(PasswordFile);
        if (isRequired)
        {
            command.Validators.Add(given =>
            {
                if (given.GetResult(Address) is null)
                {
                    given.AddError($"--farm is missing: {WorkerClusterOptions.AddressForms}");
                }
            });
        }
    }

    /// <summary>Reads the options; null if no address is given.</summary>
    /// <exception cref="FormatException">An option is invalid; the message says what to do.</exception>
    public static WorkerClusterOptions? Read(ParseResult given)
    {
        if (given.GetValue(Address) is not { } address)
        {
            return null;
        }

        AddCommand.Require(OptionalPart.Workers, Address.Name);
        return WorkerClusterOptions.Read(
            address, SecretIn(given.GetValue(SecretFile)), SecretIn(given.GetValue(PasswordFile)), out var error)
            ?? throw new FormatException($"--farm {error}");
    }

    private static string? SecretIn(string? file) => file is null ? null : SecretFileAttribute.Read(file)
        ?? throw new FormatException($"{file}: must be a readable file with 8 to 4,096 characters");
}
