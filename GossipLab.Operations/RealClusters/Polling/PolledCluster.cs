using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// What the members of a cluster answered: who believes what about whom, and since when. A belief that no member
/// reported is unknown. Not thread-safe.
/// </summary>
internal sealed class PolledCluster
{
    /// <summary>Maximum number of members. New ones take the numbers of those that are gone, or are ignored.</summary>
    public const int MaxMembers = 1_000;

    private readonly List<Row> _rows = [];
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);
    private readonly List<int> _found = [];
    private PollAnswer? _lastAnswer;

    /// <summary>Number of known members. They have the numbers from 0.</summary>
    public int Count => _rows.Count;

    /// <summary>Returns a member as it was last reported alive.</summary>
    public PolledMember Member(int member) => _rows[member].Member;

    /// <summary>Returns the time of the last answer of a member; null if it never answered.</summary>
    public Instant? AnsweredAt(int member) => _rows[member].AnsweredAt;

    /// <summary>Returns when a member was first asked after its last answer; null if it was not.</summary>
    public Instant? UnansweredSince(int member) => _rows[member].UnansweredSince;

    /// <summary>Returns the reason why the last question to a member failed; null if it was answered.</summary>
    public string? ProblemOf(int member) => _rows[member].Problem?.Text;

    /// <summary>Returns whether an agent with another encryption key has answered at the address of a member.</summary>
    public bool HasOtherKey(int member) => _rows[member].Problem?.Kind == ReachProblemKind.OtherKey;

    /// <summary>Returns whether the last question to a member failed without a timeout, as after a stop.</summary>
    public bool IsRefusing(int member) => _rows[member].Problem is { Kind: not ReachProblemKind.TimedOut };

    /// <summary>Returns how the last question to a member has failed; null if it has not.</summary>
    public ReachProblemKind? ProblemKindOf(int member) => _rows[member].Problem?.Kind;

    /// <summary>Returns whether a member answered its last question, so that its beliefs are current.</summary>
    public bool IsCurrent(int member) => _rows[member] is { AnsweredAt: not null, Problem: null };

    /// <summary>Returns whether the beliefs of a member are current, and its next answer is not overdue.</summary>
    public bool IsFresh(int member, Instant now) => IsCurrent(member)
        && now - _rows[member].AnsweredAt <= PollSchedule.LifetimeOf(AnswerOf(member)?.Bytes ?? 0, Count);

    /// <summary>
    /// Returns the last answer of a member; null if it never answered. Of its members, only one is kept: a running one
    /// for which the list has no room.
    /// </summary>
    public PollAnswer? AnswerOf(int member) => _rows[member].Answer;

    /// <summary>Sets whether a new member may take the number of another.</summary>
    public void SetVacancy(int member, Vacancy vacancy) => _rows[member].Vacancy = vacancy;

    /// <summary>Returns the numbers that new members got since the last call.</summary>
    public IReadOnlyList<int> TakeFound()
    {
        List<int> found = [.. _found];
        _found.Clear();
        return found;
    }

    /// <summary>Returns what a member believes about another one, and since when.</summary>
    public PolledBelief BeliefOf(int observer, int subject) => _rows[observer] switch
    {
        { AnsweredAt: null } => default,
        { Beliefs: var beliefs } when subject < beliefs.Count => beliefs[subject],
        { AnsweredAt: { } answered } => new PolledBelief(ObservedBelief.Absent, 0, answered),
    };

    /// <summary>Adds the members of a list that are not known yet, and updates the addresses of the others.</summary>
    /// <param name="members">The members that somebody listed.</param>
    /// <returns>The members that have a new address or can be expected to answer again.</returns>
    public IReadOnlyList<int> Add(IEnumerable<PolledMember> members)
    {
        var moved = new List<int>();
        foreach (var member in members)
        {
            if (!_numbers.TryGetValue(member.Name, out var number))
            {
                AddNew(member);
            }
            else if (HasMoved(_rows[number], member))
            {
                _rows[number].MoveTo(member);
                moved.Add(number);
            }
        }

        return moved;
    }

    /// <summary>Sets the only address at which a member is asked, whatever others say.</summary>
    public void FixAddress(int member, string address)
    {
        _rows[member].Member = Member(member) with { Address = address };
        _rows[member].IsFixed = true;
    }

    /// <summary>Returns whether a member is asked only at an address that was entered for it.</summary>
    public bool HasFixedAddress(int member) => _rows[member].IsFixed;

    /// <summary>Returns the number of a member; null if it is unknown.</summary>
    public int? Find(string? name) => name is not null && _numbers.TryGetValue(name, out var number) ? number : null;

    /// <summary>Returns the members that a list has at another address than the one at which they answer.</summary>
    /// <param name="members">All members of the list.</param>
    public IReadOnlyList<(int Member, string Address)> FindOtherAddresses(IReadOnlyList<PolledMember> members) =>
    [
        .. from member in members
           where member.State == Core.Protocol.MemberState.Alive
           let number = Find(member.Name)
           where number is { } known && IsCurrent(known) && !_rows[known].IsFixed
               && Member(known).Address != member.Address
           select (number.Value, member.Address),
    ];

    /// <summary>Records the member list of a member.</summary>
    /// <param name="observer">The member that answered.</param>
    /// <param name="answer">Its answer.</param>
    /// <param name="now">The time of the answer.</param>
    /// <returns>The beliefs that differ from its previous answer; none after the first one.</returns>
    public IReadOnlyList<BeliefChange> OnAnswered(int observer, PollAnswer answer, Instant now)
    {
        var row = _rows[observer];
        var isFirst = row.AnsweredAt is null;
        var listed = new PolledMember?[Count];
        foreach (var member in answer.Members)
        {
            if (Find(member.Name) is { } number)
            {
                listed[number] = member;
            }
        }

        var changes = new List<BeliefChange>();
        for (var subject = 0; subject < listed.Length; subject++)
        {
            var belief = listed[subject] is { } member ? ObservedBeliefs.Of(member.State) : ObservedBelief.Absent;
            var incarnation = listed[subject]?.Incarnation ?? 0;
            if (subject == row.Beliefs.Count)
            {
                // A member that an earlier list did not contain.
                row.Beliefs.Add(new PolledBelief(isFirst ? belief : ObservedBelief.Absent, incarnation, now));
            }

            var before = row.Beliefs[subject];
            row.Beliefs[subject] = new PolledBelief(belief, incarnation, before.Belief == belief ? before.Since : now)
            {
                IsRemoved = listed[subject]?.IsRemoved ?? false, IsPrimary = listed[subject]?.IsPrimary ?? false,
            };
            if (before.Belief != belief)
            {
                changes.Add(new BeliefChange(now, observer, subject, before.Belief, row.Beliefs[subject]));
            }
        }

        if (listed[observer] is { } self)
        {
            row.Member = self with { Address = row.Member.Address };
        }

        row.AnsweredAt = now;
        row.UnansweredSince = null;
        row.Answer = Shrink(answer);
        row.Problem = null;
        return changes;
    }

    /// <summary>Records that a member is asked.</summary>
    public void OnAsked(int member, Instant now) => _rows[member].UnansweredSince ??= now;

    /// <summary>Records that a member is gone, so that its silence until now is no problem if it returns.</summary>
    public void OnGone(int member) => _rows[member].UnansweredSince = null;

    /// <summary>Records that a question to a member failed. Its last beliefs are kept, but not current.</summary>
    public void OnFailed(int member, ReachProblem problem) => _rows[member].Problem = problem;

    // Most members remember the same names, so their answers share them.
    private PollAnswer Shrink(PollAnswer answer) => _lastAnswer = answer with
    {
        Members = [.. answer.Members.Where(member => IsRunning(member) && Find(member.Name) is null).Take(1)],
        LeftNames = _lastAnswer?.LeftNames is { } left && left.SetEquals(answer.LeftNames) ? left : answer.LeftNames,
        FailedNames = _lastAnswer?.FailedNames is { } failed && failed.SequenceEqual(answer.FailedNames)
            ? failed : answer.FailedNames,
    };

    private static bool IsRunning(PolledMember member) => member.State <= Core.Protocol.MemberState.Suspect;

    private void AddNew(PolledMember member)
    {
        var number = FindRow(member);
        if (number == Count)
        {
            _rows.Add(new Row(member));
        }
        else if (number >= 0)
        {
            _numbers.Remove(Member(number).Name);
            _rows[number] = new Row(member);
            foreach (var row in _rows.Where(row => number < row.Beliefs.Count))
            {
                row.Beliefs[number] = new PolledBelief(ObservedBelief.Absent, 0, row.AnsweredAt ?? default);
            }
        }

        if (number >= 0)
        {
            _numbers[member.Name] = number;
            _found.Add(number);
        }
    }

    // Returns the number for a new member: Count for a new row, -1 if there is no room.
    private int FindRow(PolledMember member)
    {
        var free = _rows.FindIndex(row => row.Vacancy == Vacancy.Free);
        if (free >= 0)
        {
            return free;
        }

        if (Count < MaxMembers)
        {
            return Count;
        }

        return IsRunning(member) ? _rows.FindIndex(row => row.Vacancy == Vacancy.IfFull) : -1;
    }

    // A member keeps its address while it answers there. Another member's list may contain an older one, or none.
    private static bool HasMoved(Row row, PolledMember member) => member.State == Core.Protocol.MemberState.Alive
        && member.Address != row.Member.Address && !row.IsFixed && AddressBook.IsAddress(member.Address)
        && (row.Problem is not null || member.Incarnation > row.Member.Incarnation
            || !AddressBook.IsAddress(row.Member.Address));

    private sealed class Row(PolledMember member)
    {
        public PolledMember Member { get; set; } = member;

        public bool IsFixed { get; set; }

        public Instant? AnsweredAt { get; set; }

        public Instant? UnansweredSince { get; set; }

        public PollAnswer? Answer { get; set; }

        public ReachProblem? Problem { get; set; }

        public Vacancy Vacancy { get; set; }

        public List<PolledBelief> Beliefs { get; } = [];

        private bool HasMoved { get; set; }

        // A failure at the old address tells nothing about the new one. But a member that is listed at two addresses,
        // and answers at neither, must not be awaited for ever, and old beliefs must not pass for current ones.
        public void MoveTo(PolledMember moved)
        {
            if (Problem is not null)
            {
                var isAwaited = AnsweredAt is null && !HasMoved;
                Problem = isAwaited ? null : ReachProblem.Other($"it did not answer at {Member.Address}");
            }

            Member = moved;
            HasMoved = true;
        }
    }
}

