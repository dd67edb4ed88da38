using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Detectors;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols.Redis;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>
/// The settings of Redis Cluster and Valkey: a <c>redis.conf</c>, a command line, the values of Bitnami's charts, or
/// the reply to <c>CONFIG GET</c>.
/// </summary>
internal sealed partial class RedisFormat : TimeoutFormat
{
    private const string Keys = "(?<key>cluster-(enabled|node-timeout|require-full-coverage))";
    private const string Value = @"(?<value>""[^""\n]*""|'[^'\n]*'|[^\s""',\]]+)";

    private const string UnreadArgument = "A command line names a file or a variable that is not read, and may set "
        + "another value: check that instead, before you change anything.";

    private static readonly string[] Charts = ["redis", "valkey"];

    public static RedisFormat Instance { get; } = new();

    // Source: main() in server.c, and the directives of config.c that have several values.
    public override CommandSyntax CommandLine => new(
        ["redis-server", "valkey-server", "redis-stack-server", "keydb-server"],
        name => name.ToLowerInvariant() is "cluster-enabled" or "cluster-node-timeout"
            or "cluster-require-full-coverage")
    {
        Dashes = "--",
        TakesLines = true,
        NeedsValue = name => name is not ("" or "save" or "sentinel"),
        FinalFlags = ["bind", "help", "version"],
        MaxValues = name => name is "save" or "bind" or "replicaof" or "slaveof" or "loadmodule" or "user"
            or "rename-command" or "client-output-buffer-limit" or "oom-score-adj-values" or "shutdown-on-sigint"
            or "shutdown-on-sigterm" or "latency-tracking-info-percentiles" or "rdma-bind" ? int.MaxValue : 1,
    };

    public override FileRules Files => new RedisFiles();

    public override GossipNodeOptions Defaults => ComparedDetector.Redis15.Node;

    public override IReadOnlyList<(string Key, RunSetting<GossipNodeOptions> Setting)> Settings { get; } =
    [
        ("cluster-node-timeout", RedisProtocol.NodeTimeout),
        ("cluster-require-full-coverage", RedisProtocol.RequiresFullCoverage),
    ];

    public override IReadOnlyList<string> Marks => ["cluster-", .. Charts];

    public override string FileName => "redis.conf";

    public override string FileTitle => "redis.conf or valkey.conf";

    public override string Separator => " ";

    public override string Members => "primaries";

    public override string Limits =>
        "Simulated is Redis; Valkey notices a kill up to a quarter later, and elects a replica 0.8 s sooner. "
        + "Replication has limits of its own: check repl-timeout and min-replicas-max-lag too.";

    public override string RollOut(string value, string text) => ConfigRenamed().IsMatch(text)
        ? $"CONFIG is renamed or turned off here. {base.RollOut(value, text)} Let a primary hand over first."
        : $"No restart is needed: run CONFIG SET {Key} {value} on every node. For the next start, the file must have "
            + "the value too. If no user may run CONFIG, restart the nodes in turn.";

    public override bool RefusesByteOrderMark(ConfigurationSyntax syntax) => syntax == ConfigurationSyntax.Lines;

    public override bool IsTurnedOff(string text) => RedisTopology.IsTurnedOff(text);

    public override bool IsReplication(string text) => RedisTopology.IsReplication(text);

    public override bool LacksReplicas(string text) => RedisTopology.LacksReplicas(text);

    public override IEnumerable<int> ReplicasIn(string text) => RedisTopology.ReplicasIn(text);

    public override string? FindSyntaxError(FoundConfiguration found) => RedisSyntax.FindError(found);

    public override string? FindFailoverObstacle(string text)
    {
        if (IsReplication(text))
        {
            return "This is replication without a cluster, so this answer does not hold. Only Sentinel replaces such a "
                + "primary, after its down-after-milliseconds, which is not simulated.";
        }

        if (IsTurnedOff(text))
        {
            return "This text does not turn on cluster-enabled. Unless that is done elsewhere, the timeout has no "
                + "effect, no replica takes over by itself, and this answer does not hold.";
        }

        if (LacksReplicas(text))
        {
            return "The cluster is created without replicas here: unless some are added, no primary is replaced.";
        }

        if (RedisTopology.FindTooFewPods(text) is { } pods)
        {
            return $"The StatefulSet here has {pods} pods. If these are the whole cluster, not every primary has a "
                + "replica, and one without is not replaced.";
        }

        return RedisStarts.ForbidsFailover(text)
            ? "cluster-replica-no-failover is set here: such a replica never takes over by itself." : null;
    }

