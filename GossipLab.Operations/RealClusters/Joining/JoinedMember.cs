using System.Collections.Immutable;
using System.Text;
using System.Threading.Channels;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Membership;
using GossipLab.Node.Running;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Watching;
using Microsoft.Extensions.Options;

namespace GossipLab.Operations.RealClusters.Joining;

/// <summary>
/// GossipLab as a member of a watched cluster, if a visitor wants it. Members learn more than watchers: who reported a
/// suspicion, and the events of users. It leaves the cluster when it is disposed.
/// </summary>
/// <param name="name">The name of the member.</param>
/// <param name="find">Returns the settings of the member, or the reason why it cannot join now.</param>
/// <param name="observations">Receives the reported suspicions and failures.</param>
/// <param name="time">The clock.</param>
public sealed class JoinedMember(
    string name, Func<(GossipMembershipOptions? Options, string? Problem)> find,
    ChannelWriter<NodeObservation> observations, TimeProvider time) : IAsyncDisposable
{
    private const int MaxEvents = 5;
    private const int MaxShownBytes = 60;

    private static readonly TimeSpan JoinTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(5);

    // Visitors can press the buttons at the same time, also after watching has ended.
#pragma warning disable CA2213 // EndAsync disposes of the member; the others have no wait handles and timers.
    private readonly SemaphoreSlim _gate = new(1);
    private readonly CancellationTokenSource _stop = new();
    private GossipMembership? _member;
#pragma warning restore CA2213
    private volatile MemberStatus? _status;
    private MemberRecord? _record;
    private Task _reading = Task.CompletedTask;

    /// <summary>The name that the member has, or would have.</summary>
    public string Name => name;

    /// <summary>The state of the member; null while GossipLab is none.</summary>
    public MemberStatus? Status => _status;

    /// <summary>Returns the name for the member of a watched cluster.</summary>
    /// <param name="clusterId">The id of the cluster on this server. Its beginning makes the name unique.</param>
    internal static string NameOf(string clusterId) => $"gossiplab-{Environment.MachineName}-{clusterId[..4]}";

    /// <summary>Joins the cluster.</summary>
    /// <returns>Null, or the reason why the cluster did not accept GossipLab.</returns>
    public async Task<Refusal?> JoinAsync()
    {
        await _gate.WaitAsync();
        try
        {
            return _member is null ? await StartAsync() : null;
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Leaves the cluster, so that the others list the member as left and not as failed.</summary>
    public async Task LeaveAsync()
    {
        await _gate.WaitAsync();
        try
        {
            await EndAsync();
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Sends a value to all members, as an event named <see cref="SerfValue.Name"/>.</summary>
    /// <param name="value">The value.</param>
    /// <returns>Null, or the reason why the value was not sent.</returns>
    public async Task<Refusal?> SetValueAsync(long value)
    {
        if (_status is null || _member is not { } member)
        {
            return new Refusal(RefusalKind.NotNow, "GossipLab is no member of the cluster.");
        }

        try
        {
            using var timeout = new CancellationTokenSource(JoinTimeout, time);
            await member.SendEventAsync(
                new GossipEvent(SerfValue.Name, SerfValue.Write(value)) { IsCoalesced = true }, timeout.Token);
            return null;
        }
        catch (OperationCanceledException) when (_member is not null)
        {
            return new Refusal(RefusalKind.Failed, "The value was not sent: no other member answers.");
        }
        catch (Exception refused) when (refused is InvalidOperationException or OperationCanceledException)
        {
            // The member may be leaving.
            return new Refusal(RefusalKind.NotNow, $"The value was not sent: {refused.Message}");
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await LeaveAsync();
    }

    private async Task<Refusal?> StartAsync()
    {
        var (options, hidden) = find();
        if (options is null)
        {
            return new Refusal(RefusalKind.NotAllowed, hidden!); // There is a reason if there are no settings.
        }

        options.Name = name;
        GossipMembership member;
        try
        {
            member = new GossipMembership(options);
            _member = member;
        }
        catch (OptionsValidationException invalid)
        {
            return new Refusal(RefusalKind.Invalid, string.Join(' ', invalid.Failures));
        }

        try
        {
            member.Start();
#pragma warning disable CA2000 // The end of the membership disposes of it.
            _record = MemberRecord.Save(options, member.Address!.Port); // It has started.
#pragma warning restore CA2000
            await member.WaitForJoinAsync(_stop.Token).WaitAsync(JoinTimeout, time, _stop.Token);
            _status = new MemberStatus(member.Name, $"{member.Address}") { HasEvents = member.HasEvents };
            _reading = Task.WhenAll(ReadChangesAsync(member), ReadEventsAsync(member));
            return null;
        }
        catch (Exception refused) when (refused is TimeoutException or InvalidOperationException or IOException
            or UnauthorizedAccessException or OperationCanceledException)
        {
            var problem = member.JoinProblem ?? (refused is TimeoutException ? "No member answered." : refused.Message);
            await EndAsync();
            return new Refusal(RefusalKind.Failed, problem);
        }
    }

    private async Task EndAsync()
    {
        if (_member is not { } member)
        {
            return;
        }

        _member = null;
        using var late = new CancellationTokenSource(LeaveTimeout, time);
        if (member.Address is not null)
        {
            // It may leave too slowly, or have ended.
            await member.LeaveAsync(late.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await member.DisposeAsync();
        await _reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _record?.Dispose();
        _record = null;
        _status = null;
    }

    private async Task ReadChangesAsync(GossipMembership member)
    {
        await foreach (var change in member.WatchAsync())
        {
            if (change.Accuser is { } accuser)
            {
                var what = change.Kind is GossipMemberChangeKind.Failed or GossipMemberChangeKind.SelfDeclaredDead
                    ? "failed" : "is suspected";
                observations.TryWrite(new AgentLogged(
                    member.Name, new LogLine(LogEventKind.Suspicion, change.Member.Name),
                    $"{time.GetLocalNow():HH:mm:ss} {change.Member.Name} {what}, reported by {accuser}", IsNew: false));
            }
        }
    }

    private async Task ReadEventsAsync(GossipMembership member)
    {
        var newest = -1L; // Events arrive in any order.
        await foreach (var sent in member.ReadEventsAsync())
        {
            var value = sent.Time >= newest ? SerfValue.Read(sent) : null;
            if (value is not null)
            {
                newest = sent.Time;
            }

            var content = PollText.Clean(
                Encoding.UTF8.GetString(sent.Payload.Span[..Math.Min(MaxShownBytes, sent.Payload.Length)])).TrimEnd();
            var status = _status;
            _status = status is null ? null : status with
            {
                Value = value ?? status.Value,
                Events =
                [
                    .. status.Events.TakeLast(MaxEvents - 1),
                    (time.GetLocalNow(), PollText.Clean(sent.Name), content),
                ],
            };
        }
    }
}

/// <summary>GossipLab as the other members list it, and what it received from them.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Address">The address at which it listens.</param>
public sealed record MemberStatus(string Name, string Address)
{
    /// <summary>Whether the cluster passes on events, so that a value can be sent.</summary>
    public bool HasEvents { get; init; }

    /// <summary>The last value that was shared in the cluster; null if none was since the join.</summary>
    public long? Value { get; init; }

    /// <summary>The last events of users, oldest first: time, name and the beginning of the content.</summary>
    public IReadOnlyList<(DateTimeOffset At, string Name, string Content)> Events { get; init; } =
        ImmutableArray<(DateTimeOffset, string, string)>.Empty;
}
