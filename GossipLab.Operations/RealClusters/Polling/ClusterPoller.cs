using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Watches a cluster by asking all its members in turn. The cluster does not list the one who asks.</summary>
/// <param name="query">Asks a member.</param>
/// <param name="time">The clock.</param>
/// <param name="expected">The number of members that the operator expects; 0 if it was not given.</param>
internal sealed class ClusterPoller(IMemberQuery query, TimeProvider time, int expected = 0)
{
    private const int FirstAttempts = 3;

    private static readonly TimeSpan ReportEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ContactInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ReportLifetime = TimeSpan.FromSeconds(5);

    private readonly long _startedAt = time.GetTimestamp();
    private readonly PollSchedule _schedule = new();
    private readonly WatchRecorder _recorder = new();
    private readonly HashSet<int> _moved = []; // Members that have not answered at their new address yet.
    private readonly HashSet<string> _asking = []; // A member that has failed can have the address of a new one.
    private readonly Dictionary<string, string> _unnamed = []; // Contacts that have never answered, with the reason.
    private readonly ConcurrentQueue<(string Contact, PollAnswer Answer)> _contactAnswers = new();
    private Instant _nextContactsAt;
    private MemberAssessor? _assessor;
    private LeaderPoller? _leaders;
    private string? _contact;
    private int _scheduled;
    private volatile IReadOnlyList<PolledMember> _listed = [];
    private volatile Tuple<WatchReport, Instant>? _report;

    /// <summary>
    /// The verdict and the history. Can be read at any time; the verdict is unknown if watching has stalled or ended.
    /// </summary>
    public WatchReport Report
    {
        get
        {
            if (_report is not var (report, at))
            {
                return WatchReport.None;
            }

            return Now - at <= ReportLifetime ? report : report with { Verdict = ClusterVerdict.Outdated };
        }
    }

    /// <summary>Whether only member lists are asked for, so that no RPC port is contacted. Default false.</summary>
    public bool IsGossipOnly { get; init; }

    /// <summary>The answers so far. It changes only while the next update is awaited.</summary>
    public PolledCluster Cluster { get; } = new();

    /// <summary>The members in the last answer, as they announce themselves. Can be read at any time.</summary>
    public IReadOnlyList<PolledMember> Listed => _listed;

    /// <summary>The program of the members; empty until one of them answered.</summary>
    public string Program { get; private set; } = "";

    /// <summary>The default intervals and timeouts of the program; LAN if they are unknown.</summary>
    public MembershipPreset Preset { get; private set; } = MembershipPreset.Lan;

    /// <summary>What the answers of the members mean.</summary>
    public ProgramQuery Rules => query.Rules;

    /// <summary>Why the first contact did not answer; null if it did, or was not asked yet.</summary>
    public ReachProblem? ContactProblem { get; private set; }

    /// <summary>The time since the start.</summary>
    public Instant Now => Instant.Zero + time.GetElapsedTime(_startedAt);

    private LeaderPoller Leaders => _leaders ??= new LeaderPoller(query, Cluster);

    /// <summary>
    /// Finds the members of a cluster by asking one of them. Members behind address translation announce addresses that
    /// cannot be reached, so each further contact is asked who it is, and later always at this address.
    /// One that does not answer is asked again while the cluster is watched.
    /// </summary>
    /// <param name="contacts">The host and port of any member, or of all members.</param>
    /// <param name="cancel">Cancels the question.</param>
    /// <returns>Null, or the reason why the first contact did not answer if none did, after its address.</returns>
    public async Task<Refusal?> FindMembersAsync(IReadOnlyList<string> contacts, CancellationToken cancel)
    {
        var answers = await Task.WhenAll(contacts.Distinct().Select(AskContactAsync));
        var (first, firstAnswer) = answers.FirstOrDefault(one => one.Answer.Problem is null, answers[0]);
        if (TakeMembers(firstAnswer) is { } refusal)
        {
            // A server of HTTP waits for the end of the line.
            var mayBeOtherPort = Rules.UsesSwim && firstAnswer.Problem?.Kind == ReachProblemKind.TimedOut;
            var hint = mayBeOtherPort ? ". Check also that this is the port of the gossip, and not that of HTTP" : "";
            return refusal with { Text = $"{first}: {refusal.Text}{hint}" };
        }

        foreach (var (contact, answer) in answers.Length > 1 ? answers : [])
        {
            if (answer is { Problem: null, Self: null })
            {
                return new Refusal(RefusalKind.Failed, $"{contact}: the member does not tell its name");
            }

            TakeContact(contact, answer);
        }

        return null;

        async Task<(string Contact, PollAnswer Answer)> AskContactAsync(string contact) =>
            (contact, await AskPatientlyAsync(contact, cancel));
    }

