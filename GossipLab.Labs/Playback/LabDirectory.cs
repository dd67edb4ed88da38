using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Labs.Playback;

/// <summary>
/// All labs of this server by id. Labs are stored here and not in circuits, so a reload or a reconnect finds the same
/// run. Labs that nobody watches are closed after <see cref="LabLimits.EvictAfter"/>. On a full server parked labs are
/// closed at once, starting with the one that has been unwatched longest. Where no lab is available, several visitors
/// watch one shared run.
/// </summary>
public sealed class LabDirectory : IAsyncDisposable
{
    private const int IdBytes = 9;
    private const int MaxShared = 32;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, Lab> _labs = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Lab> _shared = new(StringComparer.Ordinal);
    private readonly Lock _opening = new(); // Prevents that two visitors both get the last free lab.
    private readonly LabLimits _limits;
    private readonly LabHost _host;
    private readonly ITimer _look;
    private readonly List<VisitorId?> _reserved = []; // The owners of the labs that are being created.

    /// <summary>Creates a directory without labs.</summary>
    public LabDirectory(
        LabLimits limits, TimeProvider time, ILogger<LabDirectory> logger, ScriptSandbox? scripts = null)
    {
        _limits = limits;
        _host = new LabHost(limits, time, logger) { Scripts = scripts };
        _look = time.CreateTimer(_ => CloseOld(), null, LookEvery, LookEvery);
    }

    /// <summary>The limits of this server.</summary>
    public LabLimits Limits => _limits;

    /// <summary>Number of open labs.</summary>
    public int Count => _labs.Count;

    /// <summary>Opens a lab with a run.</summary>
    /// <param name="scene">The run, and the span of it that is shown.</param>
    /// <param name="start">The initial playback settings.</param>
    /// <param name="visitor">The visitor who opens the lab; null where it belongs to no visitor.</param>
    /// <exception cref="LabLimitException">
    /// The server has no room for the lab, or the visitor has too many; the message says what to do.
    /// </exception>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public Lab Open(Scene scene, LabStart start, Visitor? visitor = null) => Open(NewId(), scene, start, visitor);

    /// <summary>Opens a lab that stays open until <see cref="Close"/> is called for it.</summary>
    /// <exception cref="LabLimitException">The server has no room for the lab.</exception>
    public Lab OpenKept(Scene scene, LabStart start) => Open(NewId(), scene, start, null, isKept: true);

    /// <summary>Closes a lab; has no effect if it is closed.</summary>
    public void Close(Lab lab)
    {
        if (_labs.TryRemove(lab.Id, out _))
        {
            DisposeAsync(lab).Observe();
        }
    }

    /// <summary>
    /// Opens a lab again that the server has lost, under its old id. If another visitor was faster, returns theirs.
    /// </summary>
    /// <param name="id">The id of the lab; see <see cref="IsId"/>.</param>
    /// <param name="saved">The copy that a browser has kept.</param>
    /// <param name="isManual">Whether time advances by steps only.</param>
    /// <param name="visitor">The visitor who opens the lab.</param>
    /// <exception cref="LabLimitException">As for a new lab.</exception>
    public Lab Restore(string id, SavedLab saved, bool isManual, Visitor? visitor) => Find(id)
        ?? Open(id, saved.Initial, new LabStart { Saved = saved, IsManual = isManual, WaitsForStage = true }, visitor);

    /// <summary>Returns whether a text has the form of a lab's id: 12 characters of Base64Url.</summary>
    public static bool IsId([NotNullWhen(true)] string? text) => text?.Length == Base64Url.GetEncodedLength(IdBytes)
        && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');

