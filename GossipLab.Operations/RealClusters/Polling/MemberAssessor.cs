using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Reads the condition of each member from the fresh answers. It remembers failures, because clusters forget them:
/// memberlist drops a dead member after 30 s, and Consul and Nomad turn a failed server into one that left.
/// </summary>
/// <param name="cluster">The answers.</param>
internal sealed class MemberAssessor(PolledCluster cluster)
{
    // Members that are found together have formed the cluster. One that joined long before a failure has enlarged it.
    private static readonly TimeSpan MinSeniority = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxHandover = TimeSpan.FromMinutes(15);

    private readonly List<Memory> _memories = [];
    private int _failures;

    /// <summary>Number of members that the operator expects; 0 if it was not given.</summary>
    public int Expected { get; init; }

    /// <summary>The name of the member whose address was entered; null if it is unknown.</summary>
    public string? Contact { get; init; }

    /// <summary>Returns the members in the order of their numbers, and the facts about the whole cluster.</summary>
    public (IReadOnlyList<MemberReading> Members, ClusterFacts Facts) Read(Instant now)
    {
        var all = Enumerable.Range(0, cluster.Count).ToArray();
        Array.ForEach(all, member => Remember(member, now));
        var observers = Array.FindAll(all, member => cluster.IsFresh(member, now)
            && cluster.BeliefOf(member, member).Belief == ObservedBelief.Alive);
        observers = Array.FindAll(observers, member => !WasRemovedFromRedis(member, observers));
        var answers = observers.Select(cluster.AnswerOf).OfType<PollAnswer>().ToList();
        var failed = PollAnswer.FindRememberedFailures(answers);
        var witnesses = FindWitnesses(observers);
        var tallies = CountAll(all, witnesses, observers.Except(witnesses), failed, now);
        Array.ForEach(all, member => Update(_memories[member], tallies[member], answers, now));
        Replace(tallies, answers);
        var members = Array.ConvertAll(all, member => ReadingOf(member, tallies[member], now));
        var outage = answers.Where(answer => answer.Outage is not null).MinBy(answer => answer.IsIdle);

        // No client is sent to a primary without slots, and each new node is one that has yet to learn the slots.
        var isOnlyIdle = outage is { IsIdle: true } && answers.Sum(answer => answer.OwnShare) is 1;
        var isTranslated = Redirects.AreTranslated(cluster, observers);
        var servers = new ServerCounts(cluster, members);
        return (members, SlotClaims.Describe(cluster, observers, answers) with
        {
            Expected = Expected,
            MissingServers = Expected > 0 ? 0 : servers.Missing,
            LeftServers = FindLeftServers(all),
            Left = [.. answers.Take(1).SelectMany(one => one.LeftNames).Except(NamesOf(_ => true))],
            FormerServers =
            [
                .. observers.Where(member => _memories[member].WasServer && cluster.Member(member).Servers is null)
                    .Select(member => members[member].Name),
            ],
            Shortage = servers.Shortage,
            HasServers = Array.Exists(all, member => cluster.Member(member).Servers is not null),
            HasOnlyClients = answers.Exists(answer => answer.NeedsServers) && Array.TrueForAll(all, member =>
                cluster.Member(member).Servers is null || members[member].Condition == MemberCondition.Gone),
            Failed = [.. failed.Where(name => cluster.Find(name) is null).Order(StringComparer.Ordinal)],
            Outage = isOnlyIdle ? null : outage?.Outage,
            IsOutageUnanimous = answers.Count > 1 && answers.TrueForAll(answer => answer.Outage is not null),
            Refusing = answers.Count(answer => answer is { Outage: not null, IsServing: false }),
            IsOutOfSight = answers.Count > 0 && answers.TrueForAll(answer => answer.IsInNoCluster),
            Sides = Array.Exists(members, one => one.Condition == MemberCondition.Healthy) ? [] : FindSides(observers),
            CutLink = members.Count(one => one.Condition == MemberCondition.Disputed) == 2
                ? MutualDoubts.FindPair(cluster, observers) : [],
            Forgotten = answers.Exists(answer => answer.RemovesOnlyByCommand)
                ? [.. members.Where((one, member) => one.Condition == MemberCondition.Down && !tallies[member].IsListed)
                    .Select(one => one.Name)]
                : [],
            Removed = [.. all.Where(member => MayBeRetired(member, tallies, answers)).Select(one => members[one].Name)],
            DataLosses = [.. answers.Select(answer => answer.DataLoss).OfType<string>()],
            Doubt = FindDoubt(answers, tallies) ?? (isTranslated ? null : Redirects.Describe(answers))
                ?? DescribeNonMembers(members, now) ?? servers.DescribeMisnamed()
                ?? DescribeHiddenShortage(members, servers)
                ?? (isOnlyIdle ? $"{outage?.Outage} It has no slots, and may only be joining." : null),
            Unchecked = [.. answers.SelectMany(answer => answer.Unchecked).Distinct()],
            IsBehindAddressTranslation = isTranslated,
            MayRefuseWrites = answers.Exists(answer => answer.MayRefuseWrites),
            RefusesWrites = answers.Exists(answer => answer.RefusesWrites),
            GossipsOverUdp = answers.Exists(answer => answer.GossipsOverUdp),
            Outsider = IsContactForgotten(observers) ? Contact : null,
            StaleIds = answers.Exists(answer => answer.RemovesOnlyByCommand)
                ? [.. all.Where(member => IsStale(member, tallies)).Select(member => members[member].Name)]
                : [],
            Unlinked = NamesOf(answer => answer.IsLinkDown),
            Loading = NamesOf(answer => answer.IsLoading),
            ReplicasWithoutFailover = NamesOf(answer => answer.NeverTakesOver),
            Unprotected = NamesOf(answer => answer.LacksReplica),
            Idle = NamesOf(answer => answer.IsIdle),
            Lone = witnesses.Length < observers.Length ? NamesOf(answer => answer.IsInNoCluster) : [],
        });

        string[] NamesOf(Func<PollAnswer, bool> which) =>
        [
            .. observers.Where(member => cluster.AnswerOf(member) is { } answer && which(answer))
                .Select(member => members[member].Name),
        ];
    }

