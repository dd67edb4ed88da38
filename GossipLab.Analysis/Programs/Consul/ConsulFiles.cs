using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The files that an agent reads. Source: docker-entrypoint.sh, and agent/config/builder.go.</summary>
internal sealed class ConsulFiles : FileRules
{
    private const string Folder = "/consul/config";

    public override IReadOnlyList<string> Images => ["consul", "hashicorp/consul", "hashicorp/consul-enterprise"];

    public override string Advice => "An agent reads the .json and .hcl files that -config-dir or -config-file name. "
        + $"The image adds {Folder} and CONSUL_LOCAL_CONFIG only if its first argument is \"agent\"";

    public override string VariableFile => $"{Folder}/local.json";

    public override bool MergesFiles => true;

    // In Consul's chart, they save the region of the node and its token.
    public override IReadOnlyList<string> Preparers => ["consul-k8s", "consul-k8s-control-plane"];

    public override IReadOnlyList<string> Overrides => ["CONSUL_CONFIG_DIR"];

    public override List<string> Complete(string image, List<string> words) => words switch
    {
        [] => ["agent", $"-config-dir={Folder}", "-dev"],
        ["agent", .. var flags] => ["agent", $"-config-dir={Folder}", .. flags],
        _ => words,
    };

    public override List<string>? PathsOf(string image, List<string> arguments) =>
        ConsulFormat.Instance.CommandLine.ValuesOf(arguments, "config-dir", "config-file");

    // An agent does not look into subfolders.
    public override IEnumerable<string> PathsTo(string file, List<string> arguments) =>
        ConsulFolder.IsRead(file) || arguments.Exists(IsFormat) ? [file, FolderOf(file)] : [];

    public override string? FindStray(List<string> arguments) => FindSeparateBoolean(arguments);

    // The parser for HCL reads JSON too.
    public override string? FindError(string file, ConfigurationSyntax syntax, List<string> arguments)
    {
        var format = ConsulFormat.Instance.CommandLine.ValuesOf(arguments, "config-format")?.LastOrDefault();
        var needsJson = format is null ? file.EndsWith(".json", StringComparison.Ordinal) : format == "json";
        return needsJson && syntax == ConfigurationSyntax.Hcl
            ? $"{file} has HCL but is read as JSON, so the agent does not start. Write JSON, or name it .hcl" : null;
    }

    public override List<string> DefaultsOf(string image) => [Folder];

    private static bool IsFormat(string word) => word.Contains("-config-format", StringComparison.Ordinal);
}