    /// <summary>
    /// Returns a repeating run that is shared by all visitors without a lab of their own. Nobody can change it.
    /// </summary>
    /// <param name="scenario">The run.</param>
    /// <param name="scene">Returns the span that is repeated, with its end. Called for the first visitor only.</param>
    /// <exception cref="LabLimitException">Too many shared runs are being watched.</exception>
    public Lab Share(Scenario scenario, Func<Scene> scene)
    {
        var key = ScenarioJson.Write(scenario);
        lock (_opening)
        {
            if (_shared.TryGetValue(key, out var known) && _labs.ContainsKey(known.Id))
            {
                return known;
            }

            while (_shared.Count >= MaxShared)
            {
                var (other, lab) = _shared.MaxBy(pair => pair.Value.Unwatched);
                if (!lab.IsParked)
                {
                    throw new LabLimitException("This server is full. Try again in a minute.");
                }

                _shared.Remove(other);
                Close(lab);
            }

            var shared = new Lab(NewId(), scene(), new LabStart { Repeats = true }, _host);
            _labs[shared.Id] = shared;
            _shared[key] = shared;
            return shared;
        }
    }

    /// <summary>Returns the lab with an id; null when it was closed or never existed.</summary>
    public Lab? Find(string? id) => id is not null && _labs.TryGetValue(id, out var lab) ? lab : null;

    /// <summary>Returns the lab with an id for watching only, or null.</summary>
    public Lab? FindWatched(string? watchId) => _labs.Values.FirstOrDefault(lab => lab.WatchId == watchId);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _look.DisposeAsync().ConfigureAwait(false);
        foreach (var lab in _labs.Values)
        {
            await lab.DisposeAsync().ConfigureAwait(false);
        }

        _labs.Clear();
    }

    private Lab Open(string id, Scene scene, LabStart start, Visitor? visitor, bool isKept = false)
    {
        if ((_limits.FindRefusal(scene.Scenario) ?? _host.Memory.FindRefusal(scene.Scenario)) is { } refusal)
        {
            throw new LabLimitException(refusal);
        }

        var owner = visitor?.Id;
        lock (_opening)
        {
            MakeRoom(visitor);
            _reserved.Add(owner);
        }

        try
        {
            var lab = new Lab(id, scene, start with { Owner = owner ?? start.Owner }, _host) { IsKept = isKept };
            var first = _labs.GetOrAdd(id, lab);
            if (first != lab)
            {
                DisposeAsync(lab).Observe();
            }

            return first;
        }
        finally
        {
            lock (_opening)
            {
                _reserved.RemoveAt(_reserved.FindIndex(other => other == owner && other?.Address == owner?.Address));
            }
        }
    }

    private static string NewId() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(IdBytes));

    private static async Task DisposeAsync(Lab lab) => await lab.DisposeAsync().ConfigureAwait(false);

    private void MakeRoom(Visitor? visitor)
    {
        var own = _labs.Values.Where(lab => visitor is { IsTeacher: false } && lab.Owner == visitor.Id).ToList();
        if (own.Count >= _limits.MaxPerVisitor)
        {
            var oldest = own.MaxBy(lab => lab.Unwatched)!; // There is at least one.
            Close(oldest.Unwatched > TimeSpan.Zero ? oldest : throw new LabLimitException(
                $"You have reached the limit of {own.Count} open labs. Close one of their tabs."));
        }

        var near = _labs.Values.Where(lab => !lab.IsKept && visitor?.Id.SharesAddressWith(lab.Owner) is true).ToList();
        if (near.Count + _reserved.Count(owner => visitor?.Id.SharesAddressWith(owner) is true)
            >= _limits.MaxPerAddress)
        {
            var oldest = near.MaxBy(lab => lab.Unwatched);
            Close(oldest is { IsParked: true } ? oldest : throw new LabLimitException(
                $"Visitors with your IP address have reached the limit of {_limits.MaxPerAddress} open labs. Close "
                + "unused tabs, and try again in a minute."));
        }

        while (_labs.Values.Count(lab => !lab.IsShared) + _reserved.Count >= _limits.MaxCount)
        {
            var oldest = _labs.Values.Where(lab => !lab.IsShared && !lab.IsKept).MaxBy(lab => lab.Unwatched);
            Close(oldest is { IsParked: true } ? oldest : throw new LabLimitException(
                $"All {_limits.MaxCount} labs of this server are in use. Try again in a minute."));
        }
    }

    private void CloseOld()
    {
        foreach (var lab in _labs.Values)
        {
            if (!lab.IsKept && lab.Unwatched > _limits.EvictAfter)
            {
                Close(lab);
            }
        }
    }
}