    // Without an answer, only an announced address tells whose a contact is.
    private void TakeContact(string contact, PollAnswer answer)
    {
        Add(answer.Members);
        var listed = Enumerable.Range(0, Cluster.Count).Select(Cluster.Member)
            .FirstOrDefault(member => member.Address == contact);
        if (Cluster.Find(answer.Self ?? listed?.Name) is not { } member)
        {
            _unnamed[contact] = answer.Problem?.Text ?? "the member does not tell its name";
            return;
        }

        _unnamed.Remove(contact);
        Cluster.FixAddress(member, contact);
        _schedule.AskSoon(member, Now);
    }

    // A member that was down at the start tells its name when it is back.
    private void AskUnnamedContacts(CancellationToken cancel)
    {
        while (_contactAnswers.TryDequeue(out var late))
        {
            _asking.Remove(late.Contact);
            TakeContact(late.Contact, late.Answer);
        }

        if (Now < _nextContactsAt)
        {
            return;
        }

        _nextContactsAt = Now + ContactInterval;
        foreach (var contact in _unnamed.Keys.Where(_asking.Add))
        {
            AskAsync(contact).Observe(error => _contactAnswers.Enqueue((contact, Unreadable(error))));
        }

        async Task AskAsync(string contact) =>
            _contactAnswers.Enqueue((contact, await query.AskAsync(contact, cancel)));
    }

    private static PollAnswer Unreadable(Exception error) =>
        PollAnswer.Failed($"its answer cannot be read ({PollText.Clean(error.Message)})");

    private Refusal? TakeMembers(PollAnswer answer)
    {
        Program = answer.Program;
        Preset = answer.Preset;
        ContactProblem = answer.Problem;
        _contact = answer.Self;
        if (answer.Problem is { } problem)
        {
            return new Refusal(RefusalKind.Failed, problem.Text);
        }

        _listed = answer.Members;
        Add(answer.Members);
        return answer.Members.Count switch
        {
            0 => new Refusal(RefusalKind.Failed, "the member lists nobody"),
            > PolledCluster.MaxMembers => new Refusal(RefusalKind.Full, FormattableString.Invariant(
                $"the cluster has {answer.Members.Count:N0} members, more than {PolledCluster.MaxMembers:N0}")),
            _ => null,
        };
    }