    // A node that knows no other is no witness, but it runs.
    private Tally[] CountAll(int[] all, int[] witnesses, IEnumerable<int> alone, HashSet<string> failed, Instant now)
    {
        var tallies = Array.ConvertAll(all, member => Count(member, witnesses, failed, now));
        foreach (var lone in alone)
        {
            tallies[lone].Answers = true;
            tallies[lone].HasOtherRole = true;
        }

        return tallies;
    }

    private static bool IsRemoved(Tally tally) => tally is { Answers: false, Alive: 0, Suspect: 0, Dead: 0 };

    // A node that has forgotten all others tells nothing about them.
    private int[] FindWitnesses(int[] observers)
    {
        var members = Array.FindAll(observers, member => cluster.AnswerOf(member) is not { IsInNoCluster: true });
        return members.Length > 0 ? members : observers;
    }

    // Redis drops the address of an id when another id answers there. Slots must get a new owner first.
    private bool IsStale(int member, Tally[] tallies) => tallies[member] is { Answers: false, Alive: 0, Dead: > 0 }
        && cluster.Member(member) is { HasSlots: false, Address: var address } && (!AddressBook.IsAddress(address)
            || Answering(tallies).Any(other => other.Address == address));

    // Its successor can have joined before it was stopped, which looks like a failure after a growth of the cluster.
    private bool MayBeRetired(int member, Tally[] tallies, List<PollAnswer> answers) =>
        _memories[member].Fate == Fate.Failed && IsRemoved(tallies[member])
        && !answers.Exists(answer => answer.RemovesOnlyByCommand)
        && (answers.Exists(answer => answer.RemembersFailures || answer.LeftNames.Contains(_memories[member].Name))
            || _memories.Exists(other => other.MaySucceed(_memories[member])))
        && (cluster.Member(member).Servers is not { } group
            || Answering(tallies).Count(other => other.Servers?.Name == group.Name) >= group.Expected);

