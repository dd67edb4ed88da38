using System.ComponentModel;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Scripts;

/// <summary>
/// Runs the scripts of visitors in child processes with limited memory, one run in each. If all are taken, a run gets
/// one of the visitor who has most. The run that had it repeats its inputs when it needs one again.
/// </summary>
/// <param name="limits">The limits of this server.</param>
/// <param name="time">The wall clock.</param>
public sealed class ScriptSandbox(ScriptLimits limits, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan WatchEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxIdle = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    // Also the monitor on which turns wait for a process.
    private readonly List<Slot> _slots = [];
    private readonly int _maxProcesses = limits.ProcessesFor(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);
    private ITimer? _watch;
    private bool _isDisposed;

    /// <summary>The ids of the running processes.</summary>
    internal IReadOnlyList<int> ProcessIds
    {
        get
        {
            lock (_slots)
            {
                return _slots.ConvertAll(slot => slot.Process.Id);
            }
        }
    }

    /// <summary>Whether a turn is running.</summary>
    internal bool IsBusy
    {
        get
        {
            lock (_slots)
            {
                return _slots.Exists(slot => slot.IsBusy);
            }
        }
    }

    /// <summary>Returns a script as the code of one run and its branches. No process starts yet.</summary>
    /// <param name="script">The source; it is not trusted.</param>
    /// <param name="owner">The visitor for whom it runs.</param>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "CA2000", Justification = "The result owns it.")]
    public RememberedCode Open(string script, ScriptOwner owner) =>
        new(new Tenant(this, script, owner.Id), (long)limits.MaxRunMegabytes << 20) { IsAbandoned = owner.HasLeft };

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_slots)
        {
            _isDisposed = true;
            _watch?.Dispose();
            Remove(_ => true);
        }
    }

    private TurnOutput? Turn(Guest guest, Instant now, string? line)
    {
        var tenant = guest.Tenant;
        Slot? slot;
        bool isNew;
        lock (_slots)
        {
            isNew = tenant.Slot?.Tenant != tenant;
            if (guest.Tenancy is { } tenancy && (isNew || tenancy != tenant.Tenancy))
            {
                return null;
            }

            if (_maxProcesses == 0)
            {
                return TurnOutput.Failed("This server runs no scripts. Use gossiplab challenge on your own machine.");
            }

            slot = isNew ? Take(tenant) : tenant.Slot;
            if (slot is null)
            {
                return null;
            }

            slot.IsBusy = true;
        }

        try
        {
            var seed = guest.Tenancy is null ? guest.Seed : (uint?)null;
            guest.Tenancy = tenant.Tenancy;
            return slot.Process.Turn(isNew ? tenant.Script : null, guest.Node.Index, seed, now, line);
        }
        finally
        {
            lock (_slots)
            {
                slot.IsBusy = false;
                slot.UsedAt = time.GetTimestamp();
                Remove(static one => one.Process.HasEnded);
                Monitor.Pulse(_slots);
            }
        }
    }

    private Slot? Take(Tenant tenant)
    {
        var slot = FindSlot();
        while (slot is null)
        {
            if (_isDisposed || _slots.Count == 0 || !Monitor.Wait(_slots, MaxWait))
            {
                return null;
            }

            slot = FindSlot();
        }

        tenant.Tenancy++;
        slot.Tenant = tenant;
        tenant.Slot = slot;
        return slot;
    }

    // A free slot, a new one, or of the visitor who has most the idle one that was used least recently.
    private Slot? FindSlot() => _slots.Find(one => one.Tenant is null)
        ?? Add()
        ?? _slots.Where(one => !one.IsBusy).MaxBy(one => (CountSlots(one.Tenant?.Owner), -one.UsedAt));

    private int CountSlots(string? owner) => _slots.Count(slot => slot.Tenant?.Owner == owner);

    private Slot? Add()
    {
        if (_isDisposed || _slots.Count >= _maxProcesses)
        {
            return null;
        }

        _watch ??= time.CreateTimer(_ => Watch(), null, WatchEvery, WatchEvery);

        // The thread of a lab waits for each turn. Other visitors must not have to wait for a new thread meanwhile.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, Environment.ProcessorCount + _slots.Count + 1), ports);
        try
        {
            _slots.Add(new Slot(limits.MaxMegabytes));
            return _slots[^1];
        }
        catch (Win32Exception)
        {
            return null; // The system has no room for one more process.
        }
    }

    private void Watch()
    {
        lock (_slots)
        {
            _slots.ForEach(slot => slot.Process.Watch(time));
            Remove(slot => !slot.IsBusy && time.GetElapsedTime(slot.UsedAt) > MaxIdle);
        }
    }

    private void Remove(Predicate<Slot> match)
    {
        foreach (var slot in _slots.FindAll(match))
        {
            _slots.Remove(slot);
            slot.Tenant = null;
            slot.Dispose();
        }
    }

    private sealed class Slot(int maxMegabytes) : IDisposable
    {
        public ScriptProcess Process { get; } = new(maxMegabytes);

        public Tenant? Tenant { get; set; }

        public bool IsBusy { get; set; }

        public long UsedAt { get; set; }

        public void Dispose() => Process.Dispose();
    }

    // One run.
    private sealed class Tenant(ScriptSandbox sandbox, string script, string owner) : INodeHost
    {
        public string Script => script;

        public string Owner => owner;

        public Slot? Slot { get; set; }

        // Counts the processes that it had. A node is lost when the number changes.
        public int Tenancy { get; set; }

        public IRunningNode Start(NodeId node, uint seed) => new Guest(sandbox, this, node, seed);

        public void Dispose()
        {
            lock (sandbox._slots)
            {
                if (Slot?.Tenant == this)
                {
                    Slot.Tenant = null;
                }
            }
        }
    }

    // One node of a run. The next start of that node, or the next script, replaces it in the process.
    private sealed class Guest(ScriptSandbox sandbox, Tenant tenant, NodeId node, uint seed) : IRunningNode
    {
        public Tenant Tenant => tenant;

        public NodeId Node => node;

        public uint Seed => seed;

        public int? Tenancy { get; set; }

        public TurnOutput? Turn(Instant now, string? line) => sandbox.Turn(this, now, line);

        public void Dispose()
        {
        }
    }
}

/// <summary>The visitor for whom a script runs.</summary>
/// <param name="Id">The same for all runs of the visitor.</param>
/// <param name="HasLeft">Returns whether the visitor has left; null if the caller ends the run itself.</param>
public sealed record ScriptOwner(string Id, Func<bool>? HasLeft = null);