    // Redis 8.8.0 answers NOREPLICAS then.
    public override string? FindWriteObstacle(string text, int replicas)
    {
        var needed = MinReplicas().Matches(text)
            .Select(found => int.Parse(found.Groups["count"].ValueSpan, CultureInfo.InvariantCulture)).LastOrDefault();
        return replicas == 0 || needed < replicas ? null
            : $"With min-replicas-to-write {needed}, a replica that takes over has too few replicas of its own, and "
                + "refuses writes until the old primary is back or another replica is added.";
    }

    public override string? FindUnsimulated(FoundConfiguration found) => found switch
    {
        { IsAssumed: true } when found.Text.Text.Contains("down-after-milliseconds", StringComparison.Ordinal) =>
            "This is for Sentinel, which is not simulated. Its timeout is down-after-milliseconds.",
        { Syntax: ConfigurationSyntax.Lines } when LateComment().Match(found.Text.Text) is { Success: true } line =>
            $"Line {found.Text.PlaceOf(line.Index).Line} has a comment after its value, so the server does not start. "
                + "Put the comment on a line of its own.",
        _ => null,
    };

    // A flag overrides the file.
    public override string? FindDoubt(IReadOnlyList<FoundConfiguration> members)
    {
        var plain = CommentMask.Apply(members[0].Text.Whole);
        if (RedisServices.FindIgnoredVariable(plain) is { } ignored)
        {
            return $"The image here does not read the variable {ignored}. Put its flags into the command.";
        }

        if (RedisServices.HasImageWithoutFlags(plain))
        {
            return "Bitnami's images for a cluster are known to read their variable with flags only from Redis 7.4.3 "
                + "and Valkey 8.1.2 on. Use such an image, or put the flags into the command.";
        }

        if (RedisServices.CallsValkeyInImageOfRedis(plain))
        {
            return "The image of Redis has no valkey-server, so the container does not start.";
        }

        if (RedisStarts.FindUnread(plain) is { } unread)
        {
            return unread;
        }

        if (SetTimeout().IsMatch(plain))
        {
            return "--cluster set-timeout replaces the timeout of all running nodes: check CONFIG GET instead.";
        }

        if (LateFile().IsMatch(plain))
        {
            return "A file stands after the flags here, so the server does not start. It must be the first argument.";
        }

        if (FindSecondValue(members) is { } twice)
        {
            return $"The container in line {twice} has the timeout in a variable and in its command, and gets only the "
                + "one that its image puts last. Keep one of them.";
        }

        if (members.Any(found => found.Syntax == ConfigurationSyntax.Lines) && KeptFile().IsMatch(plain))
        {
            return "A file from an earlier start is kept here, and can have another value: check CONFIG GET instead.";
        }

        if (ConfiguresOneRole(plain))
        {
            return "redisLeader and redisFollower do not name the same additionalRedisConfig, so their nodes can have "
                + "different timeouts. Roles change with each failover: give both the same.";
        }

        if (RedisServices.FindWithoutCommand(members).FirstOrDefault() is { } service)
        {
            return $"The service in line {service.PlaceOf(0).Line} has the same image, but neither a command nor these "
                + "flags. If it is a node, give it those of the others. If not, name its command too.";
        }

        if (MemberParts.FindUnread(members).FirstOrDefault(one => ClusterImage().IsMatch(one.Text)) is { } node)
        {
            return $"The service in line {node.PlaceOf(0).Line} has an image for a cluster, but no timeout was read "
                + "for it. If it is a node, give it that of the others.";
        }

        if (Addition().IsMatch(plain, Math.Max(0, plain.LastIndexOf(Key, StringComparison.Ordinal))))
        {
            return "Further lines are added that are not read, and may set another value: check the resulting file.";
        }

        return RedisServices.FindDoubt(members) ?? FindUnreadArgument(members, plain);
    }

    public override SettingsProof? FindProof(List<FoundConfiguration> members)
    {
        if (members[0] is { Syntax: ConfigurationSyntax.Reply, Text.IsWhole: true })
        {
            return new(IsGiven: true, "This is about the node that gave this reply, until it restarts.");
        }

        if (ChartValues.RootOf(members[0]) is not { } root
            || Array.Find(Charts, name => members[0].Section == $"{name}.configmap") is not { } chart)
        {
            return IsWholeFile(members) ? SettingsProof.OwnFile : null;
        }

        // Bitnami's charts without a cluster have a block of the same name.
        var repository = root.Named("image").LastOrDefault()?.ValueOf("repository");
        var isShown = repository?.EndsWith($"/{chart}-cluster", StringComparison.Ordinal)
            ?? root.ItemsOf("cluster").Any(entry => entry.Key == "nodes");
        return isShown ? ChartValues.Of(root, $"{chart}-cluster of Bitnami", ["cluster", "nodes"])
            : ChartValues.Unknown;
    }