    private IEnumerable<PolledMember> Answering(Tally[] tallies) =>
        Enumerable.Range(0, tallies.Length).Where(member => tallies[member].Answers).Select(cluster.Member);

    private List<string[]> FindSides(int[] observers)
    {
        var views = observers.ToDictionary(observer => observer, observer =>
            Array.FindAll(observers, other => cluster.BeliefOf(observer, other).Belief == ObservedBelief.Alive));
        var sides = observers.GroupBy(observer => views[observer][0]).ToList();
        var isAgreed = sides.TrueForAll(side => side.All(observer => views[observer].SequenceEqual(side)));
        return isAgreed && sides.Count > 1
            ? sides.ConvertAll(side => side.Select(member => cluster.Member(member).Name).ToArray()) : [];
    }

    private void Remember(int member, Instant now)
    {
        if (member == _memories.Count)
        {
            _memories.Add(new Memory(cluster.Member(member).Name, _failures, now));
        }
        else if (_memories[member].Name != cluster.Member(member).Name)
        {
            _memories[member] = new Memory(cluster.Member(member).Name, _failures, now);
        }

        _memories[member].WasServer |= cluster.Member(member).Servers is not null;
    }

    // Where failed members are kept, one that nobody lists was removed on purpose.
    private bool IsContactForgotten(int[] observers) => cluster.Find(Contact) is { } contact
        && observers.Length > 2 && observers.Contains(contact)
        && cluster.AnswerOf(contact) is { RemembersFailures: true }
        && Array.TrueForAll(observers, other => other == contact
            || (cluster.BeliefOf(other, contact).Belief == ObservedBelief.Absent
                && cluster.AnswerOf(other)?.FailedNames.Contains(Contact) is false));

    // After CLUSTER FORGET and CLUSTER RESET, a node continues to answer as a cluster of its own.
    private bool WasRemovedFromRedis(int member, int[] observers) => observers.Length > 2
        && cluster.AnswerOf(member) is { RemovesOnlyByCommand: true } && !cluster.Member(member).HasSlots
        && Array.TrueForAll(
            observers, other => other == member || cluster.BeliefOf(member, other).Belief == ObservedBelief.Absent)
        && Array.TrueForAll(
            observers, other => other == member || cluster.BeliefOf(other, member).Belief == ObservedBelief.Absent);

    private Tally Count(int member, int[] observers, HashSet<string> failed, Instant now)
    {
        var own = cluster.BeliefOf(member, member);
        var tally = new Tally { IsLeaving = own.Belief == ObservedBelief.Left && cluster.IsFresh(member, now) };
        foreach (var observer in observers)
        {
            var belief = cluster.BeliefOf(observer, member);
            tally.Answers |= observer == member;
            if (observer != member)
            {
                tally.Others++;
                if (belief.Belief == ObservedBelief.Alive)
                {
                    tally.Alive++;
                }

                if (belief.Belief == ObservedBelief.Suspect)
                {
                    tally.Suspect++;
                }

                if (belief.Belief == ObservedBelief.Dead)
                {
                    tally.Dead++;
                }

                if (belief is { Belief: ObservedBelief.Left, IsRemoved: false })
                {
                    tally.Left++;
                }

                if (belief.IsRemoved)
                {
                    tally.Removed++;
                }

                tally.HasOtherRole |= belief.Belief == ObservedBelief.Alive && belief.IsPrimary != own.IsPrimary;
            }
        }

        tally.IsListed = tally.Alive + tally.Suspect + tally.Dead + tally.Left + tally.Removed > 0;
        if (!tally.IsListed && failed.Contains(cluster.Member(member).Name))
        {
            tally.Dead++;
        }

        return tally;
    }

