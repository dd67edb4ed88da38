using GossipLab.Analysis.Configuration.Formats;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>The file that Loki, Mimir or Tempo reads. Only Loki and its image have defaults for it.</summary>
internal sealed class DskitFiles : FileRules
{
    private const string Loki = "grafana/loki";

    public override IReadOnlyList<string> Images => [Loki, "grafana/mimir", "grafana/tempo"];

    public override string Advice => "Mount their file, and give its path to -config.file";

    public override List<string> Complete(string image, List<string> words) =>
        image == Loki && words is [] ? ["-config.file=/etc/loki/local-config.yaml"] : words;

    public override string? FindStray(List<string> arguments) => FindSeparateBoolean(arguments);

    public override List<string>? PathsOf(string image, List<string> arguments) =>
        DskitFormat.Loki.CommandLine.ValuesOf(arguments, "config.file") switch
        {
            null => null,
            [.., var last] => [.. last.Split(',', StringSplitOptions.TrimEntries)],
            _ => image == Loki ? ["config.yaml", "config/config.yaml"] : [],
        };
}
