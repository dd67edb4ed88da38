using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>The possible verdicts on a watched cluster.</summary>
public enum VerdictKind
{
    /// <summary>The evidence is not enough for another verdict.</summary>
    Unknown,

    /// <summary>Every expected member has just answered, and all believe each other alive.</summary>
    Healthy,

    /// <summary>Members have failed or are missing, or the cluster says that it does not work.</summary>
    Down,

    /// <summary>Members that answer do not believe each other alive, or do not follow one leader.</summary>
    Disagree,
}

/// <summary>
/// The one conclusion about a watched cluster, for the page, the command, its JSON, its metrics and its exit code.
/// </summary>
/// <param name="Kind">The conclusion.</param>
/// <param name="Headline">The conclusion as a sentence.</param>
public sealed record ClusterVerdict(VerdictKind Kind, string Headline)
{
    /// <summary>Maximum number of entries of a list in a text.</summary>
    internal const int MaxNames = 8;

    private const string OutOfSight = "The node that answers is no member of any cluster: it knows no other node and "
        + "has no slots. The state of the cluster is unknown from here. Ask another node.";

    private const string NoServer = "Those that answer list no server, so their writes fail.";
    private const string RefusedWrites = "A primary refuses writes or holds them back.";

    private const string GossipOnlyHint = "To check only the membership, use --gossip-only. In the dashboard, choose "
        + "\"Check only the gossip\" below \"Agent logs and settings\" when you start watching.";

    /// <summary>The verdict before the first answer.</summary>
    public static ClusterVerdict None { get; } = new(VerdictKind.Unknown, "No member has answered yet.");

    /// <summary>The verdict when the answers are no longer evaluated.</summary>
    public static ClusterVerdict Outdated { get; } = new(VerdictKind.Unknown, "The last answers are out of date.");

    /// <summary>Number of members that the cluster should have.</summary>
    public int Expected { get; init; }

    /// <summary>The names of the members that the others take for failed. They may only be cut off.</summary>
    public IReadOnlyList<string> Down { get; init; } = [];

    /// <summary>The names of the members that answer, and about which others disagree.</summary>
    public IReadOnlyList<string> Disputed { get; init; } = [];

    /// <summary>The names of the members that do not answer and have not failed.</summary>
    public IReadOnlyList<string> Silent { get; init; } = [];

    /// <summary>Sentences about the cluster as a whole: first what fails, and last how to repair it.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether the next seconds will tell more about the leader. A single check waits for that.</summary>
    public bool IsLeaderPending { get; init; }

    /// <summary>The summary and the notes, in one line.</summary>
    public string Text => string.Join(' ', Notes.Prepend(Summary));

    /// <summary>The headline, and the names of the members that it counts.</summary>
    public string Summary => string.Join(' ', new[]
    {
        Headline, Sentence("The members take for failed:", WithAddresses([.. Down.Except(Forgotten)])),
        Sentence("Disputed:", WithAddresses(Disputed)),
        Sentence("No answer from", WithAddresses([.. Silent.Except(WithError).Except(Unasked)])),
        Sentence("Not asked:", WithAddresses([.. Silent.Concat(Down).Intersect(Unasked)])),
        Sentence("Only an error from", WithAddresses([.. Silent.Concat(Down).Intersect(WithError)])),
    }.OfType<string>());

    // Those that count as down, but that no member lists any more.
    private IReadOnlyList<string> Forgotten { get; init; } = [];

    // Those that run, but reply to the question with an error.
    private string[] WithError { get; init; } = [];

    // Those outside the allowed networks.
    private string[] Unasked { get; init; } = [];

    // Of the members whose names are only ids.
    private ILookup<string, string?>? Addresses { get; init; }

