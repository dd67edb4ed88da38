using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Values;

/// <summary>
/// Decides whether to accept values whose generation is far ahead of the node's own. A single message proves nothing,
/// so the node asks members what they hold, and only their answers count. Created when the first such value is offered.
/// </summary>
internal sealed class GenerationCheck
{
    /// <summary>Number of members that are asked at the same time.</summary>
    public const int MaxAsked = 8;

    /// <summary>
    /// Highest generation that is accepted immediately if a single member holds it and no other member contradicts.
    /// Real nodes need 223 years for 2^48 writes, and nearly all of the 2^62 generations are left after it, so a wrong
    /// value does no lasting harm.
    /// </summary>
    public const long MaxOfSingleHolder = 1L << 48;

    // For a sum, each member sends one answer for each writer's part.
    private const int MaxAnswers = MaxAsked * ValueStore.MaxWriters;

    private readonly ValueOptions _options;
    private readonly TimeSpan _answerTimeout;
    private List<Claim> _answers = [];
    private NodeId[] _asked = [];
    private Instant _askedAt;
    private Claim? _offer;

    /// <summary>Creates a check without offers or answers.</summary>
    /// <param name="options">The settings for values.</param>
    /// <param name="interval">Time between two gossip rounds.</param>
    public GenerationCheck(ValueOptions options, TimeSpan interval)
    {
        _options = options;
        _answerTimeout = interval > TimeSpan.FromSeconds(1) ? interval : TimeSpan.FromSeconds(1);
    }

    // Time after which offers and answers expire.
    private TimeSpan MaxAge => 10 * _answerTimeout;

    /// <summary>Records the offer of a value that is far ahead.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="value">The value.</param>
    /// <param name="now">The current time.</param>
    /// <returns>Whether to ask members now; false while answers to the last question may still arrive.</returns>
    public bool NoteOffer(NodeId from, in VersionedValue value, Instant now)
    {
        var isFirst = _offer is null;
        var since = _offer is { } last && now - last.At <= MaxAge ? last.Since : now;
        _offer = new Claim(from, value, since, now);
        _answers.RemoveAll(answer => now - answer.At > MaxAge);
        return isFirst || now - _askedAt >= _answerTimeout;
    }

    /// <summary>Records that members were asked what they hold.</summary>
    /// <param name="members">The members.</param>
    /// <param name="now">The current time.</param>
    public void NoteQuestion(ReadOnlySpan<NodeId> members, Instant now)
    {
        _asked = members.ToArray();
        _askedAt = now;
    }

    /// <summary>Records the answer of a member.</summary>
    /// <param name="from">The member.</param>
    /// <param name="held">The value that it holds; for a sum, one part.</param>
    /// <param name="now">The current time.</param>
    public void NoteAnswer(NodeId from, in VersionedValue held, Instant now)
    {
        var answer = new Claim(from, held, now, now);
        var place = _answers.FindIndex(other => other.From == from && IsSameSubject(other, answer));
        if (place >= 0)
        {
            var before = _answers[place];
            _answers[place] = Supports(before, answer) ? answer with { Since = before.Since } : answer;
        }
        else if (_answers.Count < MaxAnswers)
        {
            _answers.Add(answer);
        }
    }

    /// <summary>Finds the newest confirmed value that is far ahead, and removes the answers about it.</summary>
    /// <param name="store">The store of the node.</param>
    /// <param name="now">The current time.</param>
    /// <param name="from">A member that holds the value.</param>
    /// <param name="held">The value.</param>
    /// <returns>Whether there is such a value.</returns>
    public bool TryTake(in ValueStore store, Instant now, out NodeId from, out VersionedValue held)
    {
        Claim? best = null;
        foreach (var answer in _answers)
        {
            var generation = answer.Held.Generation;
            if (generation > (best?.Held.Generation ?? Generation.Zero) && store.IsFarAhead(generation)
                && IsConfirmed(answer, store, now))
            {
                best = answer;
            }
        }

        (from, held) = best is { } found ? (found.From, found.Held) : default;
        _answers.RemoveAll(answer => best is { } taken && IsSameSubject(answer, taken));
        return best is not null;
    }

    /// <summary>
    /// Returns the last offer if its value is still far ahead and no answer contradicts it; otherwise null.
    /// </summary>
    /// <param name="store">The store of the node.</param>
    /// <param name="now">The current time.</param>
    public Claim? FindOpen(in ValueStore store, Instant now) =>
        _offer is { } offer && now - offer.At <= MaxAge && store.IsFarAhead(offer.Held.Generation)
            && !_answers.Exists(answer => Contradicts(answer, offer)) ? offer : null;

    /// <summary>
    /// Returns whether answers may still arrive. A write at this time could be lost to a newer value.
    /// </summary>
    /// <param name="store">The store of the node.</param>
    /// <param name="now">The current time.</param>
    public bool IsWaiting(in ValueStore store, Instant now) =>
        FindOpen(store, now) is { } offer && now - offer.Since < _answerTimeout;

    /// <summary>Returns an independent copy in the same state.</summary>
    public GenerationCheck Copy()
    {
        var copy = (GenerationCheck)MemberwiseClone();
        copy._answers = [.. _answers];
        return copy;
    }

    private bool IsConfirmed(Claim answer, in ValueStore store, Instant now)
    {
        if (_answers.Exists(other => other.From != answer.From && Supports(other, answer))
            || IsPlausible(answer, store, now))
        {
            return true;
        }

        return answer.Held.Generation.Number <= MaxOfSingleHolder && HaveAllAnswered(now)
            && !_answers.Exists(other => Contradicts(other, answer));
    }

    // A single member is credible if the number of writes is possible in the elapsed time. The time starts when this
    // node last learned a value or when that member first reported its value, whichever is earlier.
    private bool IsPlausible(in Claim answer, in ValueStore store, Instant now)
    {
        var since = answer.Since < store.LearnedAt ? answer.Since : store.LearnedAt;
        var sets = answer.Held.Generation.Number - store.Current.Generation.Number;
        return (Int128)(now - since).Ticks * _options.MaxGenerationJump >= (Int128)sets * TimeSpan.TicksPerSecond;
    }

    private bool HaveAllAnswered(Instant now) => now - _askedAt >= _answerTimeout || Array.TrueForAll(
        _asked, member => _answers.Exists(answer => answer.From == member && answer.At >= _askedAt));

    // The other member holds a value of about the same generation, or a newer one.
    private bool Supports(Claim other, Claim claim) => IsSameSubject(other, claim)
        && other.Held.Generation.Number >= claim.Held.Generation.Number - _options.MaxGenerationJump;

    // A member that holds only its initial value contradicts nothing.
    private bool Contradicts(Claim other, Claim claim) => IsSameSubject(other, claim)
        && other.Held.Generation != Generation.Zero && !Supports(other, claim);

    private bool IsSameSubject(Claim one, Claim other) =>
        _options.TieBreak != TieBreak.Sum || one.Held.Writer == other.Held.Writer;

    /// <summary>The value that a member claims to hold.</summary>
    /// <param name="From">The member.</param>
    /// <param name="Held">The claimed value.</param>
    /// <param name="Since">Time of the first report.</param>
    /// <param name="At">Time of the last report.</param>
    public readonly record struct Claim(NodeId From, VersionedValue Held, Instant Since, Instant At);
}
