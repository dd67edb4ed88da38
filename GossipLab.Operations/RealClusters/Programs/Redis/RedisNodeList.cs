using System.Globalization;
using System.Net;
using System.Numerics;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Reads the reply to CLUSTER NODES. Each line describes a node: id, address, flags, primary, two times, epoch, link
/// state and slots. A node that suspects another one adds the flag "fail?"; "fail" means that a majority agreed.
/// Garnet sets no flags: a broken link or an old pong counts as its suspicion.
/// </summary>
/// <param name="address">The address of the node that replied, because its own line may lack the host.</param>
internal sealed class RedisNodeList(string address)
{
    private const int NameLetters = RedisNodeLine.NameLetters;
    private const int Slots = RedisNodeLine.AllSlots;

    // Four of Garnet's default gossip intervals.
    private const long MaxGarnetSilenceMs = 20_000;

    // An answer takes milliseconds.
    private const long MaxPingMs = 5_000;

    // A refused request is freed, so the memory of a full node rests below its limit.
    private const int FullPercent = 95;

    // A cache evicts within milliseconds.
    private const long MaxEvictionMs = 1_000;

    // Garnet's times are ticks of .NET, which are far above all times in ms since 1970.
    private const long MinTicks = 1L << 55;

    /// <summary>The clock of the node that replied, in ms since 1970; null if it is unknown.</summary>
    public long? Now { get; init; }

    /// <summary>The number of primaries that reported a node as failed to the one that replied, by id.</summary>
    public IReadOnlyDictionary<string, string> Votes { get; init; } = new Dictionary<string, string>();

    /// <summary>The replies to CLUSTER INFO and INFO, as lines of name:value; empty if they were refused.</summary>
    public string Facts { get; init; } = "";

    /// <summary>The setting <c>min-replicas-to-write</c> of the node that replied; null if it is unknown.</summary>
    public int? MinReplicas { get; init; }

    /// <summary>The setting <c>cluster-preferred-endpoint-type</c> of that node; empty if it is unknown.</summary>
    public string EndpointType { get; init; } = "";

    /// <summary>Whether that node does not tell its settings.</summary>
    public bool HidesSettings { get; init; }

    /// <summary>What this answer shows together with the earlier ones.</summary>
    public RedisTrend Trend { get; init; } = new();

    /// <summary>Whether the node has postponed a command that may write; null if that was not tested.</summary>
    public bool? IsPaused { get; init; }

    /// <summary>Whether the node has answered PING with MISCONF, as it does writes; null if that is unknown.</summary>
    public bool? IsMisconfigured { get; init; }

    /// <summary>Returns the milliseconds since 1970 from the reply to TIME: seconds and microseconds.</summary>
    public static long? TimeOf(string reply) => reply.Split('\n') is [var seconds, var micros]
        && long.TryParse(seconds, CultureInfo.InvariantCulture, out var whole)
        && long.TryParse(micros, CultureInfo.InvariantCulture, out var part) ? 1000 * whole + part / 1000 : null;