    /// <summary>Draws the conclusion.</summary>
    /// <param name="members">What is known of each member.</param>
    /// <param name="facts">What is known of the cluster as a whole.</param>
    public static ClusterVerdict Of(IReadOnlyList<MemberReading> members, ClusterFacts facts)
    {
        string[] NamesOf(MemberCondition condition) =>
            [.. members.Where(member => member.Condition == condition).Select(member => member.Name)];

        string[] NamesWith(ReachProblemKind problem) =>
            [.. members.Where(member => member.Problem == problem).Select(member => member.Name)];

        var known = members.Count(member => member.Condition != MemberCondition.Gone) + facts.Failed.Count;

        // Of a member that the cluster only remembers as failed, the role is unknown. It can be one of the servers.
        // So can a member that is listed in a wrong datacenter.
        var strays = members.Count - LoneMembers.WithoutStray(members).Count();
        var unlisted = facts.MissingServers - facts.Failed.Count - strays;
        var missing = Math.Max(0, Math.Max(facts.Expected - known, unlisted));
        var verdict = None with
        {
            Expected = known + missing,
            Addresses = members.ToLookup(member => member.Name, member => member.Address),
            Down = [.. NamesOf(MemberCondition.Down), .. facts.Failed],
            Forgotten = [.. facts.Forgotten, .. facts.Removed],
            Disputed = NamesOf(MemberCondition.Disputed),
            Silent = NamesOf(MemberCondition.Silent),
            WithError = NamesWith(ReachProblemKind.ErrorReply),
            Unasked = NamesWith(ReachProblemKind.NotAllowed),
        };
        var down = verdict.Down.Count + missing;
        var leader = WorstFirst(facts.Leaders).FirstOrDefault();
        var (kind, headline) = verdict.Conclude(members, facts, leader, missing);
        var limits = LimitsOf(kind, NamesOf(MemberCondition.Gone), facts);
        var notes = verdict.NotesOf(members, facts, missing).OfType<string>();
        return verdict with
        {
            Kind = kind,
            Headline = $"{headline} {verdict.FindFailingWrites(facts, leader, down)}".TrimEnd(),
            Notes = [.. notes, .. limits],
            IsLeaderPending = facts.Leaders.Any(finding => finding.IsPending),
        };
    }

    /// <summary>Returns the first names of a list, and the number of the others.</summary>
    public static string Join(IReadOnlyList<string> names) => string.Join(", ", names.Take(MaxNames))
        + (names.Count > MaxNames ? $" and {names.Count - MaxNames:N0} more" : "");

    /// <summary>Returns the verdict of a check that ends now. "Healthy" then says what only time can show.</summary>
    public ClusterVerdict AsSingleCheck() => Kind != VerdictKind.Healthy ? this : this with
    {
        Notes =
        [
            .. Notes,
            "A single check misses what shows only over time, such as lost keys, a lag or changing leaders, and "
                + "without --expect a member that was removed.",
        ],
    };