    private void Update(Memory memory, Tally tally, List<PollAnswer> answers, Instant now)
    {
        if (answers.Count == 0)
        {
            return;
        }

        // Garnet never declares a node dead.
        var isDead = tally.Dead > 0 || (!tally.Answers && tally.Suspect > 0 && tally.Suspect == tally.Others
            && answers.Exists(answer => !answer.DetectsFailures));
        var fate = tally switch
        {
            { Answers: true, Dead: > 0 } => Fate.Failed,
            { Answers: true } => tally.Alive < tally.Others && memory.Fate == Fate.Failed ? Fate.Failed : Fate.Present,
            { IsLeaving: true } or { Alive: 0, Left: > 0 } => Fate.Left,
            _ when memory.Fate is Fate.Left or Fate.Replaced && tally.Alive + tally.Suspect == 0 => memory.Fate,
            _ when isDead => Fate.Failed,
            { Suspect: > 0 } => memory.Fate == Fate.Failed ? Fate.Failed : Fate.Suspected,
            { Alive: > 0 } => memory.Fate is Fate.Failed or Fate.Suspected && tally.Alive < tally.Others
                ? memory.Fate : Fate.Present,

            // The operator has removed it from every list, and the cluster works without it.
            _ when memory.Fate is Fate.Failed or Fate.Suspected =>
                answers[0].RemovesOnlyByCommand && SlotClaims.AreAllServed(answers) ? Fate.Unlisted : Fate.Failed,

            // Old versions of memberlist list a member that left as they list one that failed and was removed.
            { Removed: > 0 } => memory.Fate == Fate.Present ? Fate.Left : Fate.Unseen,

            _ when answers.Exists(answer => answer.LeftNames.Contains(memory.Name)) => Fate.Left,

            // The first answers can come from members that have never known it.
            _ when memory.Fate is Fate.Unseen or Fate.Unlisted => Fate.Unlisted,

            // Redis removes a node only by command, memberlist also after a failure.
            _ => answers[0].RemovesOnlyByCommand ? Fate.Left : Fate.Failed,
        };
        if (fate == Fate.Failed && memory.Fate != Fate.Failed)
        {
            memory.FailureNumber = ++_failures;
            memory.FailedAt = now;
        }

        memory.Fate = fate;
    }

    // A failed member is no longer expected when the cluster has given it up, and another has taken its place.
    private void Replace(Tally[] tallies, List<PollAnswer> answers)
    {
        var remembersFailures = answers.Exists(answer => answer.RemembersFailures);
        var answering = Enumerable.Range(0, tallies.Length).Where(member => tallies[member].Answers).ToList();
        foreach (var (member, memory) in _memories.Index().Where(one => one.Item.Fate is Fate.Failed or Fate.Unseen))
        {
            var tally = tallies[member];
            if (!IsRemoved(tally) && (remembersFailures || tally is not { Answers: false, Alive: 0, Suspect: 0 }))
            {
                continue;
            }

            // A client does not replace a server, nor a server a client.
            var old = cluster.Member(member);
            var peers = answering.FindAll(other => cluster.Member(other).Servers?.Name == old.Servers?.Name);
            var heir = peers.FindIndex(other => cluster.Member(other).Address == old.Address);
            if (heir < 0 && IsRemoved(tally) && memory.Fate == Fate.Failed)
            {
                heir = peers.FindIndex(
                    other => !_memories[other].IsHeir && _memories[other].FailuresBefore >= memory.FailureNumber);
            }

            if (heir < 0 && remembersFailures && MayBeRetired(member, tallies, answers))
            {
                heir = peers.FindIndex(other => _memories[other].MaySucceed(memory)
                    && memory.FailedAt - _memories[other].FoundAt <= MaxHandover);
            }

            if (heir >= 0)
            {
                _memories[peers[heir]].IsHeir = true;
            }

            var isComplete = IsRemoved(tally) && Expected > 0 && answering.Count >= Expected;
            if (heir >= 0 || isComplete)
            {
                memory.Fate = Fate.Replaced;
            }
        }
    }