    /// <summary>Reads the lines of a reply.</summary>
    public PollAnswer Read(string lines)
    {
        var nodes = lines.Split('\n').Select(line => RedisNodeLine.Parse(line, address))
            .OfType<RedisNodeLine>().ToList();
        if (nodes.Find(node => node.IsSelf) is not { } self)
        {
            return PollAnswer.Failed("the program at this address is not Redis");
        }

        var isGarnet = Fact("garnet_version") is not null || nodes.Exists(node => node.Pong > MinTicks);
        var redisOrValkey = Fact("valkey_version") is null ? "Redis" : "Valkey";
        var program = isGarnet ? "Garnet" : redisOrValkey;
        var version = Fact($"{program.ToLowerInvariant()}_version");
        var members = nodes.Select(node =>
            MemberOf(node, isGarnet) with { Version = node.IsSelf ? version : null, IsNamedById = true });
        var isAlone = nodes is [{ Slots: 0 }];
        var refusal = DescribeRefusedWrites(self);
        var fullMemory = DescribeFullMemory(self);
        var failedSave = DescribeFailedSave(self);
        var writeDoubt = refusal ?? fullMemory ?? failedSave;
        var unanswered = writeDoubt is null ? FindUnanswered(nodes) : null;
        return new PollAnswer(self.Id[..NameLetters], [.. members.OrderBy(one => one.Address, StringComparer.Ordinal)])
        {
            Program = $"{program} Cluster",
            RemovesOnlyByCommand = true,
            DetectsFailures = !isGarnet,
            RemembersFailures = true,
            FailingIds = [.. nodes.Where(node => StateOf(node.Flags) != MemberState.Alive).Select(node => node.Id)],
            IsInNoCluster = isAlone,
            IsIdle = !isAlone && self is { IsPrimary: true, Slots: 0 },
            Outage = isAlone ? null : OutageOf(nodes, self),
            IsServing = Fact("cluster_state") is "ok",
            IsLinkDown = IsLinkDown(self),
            IsLoading = Number("loading") > 0,
            Doubt = writeDoubt ?? DescribeUnanswered(self, unanswered) ?? DescribeRedirects(nodes, self)
                ?? DescribeLoopback(nodes, self) ?? DescribeMove(self) ?? DescribeLostReplica(nodes, self)
                ?? DescribeLag(self) ?? DescribeLostAddress(nodes, self),
            NeedsSecondAnswer = self.Slots > 0 && Trend.NeedsSecondAnswer,
            Unchecked = self.Slots > 0 && !isGarnet ? DescribeUnchecked(self) : [],
            DoubtedMember = unanswered?.Id[..NameLetters],
            RefusesWrites = refusal is not null,
            MayRefuseWrites = (refusal ?? fullMemory) is not null
                || (failedSave is not null && self.Slots > 0 && IsMisconfigured is null),
            LacksReplica = self.Slots > 0 && nodes.Exists(node => !node.IsPrimary) && !HasReplica(nodes, self),
            ClientAddress = self is { IsPrimary: true, Slots: 0 } ? null : ClientAddressOf(self),
            Announced = self.Announced,
            NeverTakesOver = !self.IsPrimary && self.Flags.Contains("nofailover"),
            OwnShare = (double)self.Slots / Slots,
            OwnSlots = self.ToSlotBits(),
        };
    }

    // With the type "unknown-endpoint", clients keep the host that they have asked.
    private string? ClientAddressOf(RedisNodeLine self) => (EndpointType, self) switch
    {
        ("", { Host: not "" }) when HidesSettings => null,
        ("" or "ip", { Announced: { } endpoint }) => $"{endpoint}",
        ("hostname", { Announced: { } endpoint, Host: not "" }) => $"{self.Host}:{endpoint.Port}",
        _ => null,
    };

    private bool HasReplica(List<RedisNodeLine> nodes, RedisNodeLine self) => Fact("connected_slaves") != "0"
        && nodes.Exists(node => node.Primary == self.Id[..NameLetters] && StateOf(node.Flags) == MemberState.Alive);

    private static string? DescribeMove(RedisNodeLine self) => !self.HasOpenSlot ? null
        : "A primary is migrating or importing a slot. Unless a resharding runs, one was interrupted, "
            + "and requests to that slot can fail: see redis-cli --cluster check.";

    // A replica that was reset or wiped returns as a primary without slots. So does a primary that has ended just
    // after a failover, until it is flagged.
    private static string? DescribeLostReplica(List<RedisNodeLine> nodes, RedisNodeLine self)
    {
        var name = self.Id[..NameLetters];
        var replicas = nodes.FindAll(node => !node.IsPrimary);
        var idle = nodes.Find(node => node is { IsPrimary: true, Slots: 0, Address: not ":0", Link: "connected" }
            && StateOf(node.Flags) == MemberState.Alive);
        return self.Slots == 0 || idle is null || replicas.Count == 0 || replicas.Exists(node => node.Primary == name)
            ? null : $"{name} has no replica, while {idle.Id[..NameLetters]} is a primary without slots. If that "
                + "lasts, and that one should be its replica, run CLUSTER REPLICATE there; after a reset, it first "
                + "needs CLUSTER MEET.";
    }

    // A node no longer pings such a one, so it never flags it. A primary with slots is an outage.
    private static string? DescribeLostAddress(List<RedisNodeLine> nodes, RedisNodeLine self) =>
        nodes.Find(node => node.Slots == 0 && node.Flags.Contains("noaddr") && !node.Flags.Contains("fail")) is { } lost
            ? $"{self.Id[..NameLetters]} has lost the address of {lost.Id[..NameLetters]} (noaddr). If that node "
                + "runs with this id (CLUSTER MYID), give its address to CLUSTER MEET there. Otherwise run CLUSTER "
                + "FORGET; a replica that is back with a new id needs CLUSTER MEET and CLUSTER REPLICATE."
            : null;