    private (VerdictKind Kind, string Headline) Conclude(
        IReadOnlyList<MemberReading> members, ClusterFacts facts, LeaderFinding? leader, int missing)
    {
        var down = Down.Count + missing;
        var all = Expected;
        return this switch
        {
            _ when !members.Any(member => member.Answers) => (VerdictKind.Unknown,
                WithError.Length == 0 ? "No member answers." : "No member tells its state."),
            _ when facts.IsOutOfSight => (VerdictKind.Unknown, OutOfSight),
            _ when facts is { MissingServers: > 0, Failed.Count: > 0 } => (VerdictKind.Down,
                $"At least {Share(down, all, "is", "are")} down or cut off. At least {Servers(facts.MissingServers)} "
                + "missing, which can be the same fault."),

            // A server can also be missing because it runs as a client now.
            { Down.Count: 0, Silent.Count: 0 } when facts.MissingServers > 0 =>
                (VerdictKind.Down, $"{Servers(facts.MissingServers)} missing."),
            { Down.Count: > 0 and var failed } when facts.MissingServers > 0 => (VerdictKind.Down,
                $"{Share(failed, all - missing, "is", "are")} down or cut off. Besides, "
                + $"{Servers(facts.MissingServers)} missing."),
            { Down.Count: > 0 and var failed } when missing > 0 => (VerdictKind.Down,
                $"{Share(failed, all, "is", "are")} down or cut off, and {missing:N0} more "
                + $"{(missing == 1 ? "is" : "are")} missing."),
            { Disputed.Count: > 0, Silent.Count: 0 } or { Disputed.Count: 0, Silent.Count: > 0, Down.Count: > 0 }
                when down > 0 && facts.IsOutageUnanimous =>
                (VerdictKind.Down, $"At least {Share(down, all, "is", "are")} down or cut off. Requests fail."),
            { Disputed.Count: > 0 } or { Silent.Count: > 0 } when down > 0 =>
                (VerdictKind.Down, $"At least {Share(down, all, "is", "are")} down or cut off."),
            _ when down > 0 && facts.IsOutageUnanimous =>
                (VerdictKind.Down, $"{Share(down, all, "is", "are")} down or cut off. Requests fail."),
            _ when down > 0 => (VerdictKind.Down, $"{Share(down, all, "is", "are")} down or cut off."),
            _ when facts.HasOnlyClients => (VerdictKind.Down, NoServer),
            _ when leader is { Kind: VerdictKind.Down } => (leader.Kind, leader.Headline),
            _ when facts.Outsider is not null =>
                (VerdictKind.Disagree, "The node at the given address is no member of the cluster."),

            // Members that do not answer can be a majority that works.
            { Disputed.Count: > 0 and var disputed } when facts.IsOutageUnanimous && AllAnswer(members) =>
                (VerdictKind.Down, $"The cluster is down. Its members disagree about {disputed:N0} of {all:N0}."),
            { Disputed.Count: > 0 and var disputed } when 2 * facts.Refusing > all && AllAnswer(members) =>
                (VerdictKind.Down,
                    $"{Share(facts.Refusing, all, "refuses", "refuse")} requests. They disagree about {disputed:N0}."),
            { Disputed.Count: > 0 and var disputed } =>
                (VerdictKind.Disagree, $"The members disagree about {disputed:N0} of {all:N0} members."),
            _ when facts is { Outage: not null, IsOutageUnanimous: false } && members.Count(one => one.Answers) > 1 =>
                (VerdictKind.Down, "Some members cannot serve all requests."),
            _ when facts is { Outage: not null, Refusing: 0 } => (VerdictKind.Down, "A part of the cluster is down."),
            { Silent.Count: > 1 } when facts.Outage is not null =>
                (VerdictKind.Down, "The members that answer cannot serve all requests."),
            _ when facts.Outage is not null => (VerdictKind.Down, "The cluster is down."),
            _ when facts.RefusesWrites => (VerdictKind.Down, RefusedWrites),
            _ when facts.MayRefuseWrites => (VerdictKind.Unknown, "A primary may refuse writes."),
            _ when leader is { Kind: VerdictKind.Disagree } => (leader.Kind, leader.Headline),
            { Silent.Count: > 0 and var silent } when Silent.All(WithError.Contains) =>
                (VerdictKind.Unknown, $"{Share(silent, all, "replies", "reply")} to GossipLab with an error."),
            { Silent.Count: > 0 and var silent } when Silent.All(Unasked.Contains) =>
                (VerdictKind.Unknown, $"{Share(silent, all, "is", "are")} outside the allowed networks."),
            { Silent.Count: > 0 } => (VerdictKind.Unknown,
                $"{Share(Silent.Except(Unasked).Count(), all, "does", "do")} not answer GossipLab."),
            _ when leader is { Kind: VerdictKind.Unknown } => (leader.Kind, leader.Headline),
            _ when facts.DataLosses.Count > 0 => (VerdictKind.Unknown, "The members agree, but data may be lost."),
            _ when facts.Doubt is not null => (VerdictKind.Unknown, "The state of the cluster is unknown."),
            _ when facts.Unlinked.Count > 0 =>
                (VerdictKind.Unknown, "The members agree, but a replica and its primary may have different keys."),
            _ when IsLeaderUnasked(facts) => (VerdictKind.Unknown, "No server tells where to ask for the leader."),
            _ => (VerdictKind.Healthy, HealthyHeadline(all, facts)),
        };
    }

    // A headline about members must not hide that writes fail.
    private string? FindFailingWrites(ClusterFacts facts, LeaderFinding? leader, int down) => facts switch
    {
        _ when down > 0 && leader is { Kind: VerdictKind.Down } => leader.Headline,
        { Shortage: { } servers } when down > 0 && 2 * servers.Answering <= servers.Expected
            && leader is { Kind: VerdictKind.Unknown, IsChecked: true } => leader.Headline,
        { IsOutageUnanimous: false } when (down > 0 || (Disputed.Count > 0 && Silent.Count > 0))
            && 2 * facts.Refusing > Expected => "Most members refuse requests.",
        { HasOnlyClients: true } when down > 0 => NoServer,
        { RefusesWrites: true, IsOutageUnanimous: false } when down + Disputed.Count > 0 => RefusedWrites,
        _ => null,
    };