    private MemberReading ReadingOf(int member, Tally tally, Instant now)
    {
        var fate = _memories[member].Fate;

        // A contact has told the members, so it runs, even if none of them lists it.
        var isContact = _memories[member].Name == Contact || cluster.HasFixedAddress(member);
        var isAwaited = isContact && cluster.AnsweredAt(member) is null && cluster.ProblemOf(member) is null;
        var condition = isAwaited ? MemberCondition.Silent : ConditionOf(tally, fate);
        cluster.SetVacancy(member, VacancyOf(member, tally, condition));
        if (condition == MemberCondition.Gone)
        {
            cluster.OnGone(member);
        }

        var listed = cluster.Member(member);
        var answer = cluster.AnswerOf(member);
        var isUnfinished = answer is { NeedsSecondAnswer: true } or { Redirect: RedirectCheck.Pending };
        return new MemberReading(_memories[member].Name, condition)
        {
            Address = listed.IsNamedById && listed.Address is not ([] or [':', ..]) ? listed.Address : null,
            Refusal = cluster.IsRefusing(member) ? cluster.ProblemOf(member) : null,
            Problem = cluster.ProblemKindOf(member),
            Zone = listed.Zone,
            AnswerAge = now - cluster.AnsweredAt(member),
            Silence = now - (cluster.UnansweredSince(member) ?? now),
            IsPending = (!tally.Answers || isUnfinished) && condition != MemberCondition.Gone
                && cluster.ProblemOf(member) is null,
            Doubters = tally.Others - tally.Alive,
            DoubtsAllOthers = tally.Answers && Enumerable.Range(0, cluster.Count)
                .All(other => other == member || cluster.BeliefOf(member, other).Belief != ObservedBelief.Alive),
            LacksOthers = tally.Answers && Enumerable.Range(0, cluster.Count).Any(other =>
                cluster.AnswerOf(other) is not null && cluster.BeliefOf(member, other).Belief == ObservedBelief.Absent),
            IsSuspected = tally.Suspect > 0,
            HasFailed = fate == Fate.Failed,
            HasLeft = fate == Fate.Left,
            Incarnation = cluster.BeliefOf(member, member).Incarnation,
            Role = cluster.AnsweredAt(member) is null ? null : listed.Role,
        };
    }

    private static MemberCondition ConditionOf(Tally tally, Fate fate)
    {
        if (tally.Answers)
        {
            var isDisputed = tally.Alive < tally.Others || tally.HasOtherRole;
            return isDisputed ? MemberCondition.Disputed : MemberCondition.Healthy;
        }

        return fate switch
        {
            Fate.Failed => MemberCondition.Down,
            Fate.Left or Fate.Replaced or Fate.Unlisted => MemberCondition.Gone,
            Fate.Unseen when tally.Removed > 0 => MemberCondition.Gone,
            _ => MemberCondition.Silent,
        };
    }

    private Vacancy VacancyOf(int member, Tally tally, MemberCondition condition) => condition switch
    {
        MemberCondition.Gone when !tally.IsListed && !cluster.IsCurrent(member) => Vacancy.Free,
        MemberCondition.Gone or MemberCondition.Down when tally.Alive + tally.Suspect == 0 => Vacancy.IfFull,
        _ => Vacancy.None,
    };

