using System.Net;
using System.Runtime.ExceptionServices;
using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using Microsoft.Extensions.Logging;

namespace GossipLab.Membership.Testing;

/// <summary>
/// A network in memory with a virtual clock, on which a test runs real <see cref="GossipMembership"/> objects and the
/// code that uses them. Time passes only in <see cref="Run"/> and its relatives, on the calling thread. A test with the
/// same seed has the same result, if its code waits only for the members and for the clocks of this network.
/// </summary>
/// <param name="seed">Seed of all random numbers. Default 1.</param>
public sealed class GossipTestNetwork(ulong seed = 1) : IDisposable
{
    internal const int Port = 7946;

    private static readonly TimeSpan MaxWait = TimeSpan.FromHours(1);

    private readonly VirtualTimeline _timeline = new();
    private readonly Dictionary<string, IPAddress> _addresses = new(StringComparer.Ordinal);
    private readonly Dictionary<GossipMembership, VirtualProcess> _processes = [];
    private readonly Dictionary<IPAddress, int> _sides = [];
    private Rng _random = new(seed);
    private volatile Exception? _failure;
    private int _partitions;
    private bool _isRunning;

    /// <summary>The virtual time since the creation of the network.</summary>
    public TimeSpan Elapsed => _timeline.Now;

    /// <summary>Time that each packet and each message of a connection takes; 0 to 1 minute. Default 1 ms.</summary>
    public TimeSpan Latency
    {
        get;
        set => field = value.TotalMinutes is >= 0 and <= 1 ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, "Latency must be 0 to 1 minute.");
    } = TimeSpan.FromMilliseconds(1);

    /// <summary>Share of the packets that are lost; 0 to 1. Connections lose nothing. Default 0.</summary>
    public double Loss
    {
        get;
        set => field = value is >= 0 and <= 1 ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, "Loss must be 0 to 1.");
    }

    /// <summary>The log for members that start from now on. Default: none.</summary>
    public ILogger? Logger { get; set; }

    internal Dictionary<string, VirtualTransport> Ports { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Starts a member. Its contacts are up to 3 running members that started before it. A name that was used before
    /// gets the same address again, as after a restart.
    /// </summary>
    /// <param name="name">The name of the member.</param>
    /// <param name="configure">Changes the settings, except for addresses and ports.</param>
    /// <exception cref="InvalidOperationException">A member with this name is running.</exception>
    public GossipMembership Start(string name, Action<GossipMembershipOptions>? configure = null)
    {
        var number = _addresses.Count + 1;
        _addresses.TryAdd(name, new IPAddress([10, (byte)(number >> 16), (byte)(number >> 8), (byte)number]));
        if (Ports.ContainsKey($"{_addresses[name]}:{Port}"))
        {
            throw new InvalidOperationException($"\"{name}\" is running. Kill it, or dispose of it, first.");
        }

        var options = new GossipMembershipOptions { Name = name };
        foreach (var contact in _addresses.Values.Select(ip => $"{ip}:{Port}").Where(Ports.ContainsKey).Take(3))
        {
            options.Contacts.Add(contact);
        }

        configure?.Invoke(options);
        options.BindAddress = $"{_addresses[name]}";
        options.AdvertiseAddress = null;
        options.AdvertisePort = null;
        var process = new VirtualProcess(_timeline);
        var member = new GossipMembership(options, meters: null, Logger,
            new MemberEnvironment(coder => new VirtualTransport(this, process, coder), process)
            {
                Schedule = action => process.After(TimeSpan.Zero, action), Seed = _random.Next(),
            });
        _processes[member] = process;
        member.Start();
        member.Completion.Observe(Fail);
        return member;
    }

    /// <summary>
    /// Starts code of the program, such as a loop over <see cref="GossipMembership.WatchAsync"/>, so that it continues
    /// in virtual time. If it fails, the next <see cref="Run"/> throws its error.
    /// </summary>
    /// <param name="code">The code. It runs at once until it waits for the first time.</param>
    public void StartTask(Func<Task> code) => WithoutContext(() => code().Observe(Fail));

    /// <summary>Returns the virtual clock for the code of a member. Its timers wait during a pause.</summary>
    /// <param name="member">A member of this network.</param>
    public TimeProvider ClockOf(GossipMembership member) => ProcessOf(member);

    /// <summary>Lets virtual time pass.</summary>
    /// <param name="duration">The time; not negative.</param>
    public void Run(TimeSpan duration) => RunUntil(() => false, duration);

    /// <summary>Lets virtual time pass until a condition holds, which is checked after each step.</summary>
    /// <param name="condition">The condition.</param>
    /// <param name="limit">Maximum virtual time; not negative.</param>
    /// <returns>Whether the condition holds.</returns>
    /// <exception cref="InvalidOperationException">The network is running already.</exception>
    public bool RunUntil(Func<bool> condition, TimeSpan limit)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, TimeSpan.Zero);
        if (_isRunning)
        {
            throw new InvalidOperationException("Code that runs in the network must await, and not call Run.");
        }

        var end = Elapsed + limit;
        _isRunning = true;
        try
        {
            WithoutContext(() =>
            {
                while (_failure is null && !condition() && _timeline.Take(end) is { } action)
                {
                    action();
                }
            });
        }
        finally
        {
            _isRunning = false;
        }

        if (Interlocked.Exchange(ref _failure, null) is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }

        return condition();
    }

    /// <summary>Lets virtual time pass until a call of a member has ended, and throws its error.</summary>
    /// <param name="task">The call, for example of <see cref="GossipMembership.LeaveAsync"/>.</param>
    /// <exception cref="TimeoutException">It did not end within a virtual hour.</exception>
    public void Complete(Task task)
    {
        if (!RunUntil(() => task.IsCompleted, MaxWait))
        {
            throw new TimeoutException("The task did not end within a virtual hour.");
        }

        task.GetAwaiter().GetResult();
    }

    /// <summary>Lets virtual time pass until a call of a member has ended, and returns its result.</summary>
    /// <typeparam name="T">The type of the result.</typeparam>
    /// <param name="task">The call, for example of <see cref="GossipMembership.QueryAsync"/>.</param>
    /// <exception cref="TimeoutException">It did not end within a virtual hour.</exception>
    public T Complete<T>(Task<T> task)
    {
        Complete((Task)task);
        return task.GetAwaiter().GetResult();
    }

    /// <summary>Ends a member without a word, as SIGKILL does. Its readers end, and its timers never fire.</summary>
    /// <param name="member">A member of this network.</param>
    public void Kill(GossipMembership member)
    {
        ProcessOf(member).IsKilled = true;
        StartTask(() => member.DisposeAsync().AsTask());
    }

    /// <summary>Freezes a member, as SIGSTOP does. What is sent to it waits.</summary>
    /// <param name="member">A member of this network.</param>
    public void Pause(GossipMembership member) => ProcessOf(member).Pause();

    /// <summary>Lets a paused member continue.</summary>
    /// <param name="member">A member of this network.</param>
    public void Resume(GossipMembership member) => ProcessOf(member).Resume();

    /// <summary>Cuts members off from all others. They still reach each other.</summary>
    /// <param name="side">Members of this network.</param>
    public void Partition(params IEnumerable<GossipMembership> side)
    {
        _partitions++;
        foreach (var member in side)
        {
            ProcessOf(member);
            _sides[member.Address!.Address] = _partitions; // It has started.
        }
    }

    /// <summary>Ends all partitions.</summary>
    public void Heal() => _sides.Clear();

    /// <summary>Kills all members.</summary>
    public void Dispose() => _processes.Keys.ToList().ForEach(Kill);

    internal bool Connects(IPAddress from, IPAddress to) =>
        _sides.GetValueOrDefault(from) == _sides.GetValueOrDefault(to);

    internal bool LosesPacket() => Loss > 0 && _random.Below(1_000_000) < Loss * 1_000_000;

    // With the context of a test framework, code would continue on another thread.
    private static void WithoutContext(Action act)
    {
        var context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            act();
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    private void Fail(Exception error) => _failure ??= error;

    private VirtualProcess ProcessOf(GossipMembership member) => _processes.GetValueOrDefault(member)
        ?? throw new ArgumentException("The member was not started by this network.", nameof(member));
}