    private string[] WithAddresses(IReadOnlyList<string> names) =>
        [.. names.Select(name => Addresses?[name].FirstOrDefault() is { } address ? $"{name} ({address})" : name)];

    private string?[] NotesOf(IReadOnlyList<MemberReading> members, ClusterFacts facts, int missing) =>
    [
        SilenceNote(members),
        OutageNote(members, facts),
        CutOffNote(members, facts),
        facts.CutLink is [var one, var other]
            ? $"{one} and {other} miss each other, and the others miss neither: check the network between the two."
            : null,
        LoneViewNote(members) ?? MinorityNote(members, facts),
        CutOffNote(members, facts) is null ? ShortListNote(members, facts) : null,
        facts.AreAllSlotsServed && members.Any(member => member.Condition == MemberCondition.Down)
            ? "Every slot has a primary that answers." : null,
        Sentence("Primaries without a working replica:",
            WithAddresses(facts.AreAllSlotsServed ? facts.Unprotected : [])),
        Sentence("Still loading their data, which a restart would begin again:", WithAddresses(facts.Loading)),
        DataNotes.DescribeRivals(members, facts),
        Sentence("Without any other known node, as after CLUSTER RESET:", facts.Lone),
        DataNotes.DescribeLoss(facts),
        facts.Doubt,
        CutOffNote(members, facts) is null ? SidesNote(facts) : null,
        missing + facts.MissingServers + facts.Failed.Count > 0 || members.Any(member => member.HasFailed)
            ? ShortageNote(facts) : null,
        .. WorstFirst(facts.Leaders).Select(finding => finding.Note).Where(note => note.Length > 0).Take(MaxNames),
        MissingNote(facts, missing),
        Sentence("No longer a server:", facts.FormerServers),
        Sentence("Servers that have left:",
            facts is { MissingServers: 0, Shortage: not null } ? facts.LeftServers : []),
        facts.HasOnlyClients ? "Servers can run apart from them, and have a leader: enter their addresses too. If "
            + "they do, tell the clients to join them." : null,
        Sentence("If the cluster is complete without these forgotten ids, start the watch again:", facts.Forgotten),
        Sentence("Removed after a failure; if the cluster is complete without them, start the watch again:",
            facts.Removed),
        facts.Outsider is null ? null : $"No other member lists {facts.Outsider}.",
        Sentence("Primaries without slots:", WithAddresses(facts.AreAllSlotsServed ? facts.Idle : [])),
        Sentence("Replicas whose link to their primary is down:", WithAddresses(facts.Unlinked)),
        Sentence("Replicas that take over only by CLUSTER FAILOVER (nofailover):",
            WithAddresses(facts.ReplicasWithoutFailover)),
        DataNotes.DescribeRivals(members, facts) is null ? DataNotes.DescribeRescue(members, facts) : null,
        facts is { Outage: not null, Unlinked: [_, ..] } && Down.Count + Silent.Count > 0
            ? "If no replica takes over, run \"gossiplab diagnose\" with the logs: it names the repair." : null,
        Sentence("If these ids were replaced, run CLUSTER FORGET with the whole id from CLUSTER NODES on every node:",
            facts.StaleIds),
    ];

    private static string HealthyHeadline(int all, ClusterFacts facts)
    {
        var agreement = all == 1 ? "The only member answers." : $"All {all:N0} members answer and agree.";
        return facts switch
        {
            { IsGossipOnly: true } => $"{agreement} Only membership was checked.",
            { HasServers: true } => $"{agreement} Writes and stored keys were not checked.",
            { Unchecked: [_, ..] } => $"{agreement} Writes were not checked.",
            { IsBehindAddressTranslation: true } => $"{agreement} Redirects were not checked.",
            _ => agreement,
        };
    }

    private static bool IsLeaderUnasked(ClusterFacts facts) =>
        facts is { HasServers: true, IsGossipOnly: false, Leaders: [] };