    public override IEnumerable<string> AddressListsIn(string plain) =>
        NodeList().Matches(plain).Select(found => found.Groups["list"].Value);

    // Bitnami's charts add the text of redis.configmap or valkey.configmap to a file that has no timeout.
    public override IEnumerable<FoundConfiguration> FindInYaml(EmbeddedText text, ConfigurationEntry root)
    {
        if (Array.Find(Charts, name => IsChart(root, name)) is not { } chart)
        {
            return FindDefaultNodes(text, root);
        }

        var entry = root.Named(chart).LastOrDefault()?.Named("configmap").LastOrDefault();
        var found = FindContent(text, entry) is { } file
            ? Found(file, ConfigurationSyntax.Lines, Match(Line(), file.Text))
            : Found(text, ConfigurationSyntax.Yaml, []);
        var isElsewhere = !HasSettings(found) && CommentMask.Apply(text.Text).Contains(Key, StringComparison.Ordinal);
        return isElsewhere ? [] : [found with { Section = $"{chart}.configmap" }];
    }

    public override IEnumerable<FoundConfiguration> FindInCommand(
        EmbeddedText text, string plain, ConfigurationEntry flags)
    {
        if (Match(Reply(), text.Text).FindAll(entry => entry.Key == Key) is { Count: > 1 } replies)
        {
            // A loop has asked several nodes.
            return replies.Select(reply => Found(text, ConfigurationSyntax.Reply, [reply]) with { IsMember = true });
        }

        var entries = Match(Flag(), text.Text);
        var timeouts = entries.FindAll(entry => entry.Key == Key);
        if (timeouts.Count > 1)
        {
            // One line can start several nodes.
            var others = entries.Where(entry => entry.Key != Key).Reverse().DistinctBy(entry => entry.Key).ToList();
            return timeouts.Select(
                timeout => Found(text, ConfigurationSyntax.Flags, [timeout, .. others]) with { IsMember = true });
        }

        var isCommand = timeouts.Count == 1 || (entries.Count > 0 && !Line().IsMatch(plain));
        return isCommand ? [Found(text, ConfigurationSyntax.Flags, entries)] : [];
    }

    public override FoundConfiguration? FindByKeys(EmbeddedText text, ConfigurationEntry? yaml)
    {
        if (Match(Reply(), text.Text) is { Count: > 0 } replies)
        {
            return Found(text, ConfigurationSyntax.Reply, replies);
        }

        var entries = Match(Line(), text.Text);
        if (entries.Count > 0 || CommentedLine().IsMatch(text.Text))
        {
            return Found(text, ConfigurationSyntax.Lines, entries);
        }

        return text.Text.Contains(Key, StringComparison.Ordinal) ? ReadWhole(text) : null;
    }

    // The file of Bitnami's image for a cluster turns the cluster on, and has no timeout.
    private IEnumerable<FoundConfiguration> FindDefaultNodes(EmbeddedText text, ConfigurationEntry root)
    {
        var nodes = RedisServices.NodesOfBitnami(text, root);
        return nodes is [] || AnyKey().IsMatch(CommentMask.Apply(text.Text)) ? [] : nodes.Select(node =>
            Found(node, ConfigurationSyntax.Code, []) with
            {
                IsMember = true,
                Service = node.IsWhole ? null : MemberParts.NameOf(node),
                Section = "overrides.conf in the folder mounted-etc of each node",
            });
    }