    // Redirects and CLUSTER SLOTS then have "?" as the host.
    private string? DescribeRedirects(List<RedisNodeLine> nodes, RedisNodeLine self) =>
        EndpointType == "hostname" && nodes.Find(node => node is { Slots: > 0, Host: "" }) is { } nameless
            ? $"{self.Id[..NameLetters]} sends clients to the host \"?\": its cluster-preferred-endpoint-type is "
                + $"hostname, but {nameless.Id[..NameLetters]} has no cluster-announce-hostname."
            : null;

    // Redis 8.8.0 and Valkey 9.1.0 take over such an address from another node, and keep it after a restart.
    private string? DescribeLoopback(List<RedisNodeLine> nodes, RedisNodeLine self) =>
        self.IsOnLoopback && EndpointType is "" or "ip" && nodes.Count > 1
        && nodes.TrueForAll(one => one.IsSelf || one is { Announced: not null, IsOnLoopback: false })
            ? $"{self.Id[..NameLetters]} gives clients a loopback address as its own. Check its "
                + "cluster-announce-ip. If it has none, run CLUSTER MEET with its right address on another node."
            : null;

    // The link counts as up until repl-timeout. Each replica has a line such as "slave0:ip=…,state=online,…,lag=30".
    private string? DescribeLag(RedisNodeLine self)
    {
        var name = self.Id[..NameLetters];

        // A primary that was replaced still lists its former replica for seconds, which can be its new primary.
        if (!self.IsPrimary)
        {
            return HoldsBackWrites()
                ? $"The replica {name} is paused and applies no writes, so a failover can fail or lose writes." : null;
        }

        var lags = new RedisFacts(Facts).Replicas.Select(one => RedisFacts.NumberOf(RedisFacts.FieldOf(one, "lag")));
        if (lags.Any(lag => lag > RedisTrend.MaxLagSeconds))
        {
            return $"A replica of {name} has confirmed nothing for more than {RedisTrend.MaxLagSeconds} s, so a "
                + "failover can lose writes. INFO replication there names it.";
        }

        if (Trend is { StalledReplica: null, LateReplica: { } late })
        {
            return $"The replica at {late} is behind {name} by more than {RedisTrend.MaxDelaySeconds} s, so a "
                + "failover can lose writes.";
        }

        return Trend.StalledReplica is not { } replica ? null
            : $"The replica at {replica} is behind {name} and has applied nothing for more than "
                + $"{RedisTrend.MaxLagSeconds} s, so a failover can fail or lose writes.";
    }

    private bool IsLinkDown(RedisNodeLine node) =>
        node is { IsSelf: true, IsPrimary: false } && Fact("master_link_status") == "down";

    // Whether it then refuses writes depends on its settings.
    private string? DescribeFailedSave(RedisNodeLine self)
    {
        if (Fact("rdb_last_bgsave_status") != "err" && Fact("aof_last_write_status") != "err")
        {
            return null;
        }

        var name = self.Id[..NameLetters];
        return self.Slots switch
        {
            0 when !self.IsPrimary => $"The replica {name} could not save its data. With the default settings, it "
                + "would refuse all writes after a failover (MISCONF).",
            0 => null,
            _ when IsMisconfigured is false => $"{name} could not save its data, so a restart would lose writes.",
            _ => $"{name} could not save its data. With the default settings, it then refuses all writes (MISCONF). "
                + "The permission +ping would tell.",
        };
    }

    // The other nodes do not notice it, and the state of the cluster stays "ok".
    private string? DescribeRefusedWrites(RedisNodeLine self)
    {
        var name = self.Id[..NameLetters];
        return self.Slots switch
        {
            0 => null,
            _ when IsMisconfigured is true => $"{name} could not save its data, so it refuses all writes (MISCONF).",
            _ when Fact("min_slaves_good_slaves") == "0" =>
                $"{name} has no replica that counts for min-replicas-to-write, so it refuses all writes (NOREPLICAS).",
            _ when Fact("min_slaves_good_slaves") is not null && Number("min_slaves_good_slaves") < MinReplicas =>
                $"{name} has fewer good replicas than min-replicas-to-write, so it refuses all writes (NOREPLICAS).",
            _ when HoldsBackWrites() =>
                $"{name} holds back all writes, as after CLIENT PAUSE, or during a failover or a shutdown.",
            _ when UsesMoreThan(percent: 100) && !CanEvict() =>
                $"{name} has reached maxmemory and evicts nothing, so it refuses writes that need memory (OOM).",
            _ when Trend.WriteError is { } error =>
                $"{name} has just refused writes of its clients, perhaps only a large one or in a script, as INFO "
                    + $"errorstats shows ({error}).",
            _ => null,
        };
    }