    private static List<string> LimitsOf(VerdictKind kind, string[] gone, ClusterFacts facts)
    {
        List<string?> limits = kind == VerdictKind.Healthy ? [.. facts.Unchecked] : [];
        if (facts.IsBehindAddressTranslation)
        {
            limits.Add("GossipLab reaches no node at the address that it gives to clients. That is normal only behind "
                + "address translation.");
        }

        if (kind == VerdictKind.Healthy && facts.HasServers)
        {
            limits.Add(Sentence("Not counted, as they have left or were replaced:", gone));
        }

        if (kind == VerdictKind.Healthy && (facts.HasServers || facts.GossipsOverUdp))
        {
            limits.Add("Blocked UDP shows only in the logs, since members then probe over TCP.");
        }

        if (facts is { HasServers: true, IsGossipOnly: true })
        {
            limits.Add("Only gossip is checked, not whether the servers have a leader and can write (Raft).");
        }
        else if (kind == VerdictKind.Healthy && facts.HasServers)
        {
            limits.Add("No write is tried, so a full disk or a firewall between members can go unnoticed.");
        }

        if (kind == VerdictKind.Unknown && (IsLeaderUnasked(facts) || facts.Leaders.Any(one => one.LacksAccess)))
        {
            limits.Add(GossipOnlyHint);
        }

        return [.. limits.OfType<string>()];
    }

    private static IEnumerable<LeaderFinding> WorstFirst(IReadOnlyList<LeaderFinding> findings) =>
        findings.OrderBy(finding => finding.Kind switch
        {
            VerdictKind.Down => 0,
            VerdictKind.Disagree => 1,
            VerdictKind.Unknown => 2,
            _ => 3,
        }).ThenBy(finding => finding.IsChecked);

    /// <summary>Returns whether each member that is still expected answers.</summary>
    internal static bool AllAnswer(IReadOnlyList<MemberReading> members) =>
        members.All(member => member.Answers || member.Condition == MemberCondition.Gone);

    private static string? Sentence(string start, IReadOnlyList<string> names) =>
        names.Count == 0 ? null : $"{start} {Join(names)}.";

    private static string Share(int count, int all, string singular, string plural) =>
        $"{count:N0} of {all:N0} members {(count == 1 ? singular : plural)}";

    // They can also have refused the question, or may not be asked.
    private static string? SilenceNote(IReadOnlyList<MemberReading> members) => members
        .Where(member => member.Condition == MemberCondition.Silent).Select(member => member.Refusal).Distinct()
        .ToList() is [{ } problem] ? $"Why the question of GossipLab failed: {problem.TrimEnd('.')}." : null;

    // The disputed members are those that are missing from a list. The fault is often at the one that has the list.
    private static string? ShortListNote(IReadOnlyList<MemberReading> members, ClusterFacts facts)
    {
        string[] names = [.. members.Where(member => member.LacksOthers).Select(member => member.Name)];
        var isFew = names.Length > 0 && 2 * names.Length < members.Count(member => member.Answers);
        return !isFew || !facts.HasServers || !members.Any(member => member.Condition == MemberCondition.Disputed)
            ? null : $"Not all members are listed by {Join(names)}. Unless that follows a start, the fault can be "
                + "there, as with a copied node id: give the logs of all members to diagnose.";
    }

    // A member that is cut off takes all others for failed, and whoever asks it can be on its side.
    private static string? LoneViewNote(IReadOnlyList<MemberReading> members) =>
        members.Where(member => member.Answers).ToList() is [var only] && members.Count(one => one.HasFailed) > 1
            ? $"Only {only.Name} answers, and may itself be cut off: check from another machine too." : null;

    // Unless their machines refuse connections, those that do not answer can have a leader or new primaries.
    private static string? MinorityNote(IReadOnlyList<MemberReading> members, ClusterFacts facts)
    {
        var expected = members.Where(member => member.Condition != MemberCondition.Gone).ToList();
        var unreached = expected.Count(member => member.MayRunUnseen);
        var isFailing = facts.Outage is not null || expected.Exists(member => member.HasFailed);
        return isFailing && unreached > 1 && unreached < expected.Count && 2 * unreached >= expected.Count
            ? "The others can work behind a cut: check from another machine before you change anything." : null;
    }

    private static string? SidesNote(ClusterFacts facts) => facts.Sides.Count is 0 or > MaxNames ? null
        : $"The members form {facts.Sides.Count} separate sides: {string.Join("; ", facts.Sides.Select(Join))}.";

