using System.Text;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <content>What programs send each other: events to all, queries to some, messages to one.</content>
public sealed partial class GossipMembership
{
    private const int MaxQueryBytes = 512;

    private readonly Subscriptions<GossipEvent> _events;
    private readonly Subscriptions<GossipQuery> _queries;
    private readonly Subscriptions<GossipMessage> _messages;

    /// <summary>
    /// Reads the events that members send after the enumeration has begun, those of this member included. A reader that
    /// falls 4,096 events behind loses the oldest ones: see <see cref="GossipEvent.Missed"/>.
    /// </summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipEvent> ReadEventsAsync(CancellationToken cancel = default) =>
        _events.ReadAsync(() => [], cancel);

    /// <summary>
    /// Reads the questions that users and programs send after the enumeration has begun, for example with "serf query".
    /// </summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipQuery> ReadQueriesAsync(CancellationToken cancel = default) =>
        _queries.ReadAsync(() => [], cancel);

    /// <summary>Reads the messages that others send to this member after the enumeration has begun.</summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipMessage> ReadMessagesAsync(CancellationToken cancel = default) =>
        _messages.ReadAsync(() => [], cancel);

    /// <summary>
    /// Sends an event to all members; event handlers of Serf agents receive it too. Waits for the join, while the
    /// cluster is busy with earlier events, and while no other member answers. A canceled event is not sent later.
    /// </summary>
    /// <param name="name">The name of the event.</param>
    /// <param name="payload">The content; at most 512 bytes together with the name.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The event is too large.</exception>
    /// <exception cref="InvalidOperationException">
    /// The join was refused, this member has left or another one uses its name, or the cluster has no events.
    /// </exception>
    public Task SendEventAsync(
        string name, ReadOnlyMemory<byte> payload = default, CancellationToken cancel = default) =>
        SendEventAsync(new GossipEvent(name, payload), cancel);

    /// <summary>Sends an event to all members, and waits as the other method of this name does.</summary>
    /// <param name="sent">The event; name and content have at most 512 bytes together. It gets the next time.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The event is too large.</exception>
    /// <exception cref="InvalidOperationException">
    /// The join was refused, this member has left or another one uses its name, or the cluster has no events.
    /// </exception>
    public Task SendEventAsync(GossipEvent sent, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(sent);
        return Host.SendEventAsync(sent.Name, sent.Payload, sent.IsCoalesced, cancel);
    }

    /// <summary>
    /// Asks the members, this one included, as "serf query" does. Completes when all listed members that satisfy the
    /// filters have answered, or after the timeout.
    /// </summary>
    /// <param name="question">The question; at most 512 bytes with its name and its filters.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The question is too large, or its name or a pattern is invalid.</exception>
    /// <exception cref="InvalidOperationException">This is no member, or the cluster has no queries.</exception>
    public async Task<GossipAnswers> QueryAsync(GossipQuestion question, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(question);
        var (answers, silent) = await Host.AskAsync(DraftOf(question), cancel).ConfigureAwait(false);
        return new GossipAnswers(answers.ToDictionary(answer => answer.From, answer => answer.Payload), silent);
    }

    /// <summary>
    /// Sends a message to one member over TCP. Members of this library read it with <see cref="ReadMessagesAsync"/>,
    /// programs that use memberlist without Serf in their delegate. Serf's agents ignore it: ask them with a query.
    /// </summary>
    /// <param name="member">The name of an alive or suspected member.</param>
    /// <param name="payload">The content; at most 65,536 bytes.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The message is too large.</exception>
    /// <exception cref="IOException">The member is not present, or did not take the message within 10 s.</exception>
    public async Task SendMessageAsync(string member, ReadOnlyMemory<byte> payload, CancellationToken cancel = default)
    {
        if (Members.GetValueOrDefault(member) is not { State: MemberState.Alive or MemberState.Suspect } receiver)
        {
            throw new IOException($"\"{member}\" is not a present member of the cluster.");
        }

        if (member == Name)
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThan(payload.Length, MemberlistHost.MaxMessageBytes);
            TakeMessage(Name, payload.ToArray());
        }
        else if (!await Host.TellAsync(receiver.Address.ToString(), payload, cancel).ConfigureAwait(false))
        {
            _log.Drop(DropReason.SendFailed, $"\"{member}\" did not take a message");
            throw new IOException($"\"{member}\" at {receiver.Address} did not take the message.");
        }
    }

    private static SerfQuery DraftOf(GossipQuestion question)
    {
        List<ReadOnlyMemory<byte>> filters = [.. question.Tags.Select(tag => SerfFilter.OfTag(tag.Key, tag.Value))];
        if (filters.Exists(filter => SerfFilter.Matches(filter, "", []) is null))
        {
            throw new ArgumentException("Tags must be regular expressions in the syntax of Go.", nameof(question));
        }

        if (question.Members.Count > 0)
        {
            filters.Add(SerfFilter.OfNames(question.Members));
        }

        var draft = new SerfQuery(0, 0, question.Name, question.Payload.ToArray())
        {
            Source = new MemberSource("", default, 0), Filters = filters, Timeout = question.Timeout ?? TimeSpan.Zero,
        };
        if (draft.Name.Length == 0 || draft.IsInternal)
        {
            throw new ArgumentException("Name must not be empty or begin with \"_serf_\".", nameof(question));
        }

        if (question.Timeout is { TotalSeconds: <= 0 or > 3_600 })
        {
            throw new ArgumentException("Timeout must be above 0 and at most 1 hour.", nameof(question));
        }

        var bytes = Encoding.UTF8.GetByteCount(draft.Name) + draft.Payload.Length + filters.Sum(one => one.Length);
        if (bytes > MaxQueryBytes)
        {
            throw new ArgumentException(
                $"A query must have at most {MaxQueryBytes} bytes, not {bytes}.", nameof(question));
        }

        return draft;
    }

    private void TakeMessage(string? from, ReadOnlyMemory<byte> payload)
    {
        if (!_messages.HasReaders && from is not null)
        {
            _log.Drop(DropReason.SlowReader, $"nobody reads the messages; one came from \"{from}\"");
        }

        _messages.Publish(new GossipMessage(from, payload));
    }

    private Subscriptions<T> Subscribe<T>(string items, Func<T, int, T> mark) => new(
        () => _log.Drop(DropReason.SlowReader, $"a reader of {items} is too slow"),
        (missed, kept) => kept.Skip(1).Prepend(mark(kept[0], missed)), _environment.Schedule is not null);
}
