using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Detectors;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols.Cassandra;

namespace GossipLab.Analysis.Programs.Cassandra;

/// <summary>The setting of the failure detector in a <c>cassandra.yaml</c>.</summary>
internal sealed partial class CassandraFormat : TimeoutFormat
{
    private const int MaxTypos = 2;

    public static CassandraFormat Instance { get; } = new();

    public override FileRules Files => new NamedFiles("cassandra", "/etc/cassandra/cassandra.yaml");

    public override GossipNodeOptions Defaults => ComparedDetector.Cassandra.Node;

    public override IReadOnlyList<(string Key, RunSetting<GossipNodeOptions> Setting)> Settings { get; } =
        [("phi_convict_threshold", CassandraProtocol.Threshold)];

    public override IReadOnlyList<string> Marks => ["phi_convict", "seed_provider", "endpoint_snitch", "num_tokens"];

    public override string FileName => "cassandra.yaml";

    public override string Separator => ": ";

    public override decimal Step => 1;

    public override string Limits => "The simulation was checked against Cassandra 3.11 with 6 nodes.";

    // ScyllaDB's pull request 8036 replaced the accrual detector.
    public override string? FindUnsimulated(FoundConfiguration found) => Scylla().IsMatch(found.Text.Text)
        ? "This is for ScyllaDB, which is not simulated. Since 2021, its timeout is failure_detector_timeout_in_ms."
        : null;

    // Cassandra refuses a key that it does not know.
    public override string? FindSyntaxError(FoundConfiguration found)
    {
        foreach (Match line in TopLine().Matches(CommentMask.Apply(found.Text.Text)))
        {
            var name = line.Groups["name"].Value;
            var isMeant = MemberlistKeys.Distance(Key, name.ToLowerInvariant()) <= MaxTypos;
            if (isMeant && (name != Key || !OneValue().IsMatch(line.Groups["rest"].Value)))
            {
                return $"Cassandra does not start with line {found.Text.PlaceOf(line.Index).Line}. Write it as "
                    + $"\"{Key}: <value>\", with a space after the colon and one value.";
            }
        }

        return null;
    }

    public override FoundConfiguration? FindByKeys(EmbeddedText text, ConfigurationEntry? yaml) =>
        Mark().IsMatch(text.Text) ? Found(text, ConfigurationSyntax.Lines, Match(Setting(), text.Text)) : null;

    public override SettingsProof? FindProof(List<FoundConfiguration> members)
    {
        if (!IsWholeFile(members))
        {
            return null;
        }

        var keys = ChartValues.RootOf(members[0])?.Entries.Select(entry => entry.Key) ?? [];
        return keys.Any(ChartValues.IsUsualKey) ? ChartValues.Unknown : SettingsProof.OwnFile;
    }

    [GeneratedRegex(@"^(?:[\s-]|\w+:|\.\.\.$)", RegexOptions.NonBacktracking)]
    protected override partial Regex FileLine();

    [GeneratedRegex(@"^(?<name>[\w-]+):(?<rest>.*)", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex TopLine();

    [GeneratedRegex(@"^(?:[ \t]+\S+)?\s*$", RegexOptions.NonBacktracking)]
    private static partial Regex OneValue();

    [GeneratedRegex(@"^(?<key>phi_convict_threshold):[ \t]*(?<value>\S+)",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Setting();

    [GeneratedRegex(@"^(phi_convict_threshold|seed_provider|endpoint_snitch|num_tokens):",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Mark();

    [GeneratedRegex(@"^(api_port|api_address|failure_detector_timeout_in_ms|murmur3_partitioner_ignore_msb_bits):",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Scylla();
}