    private static string? CutOffNote(IReadOnlyList<MemberReading> members, ClusterFacts facts)
    {
        if (LoneMembers.FindLoader(members, facts) is { } loader)
        {
            return $"The others can miss {loader.Name} until it has loaded: let it finish.";
        }

        if (LoneMembers.FindUnnoticed(members) is { } stray)
        {
            var step = LoneMembers.FindZoneOfOthers(members, stray) is { } usual
                ? $"It announces {stray.Zone} as its datacenter or zone, and they {usual}: check that setting."
                : "Look at its log first.";
            return $"Only {stray.Name} doubts the others. {step}";
        }

        if (LoneMembers.Find(members) is not { } only)
        {
            return null;
        }

        var doubted = $"Only {only.Name} is doubted by all others that answer";
        return LoneMembers.FindZoneOfOthers(members, only) is { } zone
            ? $"{doubted}. It announces {only.Zone} as its datacenter or zone, and they {zone}. If that is a mistake, "
                + "they may reject it for that; otherwise it seems to be cut off."
            : $"{doubted}, so it seems to be the one that is cut off, that they reject, or that has not "
                + "joined them: see its log. If they have restarted, they can be the ones that have not joined. If all "
                + "members lose packets, that can be chance.";
    }

    // Beside members that are missed, the outage that one of them reports would read as its own.
    private static string? OutageNote(IReadOnlyList<MemberReading> members, ClusterFacts facts) =>
        facts.IsOutageUnanimous
        && members.Any(member => member.Condition is MemberCondition.Down or MemberCondition.Disputed)
            ? $"{facts.Outage} No member that answers can serve all requests." : facts.Outage;

    // Raft can have fewer voters than were configured, so gossip proves no loss of the quorum.
    private static string? ShortageNote(ClusterFacts facts)
    {
        if (facts.Shortage is not { } servers)
        {
            return null;
        }

        var count = $"Servers that answer: {servers.Answering:N0} of {servers.Expected:N0}.";
        if (facts.Leaders.Any(finding => finding.IsChecked))
        {
            var mayBeApart = facts.MissingServers > 0 && 2 * servers.Answering <= servers.Expected;
            return !mayBeApart ? count : $"{count} Those that are no longer listed were not asked, and can have a "
                + "leader behind a cut: enter their addresses too.";
        }

        if (servers.Answering == 0)
        {
            return $"{count} Without a server, writes fail.";
        }

        return 2 * servers.Answering > servers.Expected ? $"{count} Gossip does not tell whether they have a leader."
            : $"{count} Unless Raft has removed missing ones, that is no majority: ask for the leader.";
    }

    private static string? MissingNote(ClusterFacts facts, int missing)
    {
        string[] left = [.. facts.Left.Union(facts.LeftServers).Order(StringComparer.Ordinal)];
        var names = left.Length == 0 ? "" : " These members, which can be servers or clients, have left or were "
            + $"removed after a failure: {Join(left)}.";
        if (facts is { MissingServers: > 0, Failed.Count: > 0 })
        {
            return $"The list does not tell the role of {Join(facts.Failed)}. It has fewer servers than "
                + $"bootstrap_expect asks for: the others can be among the failed, or no longer be listed.{names}";
        }

        if (facts.MissingServers > 0)
        {
            var overlap = facts switch
            {
                _ when facts.FormerServers.Count >= facts.MissingServers => "",
                _ when facts.LeftServers.Count + facts.FormerServers.Count >= facts.MissingServers =>
                    " It can be any member that has failed and was removed, since the list then lacks its role. A "
                    + $"server that has left counts too, unless it was replaced: {Join(facts.LeftServers)}. If you "
                    + "want fewer servers, lower bootstrap_expect, or give watch --expect.",
                { Left.Count: > 0 } => $" One that was started as a client counts as missing too.{names}",
                _ => " A server that has left counts as missing. One that was removed leaves no name in the list: look "
                    + "for it in the logs. One that was started as a client counts as missing too.",
            };
            return $"The cluster lists {Fewer(facts.MissingServers, "server")} than its bootstrap_expect.{overlap}";
        }

        return missing == 0 || facts.IsOutOfSight
            ? null : $"The cluster lists {Fewer(missing, "member")} than expected.";
    }

    private static string Servers(int count) => count == 1 ? "1 server is" : $"{count:N0} servers are";

    private static string Fewer(int count, string noun) =>
        count == 1 ? $"1 {noun} fewer" : $"{count:N0} fewer {noun}s";
}