/// <summary>What a member believes about another one.</summary>
/// <param name="Belief">The belief; unknown if the member never answered.</param>
/// <param name="Incarnation">The incarnation to which the belief refers.</param>
/// <param name="Since">The time of the first answer with this belief. The member may have changed it earlier.</param>
internal readonly record struct PolledBelief(ObservedBelief Belief, uint Incarnation, Instant Since)
{
    /// <summary>See <see cref="PolledMember.IsRemoved"/>.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>See <see cref="PolledMember.IsPrimary"/>.</summary>
    public bool IsPrimary { get; init; }
}

/// <summary>Whether a new member may take the number of another.</summary>
internal enum Vacancy
{
    /// <summary>The other one may be running.</summary>
    None,

    /// <summary>The other one has failed or is listed. A running member takes it if the list is full.</summary>
    IfFull,

    /// <summary>The other one is gone, and nobody lists it.</summary>
    Free,
}

/// <summary>A difference between two answers of a member.</summary>
/// <param name="At">The time of the second answer.</param>
/// <param name="Observer">The member that answered.</param>
/// <param name="Subject">The member whose state it sees differently.</param>
/// <param name="Before">The belief of the first answer.</param>
/// <param name="Now">The belief of the second answer.</param>
internal sealed record BeliefChange(Instant At, int Observer, int Subject, ObservedBelief Before, PolledBelief Now);