    /// <summary>Asks the members until canceled, and returns each answer.</summary>
    public async IAsyncEnumerable<PollUpdate> WatchAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        // Bounded by the schedule: each member has at most one question under way.
        var answers = Channel.CreateUnbounded<(int Number, PolledMember Asked, PollAnswer Answer)>();
        var hasAnswer = answers.Reader.WaitToReadAsync(CancellationToken.None).AsTask();
        while (!cancel.IsCancellationRequested)
        {
            while (_schedule.TryTake(Now, out var member))
            {
                Ask(member, answers.Writer, cancel);
            }

            using var delay = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            await Task.WhenAny(hasAnswer, DelayAsync(delay.Token));
            await delay.CancelAsync(); // An answer came first: releases the timer.
            while (!cancel.IsCancellationRequested && answers.Reader.TryRead(out var answer))
            {
                _asking.Remove(answer.Asked.Address);
                if (Cluster.Member(answer.Number).Name != answer.Asked.Name)
                {
                    _schedule.OnAnswered(answer.Number, Now); // A new member has taken the number.
                    continue;
                }

                if (answer.Answer.Problem is not null && Cluster.Member(answer.Number).Address != answer.Asked.Address)
                {
                    _schedule.OnAnswered(answer.Number, Now); // It has moved meanwhile.
                    continue;
                }

                var update = Apply(answer.Number, answer.Answer);
                UpdateReport(isUrgent: update is not { Changes: [], Found: [], IsFirst: false, Problem: null });
                yield return update;
            }

            AskUnnamedContacts(cancel);
            if (!IsGossipOnly)
            {
                Leaders.Poll(Now, cancel);
            }

            UpdateReport(isUrgent: false);
            if (hasAnswer.IsCompleted)
            {
                hasAnswer = answers.Reader.WaitToReadAsync(CancellationToken.None).AsTask();
            }
        }
    }

    // The first answer also waits for this program to start, which takes seconds on a busy machine.
    private async Task<PollAnswer> AskPatientlyAsync(string contact, CancellationToken cancel)
    {
        var answer = await query.AskAsync(contact, cancel);
        for (var attempt = 1; attempt < FirstAttempts && answer.Problem?.Kind == ReachProblemKind.TimedOut; attempt++)
        {
            answer = await query.AskAsync(contact, cancel);
        }

        return answer;
    }

    private IReadOnlyList<int> Add(IEnumerable<PolledMember> members)
    {
        var moved = Cluster.Add(members);
        var found = Cluster.TakeFound();
        for (; _scheduled < Cluster.Count; _scheduled++)
        {
            _schedule.Add(Now);
        }

        _moved.UnionWith(moved);
        foreach (var member in moved.Concat(found))
        {
            _schedule.AskSoon(member, Now);
        }

        return found;
    }

    private void UpdateReport(bool isUrgent)
    {
        var now = Now;
        if (!isUrgent && now - _report?.Item2 < ReportEvery)
        {
            return;
        }

        _assessor ??= new MemberAssessor(Cluster) { Expected = expected, Contact = _contact };
        var (members, facts) = _assessor.Read(now);
        facts = facts with { IsGossipOnly = IsGossipOnly, Leaders = IsGossipOnly ? [] : Leaders.Read(members, now) };
        if (_unnamed.FirstOrDefault() is ({ } contact, var reason))
        {
            var doubt = $"No member answers at {contact}, which you entered: {reason}.";
            facts = facts with { Doubt = $"{facts.Doubt} {doubt}".TrimStart() };
        }

        _report = Tuple.Create(_recorder.Record(members, facts, time.GetLocalNow()), now);

        // Others tell when a member returns. If nobody answers, a new member may have its address.
        foreach (var (number, member) in members.Any(member => member.Answers) ? members.Index() : [])
        {
            if (member.Condition == MemberCondition.Gone && Cluster.ProblemOf(number) is not null)
            {
                _schedule.Postpone(number, now);
            }
        }
    }

    // At least 1 ms: a shorter delay would end at once, and one of -1 ms never.
    private Task DelayAsync(CancellationToken cancel) => Task.Delay(
        _schedule.NextAt == Instant.Max ? ReportEvery : TimeSpan.FromMilliseconds(
            Math.Clamp((_schedule.NextAt - Now).TotalMilliseconds, 0, ReportEvery.TotalMilliseconds) + 1),
        time, cancel);

    // Every question gets an answer, also after a bug. Otherwise the member would never be asked again.
    private void Ask(int number, ChannelWriter<(int, PolledMember, PollAnswer)> answers, CancellationToken cancel)
    {
        var member = Cluster.Member(number);
        async Task AskAsync() => answers.TryWrite((number, member, await query.AskAsync(member.Address, cancel)));

        if (_asking.Add(member.Address))
        {
            Cluster.OnAsked(number, Now);
            AskAsync().Observe(error => answers.TryWrite((number, member, Unreadable(error))));
        }
        else
        {
            _schedule.OnAnswered(number, Now);
        }
    }

    private PollUpdate Apply(int asked, PollAnswer answer)
    {
        if (answer.Problem is { } problem)
        {
            return Fail(asked, problem);
        }

        _listed = answer.Members;
        var found = Add(answer.Members);
        var observer = Cluster.Find(answer.Self) ?? asked;
        if (observer != asked)
        {
            return Fail(asked, ReachProblem.Other($"{answer.Self} has its address")) with { Found = found };
        }

        var isFirst = _moved.Remove(observer) || !Cluster.IsCurrent(observer);
        var before = Cluster.BeliefOf(observer, observer).Incarnation;
        var role = Cluster.AnsweredAt(observer) is null ? null : Cluster.Member(observer).Role;
        var changes = Cluster.OnAnswered(observer, answer, Now);
        var incarnation = Cluster.BeliefOf(observer, observer).Incarnation;
        _schedule.OnAnswered(asked, Now, answer.Bytes);
        foreach (var change in changes)
        {
            if (change.Now.Belief == ObservedBelief.Alive && Cluster.ProblemOf(change.Subject) is not null)
            {
                _schedule.AskSoon(change.Subject, Now);
            }
        }

        return new PollUpdate(observer, changes)
        {
            IsFirst = isFirst,
            Found = found,
            Notes = NotesOf(answer),
            OtherAddresses = Cluster.FindOtherAddresses(answer.Members),
            NewIncarnation = before > 0 && incarnation > before ? incarnation : null,
            NewRole = role is not null && role != Cluster.Member(observer).Role ? Cluster.Member(observer).Role : null,
        };
    }

    private List<(int Subject, string Text)> NotesOf(PollAnswer answer)
    {
        var notes = new List<(int Subject, string Text)>();
        foreach (var member in answer.Members)
        {
            if (member.Note is { } note && Cluster.Find(member.Name) is { } subject)
            {
                notes.Add((subject, note));
            }
        }

        return notes;
    }

    private PollUpdate Fail(int member, ReachProblem problem)
    {
        var isNew = Cluster.ProblemOf(member) != problem.Text;
        Cluster.OnFailed(member, problem);
        _schedule.OnFailed(member, Now);
        return new PollUpdate(member, []) { Problem = isNew ? problem : null };
    }
}