    private string? FindUnreadArgument(IReadOnlyList<FoundConfiguration> members, string plain)
    {
        var starts = plain.ReplaceLineEndings("\n").Replace("\\\n", " ", StringComparison.Ordinal).Split('\n')
            .Where(line => line.Contains("-server ", StringComparison.Ordinal));
        if (UnreadSettings.FindFlagVariable(plain) is { } variable && starts.Any(line =>
            line.LastIndexOf(variable, StringComparison.Ordinal) > line.LastIndexOf(Key, StringComparison.Ordinal)))
        {
            return UnreadArgument;
        }

        if (members.All(found => found is { Syntax: ConfigurationSyntax.Lines, Text.IsWhole: false, Section: null })
            && StartsWithoutFile(plain) && !ProgramFiles.Of(members).IsProven)
        {
            return "No command here names the file with these lines. A server reads it only as its first argument.";
        }

        // The default is known to be in effect only if all arguments are flags with their values.
        var unset = members.Where(found => found.Syntax == ConfigurationSyntax.Flags && !HasSettings(found))
            .Select(found => found.Text).ToList();
        if (unset.Select(command => CommentMask.Apply(command.Text))
            .Any(text => !FlagsFirst().IsMatch(text) || FurtherArguments().IsMatch(text)))
        {
            return UnreadArgument;
        }

        if (unset.Count > 0 && HasOwnEntrypoint(plain))
        {
            return "The entrypoint of this image can name a file with another value: check CONFIG GET instead.";
        }

        var commands = unset.Concat(MemberParts.FindSkipped(members))
            .Select(command => CommentMask.Apply(command.Text))
            .Where(command => !command.Contains("--sentinel", StringComparison.Ordinal));
        return commands.Any(text => FileArgument().IsMatch(text) || UnreadSettings.FindFlagVariable(text) is not null)
            ? UnreadArgument : null;
    }

    // The operator of Opstree gives each of its two StatefulSets only the file of its own block.
    private static bool ConfiguresOneRole(string plain)
    {
        var spec = ConfigurationFinder.ReadYaml(TemplateMask.Apply(plain))?.FindParent("redisLeader", "redisFollower");
        return spec is not null && FileOf("redisLeader") != FileOf("redisFollower");

        string? FileOf(string role) => spec.Named(role).SelectMany(block => block.Named("redisConfig"))
            .SelectMany(block => block.Named("additionalRedisConfig")).LastOrDefault()?.Value;
    }

    private int? FindSecondValue(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        var containers = MemberParts.Services(whole.Text) is [_, ..] services ? services : [whole];
        return containers.Find(container => CommentMask.Apply(container.Text) is var plain
            && RedisServices.HasOneVariable(plain)
            && plain.AsSpan().Count($"--{Key}") > 1)?.PlaceOf(0).Line;
    }

    private static bool HasOwnEntrypoint(string plain) =>
        (plain.Contains("image:", StringComparison.Ordinal) || plain.Contains("build:", StringComparison.Ordinal))
        && !plain.Contains("-server", StringComparison.Ordinal) && !OfficialImage().IsMatch(plain)
        && !plain.Contains("valkey/valkey", StringComparison.Ordinal);

    private static bool StartsWithoutFile(string plain)
    {
        if (FileArgument().IsMatch(plain) || plain.Contains("--include", StringComparison.Ordinal))
        {
            return false;
        }

        return Flag().IsMatch(plain) || (OfficialImage().IsMatch(plain) && !Script().IsMatch(plain));
    }

    private static bool IsChart(ConfigurationEntry root, string name)
    {
        var repository = root.Named("image").LastOrDefault()?.Named("repository").LastOrDefault()?.Value ?? "";
        var hasNodes = root.Named("cluster").Any(cluster => cluster.Named("nodes").Any());
        return repository.EndsWith($"/{name}-cluster", StringComparison.Ordinal)
            || root.Named(name).Any(block => hasNodes || block.Named("configmap").Any(map => map.Entries.Count == 0));
    }

    // Returns the value of an entry that is a block text or a string in quotes.
    private static EmbeddedText? FindContent(EmbeddedText text, ConfigurationEntry? entry)
    {
        if (entry is not { Kind: ConfigurationKind.Text or ConfigurationKind.Bare })
        {
            return null;
        }

        var first = text.Text[entry.Start];
        var start = text.Text.IndexOf('\n', entry.Start) + 1;
        return first switch
        {
            '"' or '\'' => text.Quoted(entry.Start + 1, first),
            '|' when start > 0 && start < entry.End => text.Lines(start, entry.End),
            '|' or '>' => null,
            _ => text.Quoted(entry.Start, '\n'),
        };
    }