    // A pause counts if it lasts longer than the test waits. Without the test, Valkey tells the remaining time.
    private bool HoldsBackWrites() => IsPaused ?? (Fact("paused_reason") == "client_pause"
        && Number("paused_timeout_milliseconds") > PollConnection.HoldTime.TotalMilliseconds);

    // Redis 8.8.0 can fail to evict its last keys. It reports the same time while a long eviction accepts writes.
    private string? DescribeFullMemory(RedisNodeLine self)
    {
        var name = self.Id[..NameLetters];
        return self.Slots switch
        {
            0 => null,
            _ when UsesMoreThan(FullPercent) && !CanEvict() => $"{name} uses more than {FullPercent} % of maxmemory "
                + "and has nothing to evict, so it can refuse large writes (OOM).",
            _ when UsesMoreThan(percent: 100) && Number("current_eviction_exceeded_time") > MaxEvictionMs =>
                $"{name} stays above maxmemory in spite of its eviction policy, so it can refuse writes (OOM).",
            _ => null,
        };
    }

    private List<string> DescribeUnchecked(RedisNodeLine self)
    {
        var limits = new List<string>();
        if (Fact("maxmemory") is null)
        {
            limits.Add("Not checked: whether a primary refuses writes for lack of memory, disk space or replicas, and "
                + "whether replicas have their link. That needs the permission +info.");
        }

        if (MinReplicas is null && Fact("min_slaves_good_slaves") is not null)
        {
            limits.Add("Not checked: whether a primary has as many replicas as its min-replicas-to-write demands. That "
                + "needs the permission +config|get.");
        }

        if (HidesSettings)
        {
            limits.Add("Not checked: whether redirects have host names in place of the announced IP addresses. That "
                + "needs the permission +config|get.");
        }

        if (EndpointType == "unknown-endpoint")
        {
            limits.Add("Not checked: whether clients can follow redirects, which have no host.");
        }

        if (IsPaused is null && Fact("paused_reason") != "none")
        {
            limits.Add("Not checked: whether a primary holds back writes after CLIENT PAUSE. That needs the "
                + "permissions +multi and +evalsha.");
        }

        return limits;
    }

    // The buffers of a replication do not count toward the limit.
    private bool UsesMoreThan(int percent) => Number("maxmemory") is > 0 and var limit
        && Number("used_memory") - Number("mem_not_counted_for_evict") > limit * (percent / 100.0);

    // A volatile policy evicts only keys that expire. A database with keys has a line like "db0:keys=7,expires=0".
    private bool CanEvict() => Fact("maxmemory_policy") switch
    {
        "noeviction" => false,
        { } policy when policy.StartsWith("volatile", StringComparison.Ordinal) =>
            Facts.AsSpan().Count(",expires=") > Facts.AsSpan().Count(",expires=0"),
        _ => Facts.Contains(",expires=", StringComparison.Ordinal),
    };

    // A node whose own pings arrive is never flagged, also if no connection to it can be made.
    private RedisNodeLine? FindUnanswered(List<RedisNodeLine> nodes) => nodes.Find(node => node.Address != ":0"
        && StateOf(node.Flags) == MemberState.Alive && node.Ping is > 0 and < MinTicks && Now - node.Ping > MaxPingMs);

    private static string? DescribeUnanswered(RedisNodeLine self, RedisNodeLine? unanswered) =>
        unanswered is null ? null
        : $"{self.Id[..NameLetters]} gets no answer from {unanswered.Id[..NameLetters]} on the cluster bus, but has "
            + $"not flagged it. The fault can be at either end: check the firewalls of {self.Address} and of "
            + $"{unanswered.Address} for the bus port, by default 10000 higher, and that the latter address is right. "
            + "A failover can need that connection.";

    private long Number(string name) => new RedisFacts(Facts).Number(name);

    private string RoleOf(RedisNodeLine node)
    {
        var role = node switch
        {
            _ when IsLinkDown(node) => $"replica of {node.Primary} (link down)",
            { IsPrimary: false } => $"replica of {node.Primary}",
            { Slots: 0 } => "primary without slots",
            { IsSelf: true } when DescribeRefusedWrites(node) is not null =>
                $"primary of {node.Slots:N0} slots in epoch {node.Epoch} (refuses writes)",
            _ => $"primary of {node.Slots:N0} slots in epoch {node.Epoch}",
        };
        return node.Host.Length > 0 ? $"{role} on {node.Host}" : role;
    }

    private string? Fact(string name) => new RedisFacts(Facts).Find(name);