/// <summary>What an answer changed.</summary>
/// <param name="Member">The member that was asked.</param>
/// <param name="Changes">The beliefs that it changed since its last answer.</param>
internal sealed record PollUpdate(int Member, IReadOnlyList<BeliefChange> Changes)
{
    /// <summary>Whether the member answered for the first time, at a new address, or after a failure.</summary>
    public bool IsFirst { get; init; }

    /// <summary>Why the member suspects others, as far as it tells.</summary>
    public IReadOnlyList<(int Subject, string Text)> Notes { get; init; } = [];

    /// <summary>The members that it lists at another address than the one at which they answer.</summary>
    public IReadOnlyList<(int Member, string Address)> OtherAddresses { get; init; } = [];

    /// <summary>The numbers of the members that the answer added.</summary>
    public IReadOnlyList<int> Found { get; init; } = [];

    /// <summary>The member's own role, if it differs from that in its previous answer. Otherwise null.</summary>
    public string? NewRole { get; init; }

    /// <summary>
    /// The member's own incarnation, if it is higher than in its previous answer: the member refuted a suspicion, which
    /// may have been too short to be seen, or it announced new data. Otherwise null.
    /// </summary>
    public uint? NewIncarnation { get; init; }

    /// <summary>The reason why the question failed, if the previous one did not fail for the same reason.</summary>
    public ReachProblem? Problem { get; init; }
}