    // The operator expects a member at each address that was entered.
    private string? DescribeNonMembers(MemberReading[] members, Instant now)
    {
        var addresses = Enumerable.Range(0, members.Length)
            .Where(member => cluster.HasFixedAddress(member) && cluster.IsFresh(member, now))
            .Where(member => members[member].Condition == MemberCondition.Gone)
            .Select(member => cluster.Member(member).Address).ToList();
        return addresses.Count == 0 ? null
            : $"What answers at {ClusterVerdict.Join(addresses)}, which you entered, is no member of the cluster.";
    }

    // The expected number allows for servers that were removed on purpose, but a client can make up for a failed one.
    private string? DescribeHiddenShortage(MemberReading[] members, ServerCounts servers)
    {
        var hasClient = members.Index().Any(one => one.Item.Answers && cluster.Member(one.Index).Servers is null);
        return Expected > 0 && hasClient && servers.Missing > 0
            ? "The cluster lists fewer servers than their bootstrap_expect, and the expected number also counts "
                + "clients. If servers were removed on purpose, lower bootstrap_expect." : null;
    }

    private List<string> FindLeftServers(int[] all) =>
    [
        .. all.Where(member => _memories[member].Fate == Fate.Left)
            .Select(cluster.Member).Where(one => one.Servers is not null).Select(one => one.Name),
    ];

    private string? FindDoubt(List<PollAnswer> answers, Tally[] tallies)
    {
        var unclear = _memories.Where((memory, member) => memory.Fate == Fate.Unseen && tallies[member].Removed > 0);
        if (answers.Exists(answer => answer.Members.Count > 0))
        {
            return $"The cluster has more than {PolledCluster.MaxMembers:N0} members; the others are not asked.";
        }

        string[] apart = [.. _memories.Where((_, member) => cluster.HasOtherKey(member)).Select(memory => memory.Name)];
        if (apart.Length > 0 && answers.Count > 0)
        {
            return $"At the address of {ClusterVerdict.Join(apart)}, an agent runs whose encryption key differs. "
                + "Unless the key is being changed, it cannot take part.";
        }

        // That a member is silent or flagged says more than a ping to it that waits.
        var telling = answers.Where(answer => answer.Doubt is not null && (cluster.Find(answer.DoubtedMember)
            is not { } other || tallies[other] is { Answers: true, Suspect: <= 1, Dead: 0 }));
        if (PollAnswer.DescribeDoubts([.. telling]) is { } doubts)
        {
            return doubts;
        }

        return unclear.Select(memory => memory.Name).ToList() is [_, ..] names
            ? $"{ClusterVerdict.Join(names)} left, or failed and was removed, before watching began; the list does "
                + "not tell in which role. Look at that first. Only if the cluster is complete as it is, give its "
                + "number of members to gossiplab watch --expect."
            : null;
    }

    private enum Fate
    {
        Unseen,
        Unlisted,
        Present,
        Suspected,
        Failed,
        Left,
        Replaced,
    }

    /// <summary>The beliefs of the other members that answer.</summary>
    private sealed class Tally
    {
        public bool Answers { get; set; }

        public bool IsLeaving { get; init; }

        public bool IsListed { get; set; }

        public bool HasOtherRole { get; set; }

        public int Others { get; set; }

        public int Alive { get; set; }

        public int Suspect { get; set; }

        public int Dead { get; set; }

        public int Left { get; set; }

        public int Removed { get; set; }
    }

    /// <summary>What earlier answers showed of a member.</summary>
    /// <param name="Name">The name of the member.</param>
    /// <param name="FailuresBefore">Number of failures in the cluster before it was found.</param>
    /// <param name="FoundAt">The time at which it was first listed.</param>
    private sealed record Memory(string Name, int FailuresBefore, Instant FoundAt)
    {
        public Instant FailedAt { get; set; }

        public Fate Fate { get; set; }

        public int FailureNumber { get; set; }

        public bool WasServer { get; set; }

        public bool IsHeir { get; set; }

        public bool MaySucceed(Memory old) => !IsHeir && Fate == Fate.Present && FoundAt - old.FoundAt >= MinSeniority;
    }
}
