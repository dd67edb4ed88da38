using System.Globalization;
using System.Text;
using System.Threading.Channels;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Membership;
using GossipLab.Node.Settings;
using Microsoft.Extensions.Options;

namespace GossipLab.Node.Running;

/// <summary>
/// Shares the value of a node with a Serf cluster, as events named "value" whose content is the number. Event handlers
/// of Serf agents receive what clients set at this node, and "serf event value 7" sets it. The query "value" returns
/// it. Events of nodes end with a line break, which event handlers of Serf get in any case. Other nodes do not set
/// these values, because they receive them by gossip.
/// </summary>
public sealed class SerfValue : IAsyncDisposable
{
    /// <summary>The name of the events and of the query.</summary>
    public const string Name = "value";

    private const byte LineBreak = (byte)'\n';

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly NodeHost _host;
    private readonly ILogger _log;
    private readonly GossipMembership _member;
    private readonly CancellationTokenSource _stop = new();
    private readonly SerfValueOrder _order = new();
    private readonly Channel<bool> _set = Signal(); // A client set a value that the Serf cluster does not have.
    private readonly Channel<bool> _received = Signal(); // The Serf cluster has a value that the node has to set.
    private Task _running = Task.CompletedTask;
    private string? _problem;

    /// <summary>Prepares the sharing.</summary>
    /// <param name="host">The node with the value.</param>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="log">The log for the reason why the Serf cluster does not accept the node.</param>
    /// <exception cref="IOException">A setting of the Serf cluster is invalid; the message names it.</exception>
    public SerfValue(NodeHost host, NodeSettings settings, ILogger log)
    {
        ArgumentNullException.ThrowIfNull(settings);
        var options = new GossipMembershipOptions
        {
            Name = settings.NameOrDefault,
            BindAddress = settings.Listens.ToString(),
            Port = 0,

            // The preset is that of the nodes. Timeouts shorter than those of the agents would declare slow ones dead.
            Protocol = settings.Membership == MembershipPreset.Wan ? NodeSettings.OptionsOf(settings.Membership) : null,
        };
        options.Tags.Add("role", "gossiplab");
        foreach (var contact in settings.Serf)
        {
            options.Contacts.Add(contact);
        }

        if (settings.SerfKey is { } key)
        {
            options.EncryptionKeys.Add(key);
        }

        _host = host;
        _log = log;
        _member = Create(options);
        _member.JoinRefused = Report;
        _host.EventReported += Take;
    }

    /// <summary>Returns whether a GossipLab node sent a value.</summary>
    /// <param name="sent">The event with the value.</param>
    internal static bool IsFromNode(GossipEvent sent) => sent.Payload.Span is [.., LineBreak];

    /// <summary>Reads the value in an event; null if it is another event.</summary>
    /// <param name="sent">The event.</param>
    public static long? Read(GossipEvent sent)
    {
        ArgumentNullException.ThrowIfNull(sent);
        return sent.Name == Name && long.TryParse(
            sent.Payload.Span, NumberStyles.AllowLeadingSign | NumberStyles.AllowTrailingWhite,
            CultureInfo.InvariantCulture, out var value)
                ? value : null;
    }

    /// <summary>Returns a value as the content of an event.</summary>
    /// <param name="value">The value.</param>
    public static byte[] Write(long value) => Encoding.UTF8.GetBytes(value.ToString(CultureInfo.InvariantCulture));

    /// <summary>Joins the Serf cluster; attempts are repeated until a contact answers.</summary>
    /// <exception cref="IOException">No port is free.</exception>
    public void Start()
    {
        _member.Start();
        _running = RunAsync();
    }

    /// <summary>Leaves the Serf cluster, so that it does not list the node as failed.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task LeaveAsync(CancellationToken cancel) => _member.LeaveAsync(cancel);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _host.EventReported -= Take;
        await _stop.CancelAsync();
        await _member.DisposeAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private static GossipMembership Create(GossipMembershipOptions options)
    {
        try
        {
            return new GossipMembership(options);
        }
        catch (OptionsValidationException invalid)
        {
            throw new IOException($"--serf: {string.Join(' ', invalid.Failures)}", invalid);
        }
    }

    private static Channel<bool> Signal() => Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite });

    private async Task RunAsync()
    {
        Task[] loops = [ReceiveAsync(), SetAsync(), SendAsync(), AnswerAsync()];
        if (await Task.WhenAny(loops) is { Exception.InnerException: { } error })
        {
            Report(error.Message);
        }

        await Task.WhenAll(loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void Report(string problem)
    {
        if (Interlocked.Exchange(ref _problem, problem) != problem)
        {
            NodeLog.SerfRefuses(_log, problem);
        }
    }

    private void Take(NodeEvent what)
    {
        if (what.Rule == Rule.ValueSet && _order.OnSet(what.Value))
        {
            _set.Writer.TryWrite(true);
        }
    }

    private async Task ReceiveAsync()
    {
        await foreach (var sent in _member.ReadEventsAsync(_stop.Token))
        {
            if (Read(sent) is { } value && _order.OnEvent(sent, value))
            {
                _received.Writer.TryWrite(true);
            }
        }
    }

    private async Task SetAsync()
    {
        await foreach (var _ in _received.Reader.ReadAllAsync(_stop.Token))
        {
            while (_order.TakeReceived(_host.Value?.Value) is { } value)
            {
                var outcome = await _host.SetAsync(value, cancel: _stop.Token);
                if (outcome.Result is not (SetResult.Set or SetResult.Unknown))
                {
                    _order.OnRefused(value);
                    Report(outcome.Result switch
                    {
                        SetResult.NotKept => "the node cannot write it to disk",
                        SetResult.NoMajority or SetResult.Busy => "no majority of the voters answers",
                        SetResult.OtherVoters => "a member has other --voters than the node",
                        _ => "the node does not know the value of its own cluster",
                    });
                    await Task.Delay(RetryInterval, _stop.Token);
                }
            }
        }
    }

    private async Task SendAsync()
    {
        await foreach (var _ in _set.Reader.ReadAllAsync(_stop.Token))
        {
            while (!await TrySendAsync())
            {
                await Task.Delay(RetryInterval, _stop.Token);
            }
        }
    }

    // Only the newest value counts, however many were set before the Serf cluster accepted the node.
    private async Task<bool> TrySendAsync()
    {
        try
        {
            await _member.WaitForJoinAsync(_stop.Token);
            if (_host.Value is { Value: var newest })
            {
                _order.OnSending(newest);
                byte[] content = [.. Write(newest), LineBreak];
                await _member.SendEventAsync(new GossipEvent(Name, content) { IsCoalesced = true }, _stop.Token);
            }

            _problem = null;
            return true;
        }
        catch (InvalidOperationException refused)
        {
            Report(refused.Message);
            return false;
        }
    }

    private async Task AnswerAsync()
    {
        await foreach (var query in _member.ReadQueriesAsync(_stop.Token))
        {
            if (query.Name == Name && _host.Value is { } known)
            {
                await query.RespondAsync(Write(known.Value), _stop.Token);
            }
        }
    }
}