    [GeneratedRegex(@"^[ \t]*" + Keys + @"[ \t]+" + Value,
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Line();

    [GeneratedRegex(@"^[ \t]*" + Keys + @"[ \t]+\w+[ \t]+#", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex LateComment();

    // A name of several words, or one of the others in config.c. A line of a script or of YAML has neither.
    [GeneratedRegex(@"^\s*([a-z][a-z0-9]*([-._][a-z0-9]+)+|bind|port|timeout|daemonize|supervised|pidfile|loglevel"
        + "|logfile|databases|save|rdbcompression|rdbchecksum|dbfilename|dir|replicaof|slaveof|requirepass|maxclients"
        + "|(master|primary)(auth|user)|maxmemory|append(only|filename|dirname|fsync)|hz|include|loadmodule|user"
        + @"|aclfile|unixsocket(perm|group)?|activerehashing|activedefrag)[ \t]+[^\s=]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    protected override partial Regex FileLine();

    [GeneratedRegex("""image: *["']?(?:docker\.io/)?(?:library/)?redis[:\s"']""", RegexOptions.NonBacktracking)]
    private static partial Regex OfficialImage();

    [GeneratedRegex(@"image:.*(redis|valkey)-cluster([:@\s""']|$)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex ClusterImage();

    // A whole line of a template, or another file that a script appends.
    [GeneratedRegex(@"^ *\{\{[^}\n]*(config|extra)[^}\n]*\}\}\s*$|\bcat +[^<>\s]+ *>> *\S*\.conf\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Addition();

    [GeneratedRegex(@"--cluster[\s""',\\-]+set-timeout\b", RegexOptions.NonBacktracking)]
    private static partial Regex SetTimeout();

    // A script that creates the file only if it is missing.
    [GeneratedRegex(@"(!\s+-[efs]\s+\S*(redis|valkey)[\w-]*\.conf\b)|(-[efs]\s+\S*(redis|valkey)[\w-]*\.conf\b"
        + @"\W*\|\|)|(\bcp\s+-n\s.*\.conf\b)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex KeptFile();

    // The file is the first argument. Later ones, such as nodes.conf, are the values of flags.
    [GeneratedRegex(@"(-server|command:|args:)[\s""',\[\]\\>|-]+[\w./%${}@-]+\.conf\b"
        + @"|-server[""', \t]+[$/%{]|(-server[""']?\s+- +|args:[\s\[-]+)[""']?[$/%{]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex FileArgument();

    [GeneratedRegex(@"-server( +[^\s;&|]+)* +--[\w-]+ +[^\s;&|<>-][^\s;&|]* +[\w./-]+\.conf\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex LateFile();

    // After the program, its image, or the key of a container. A script can have a variable for the program.
    [GeneratedRegex(@"(\A|-server|command:|args:|(redis|valkey)(:\S+)?|\n[ \t]*(exec )?""?\$\S+)[\s""',\[\\>|-]*--",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex FlagsFirst();

    [GeneratedRegex(@"\$\{?[@*]|\[@\]|--include\b|--[\w-]+ +[^\s-]\S*( |\\\r?\n)+""?\$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex FurtherArguments();

    [GeneratedRegex(@"\.sh\b|\{\{", RegexOptions.NonBacktracking)]
    private static partial Regex Script();

    [GeneratedRegex(@"(rename-command\W+|disable_commands\W+[\w,]*)config\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex ConfigRenamed();

    [GeneratedRegex(@"min-(replicas|slaves)-to-write[\s""',\\-]+(?<count>[0-9]{1,4})\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex MinReplicas();

    // The value is the next word, or the next item of a list.
    [GeneratedRegex("--" + Keys + @"[""']?(,\s*|\s+)(\\\s+|-[ \t]+)?" + Value,
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex Flag();

    // As redis-cli 8.8 prints it: numbered on a terminal, plain in a pipe, and with an arrow in protocol 3.
    [GeneratedRegex(@"^ *(\d+[)#] )?""?(?<key>cluster-(node-timeout|require-full-coverage))""?"
        + @"(\r?\n *(\d+\) )?| => )""?(?<value>\d+|yes|no)""?\r?$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Reply();

    [GeneratedRegex(@"^[ \t#]*cluster-(enabled|node-timeout)[ \t]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex CommentedLine();

    [GeneratedRegex(Keys, RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex AnyKey();

    // The addresses and flags of redis-cli, or the variable of Bitnami's image.
    [GeneratedRegex(@"--cluster[\s""',-]+(create|add-node)(?<list>([\s""',\\-]+([\w.-]+:\$?\{?\w+\}?|--[\w-]+|\d+))+)"
        + @"|(REDIS|VALKEY)_NODES[=:][ ""']*(?<list>[\w. -]+)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex NodeList();
}