    private PolledMember MemberOf(RedisNodeLine node, bool isGarnet)
    {
        var pongMs = node.Pong > MinTicks
            ? (node.Pong - DateTime.UnixEpoch.Ticks) / TimeSpan.TicksPerMillisecond : node.Pong;
        var now = isGarnet ? Now ?? DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() : Now;
        var silence = node.Pong <= 0 ? null : now - pongMs;
        var hasLink = node.IsSelf || (node.Link == "connected" && (!isGarnet || silence <= MaxGarnetSilenceMs));
        var state = isGarnet && !hasLink ? MemberState.Suspect : StateOf(node.Flags);
        return new PolledMember(node.Id[..NameLetters], node.Address, state, Incarnation: 0)
        {
            Note = state == MemberState.Alive && hasLink ? null : NoteOf(node, silence),
            Role = RoleOf(node),
            IsPrimary = node.IsPrimary,
            Primary = node.IsPrimary ? null : node.Primary,
            HasSlots = node.Slots > 0,
        };
    }

    // CLUSTER NODES alone shows the lasting causes of CLUSTERDOWN. Garnet reports "ok" in any case.
    private string? OutageOf(List<RedisNodeLine> nodes, RedisNodeLine self)
    {
        var name = self.Id[..NameLetters];
        var flagged = nodes.Where(node => node.Flags.Contains("fail")).Sum(node => (long)node.Slots);
        var lacksAddress = nodes.Exists(node => node.Slots > 0 && node.Flags.Contains("noaddr"));

        // Without full coverage, a node still redirects clients to a flagged primary, which can be back.
        if (flagged > 0 && !lacksAddress && Fact("cluster_state") is "ok")
        {
            return $"{name} flags the primaries of {flagged:N0} of {Slots:N0} slots as failed, and still sends clients "
                + "there: those requests fail unless these primaries answer.";
        }

        return FindCauseOfOutage(nodes) is { } cause ? $"{name} cannot serve all requests: {cause}." : null;
    }

    private string? FindCauseOfOutage(List<RedisNodeLine> nodes)
    {
        var primaries = nodes.FindAll(node => node.Slots > 0);
        var unflagged = primaries.FindAll(node => !node.Flags.Contains("fail"));
        var lost = unflagged.FindAll(node => node.Flags.Contains("noaddr"));
        var served = unflagged.Except(lost).Sum(node => (long)node.Slots);
        var reached = primaries.Count(node => StateOf(node.Flags) == MemberState.Alive);
        var flagged = primaries.Except(unflagged).ToList();
        var unserved = Slots - served;
        if (unserved > 0 && flagged.Sum(node => node.Slots) == unserved && flagged.TrueForAll(HasJustAnswered))
        {
            return $"it still flags the primaries of {unserved:N0} of {Slots:N0} slots as failed, although they answer "
                + "it again. Such a flag clears by itself, twice cluster-node-timeout after it was set";
        }

        if (unserved > 0)
        {
            // Redis 8.8 never flags a node without an address, so no replica takes over, and its state stays "ok".
            var names = ClusterVerdict.Join([.. lost.Select(node => node.Id[..NameLetters])]);
            var reason = lost.Count == 0 ? "" : $", because a node with another id has the address of {names} (noaddr)";
            return $"{unserved:N0} of {Slots:N0} slots have no working primary{reason}";
        }

        if (2 * reached <= primaries.Count)
        {
            return $"it reaches only {reached} of {primaries.Count} primaries";
        }

        return Fact("cluster_state") is not (null or "ok") and var state ? $"cluster_state is {state}" : null;
    }

    // The time of the ping is 0 unless one waits for its answer.
    private static bool HasJustAnswered(RedisNodeLine node) => node is { Link: "connected", Ping: 0, Pong: > 0 };

    private static MemberState StateOf(string[] flags)
    {
        if (flags.Contains("fail"))
        {
            return MemberState.Dead;
        }

        return flags.Contains("fail?") ? MemberState.Suspect : MemberState.Alive;
    }

    private string NoteOf(RedisNodeLine node, long? silenceMs)
    {
        var flag = StateOf(node.Flags) switch
        {
            MemberState.Dead => "fail",
            MemberState.Suspect => "fail?",
            _ => "no failure flag",
        };
        var age = silenceMs is { } ms ? $", last pong {Math.Max(0, ms) / 1000.0:0.0} s ago" : "";
        var votes = Votes.TryGetValue(node.Id, out var count) ? $", failure reports: {PollText.Clean(count)}" : "";
        return $"{flag}, link {node.Link}{age}{votes}";
    }
}
