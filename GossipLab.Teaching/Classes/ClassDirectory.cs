using System.Collections.Concurrent;
using System.Security.Cryptography;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>All classes of this server by code. A teacher has at most one. It is deleted when its time is up.</summary>
public sealed class ClassDirectory : IAsyncDisposable
{
    /// <summary>Number of characters in a code.</summary>
    public const int CodeLength = 6;

    // No vowels, so that no code is a word, and no characters that look alike on a projector: 148 million codes.
    private const string CodeLetters = "CDFGHJKMNPQRTVWXZ234679";

    private const int MaxAddresses = 10_000;

    private static readonly TimeSpan TickEvery = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CodeWindow = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, LiveClass> _classes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _wrongCodes = [];
    private readonly Lock _lock = new(); // For the wrong codes, and for the limits when a class starts.
    private readonly ClassHost _host;
    private readonly ITimer _tick;
    private long _windowStart;

    /// <summary>Reads the stored classes. Their runs are opened when somebody looks at them.</summary>
    public ClassDirectory(ClassHost host)
    {
        _host = host;
        _windowStart = host.Time.GetTimestamp();
        foreach (var saved in ClassFile.ReadAll(host.Store))
        {
            _classes[saved.Code] = new LiveClass(saved, host);
        }

        _tick = host.Time.CreateTimer(_ => TickAsync().Observe(), null, TimeSpan.Zero, TickEvery);
    }

    /// <summary>The limits of this server.</summary>
    public ClassLimits Limits => _host.Limits;

    /// <summary>Whether a class is open to the local network.</summary>
    public bool IsAnyOnNetwork => _classes.Values.Any(live => live.Settings.IsOnNetwork);

    /// <summary>Returns whether a visitor may start a class.</summary>
    public bool MayTeach(Visitor visitor) => visitor.IsTeacher && Limits.MaxCount > 0;

    /// <summary>Returns the class that a visitor teaches; null if there is none.</summary>
    public LiveClass? Find(Visitor visitor) =>
        visitor.IsTeacher ? _classes.Values.FirstOrDefault(live => live.Teacher == visitor.Id) : null;

    /// <summary>Returns the class with a code, for a student who has a token of it; null if there is none.</summary>
    /// <param name="code">The code, in any case and with or without a space.</param>
    /// <param name="isFromNetwork">Whether the request came through the port for the local network.</param>
    public LiveClass? Find(string? code, bool isFromNetwork) =>
        _classes.GetValueOrDefault(string.Concat((code ?? "").Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant())
            is { } live && (!isFromNetwork || live.Settings.IsOnNetwork) ? live : null;

    /// <summary>Finds a class for somebody who wants to join. After too many wrong codes, none is looked up.</summary>
    /// <param name="code">The code as it was entered.</param>
    /// <param name="address">The address under which limits count the connection.</param>
    /// <param name="isFromNetwork">Whether the request came through the port for the local network.</param>
    /// <param name="live">The class; null if there is an error.</param>
    /// <returns>Null, or the error.</returns>
    public Refusal? TryCode(string? code, string address, bool isFromNetwork, out LiveClass? live)
    {
        live = null;
        lock (_lock)
        {
            if (_host.Time.GetElapsedTime(_windowStart) >= CodeWindow)
            {
                _windowStart = _host.Time.GetTimestamp();
                _wrongCodes.Clear();
            }

            var count = _wrongCodes.GetValueOrDefault(address);
            if (count >= Limits.MaxWrongCodes || _wrongCodes.Count >= MaxAddresses)
            {
                return ClassRefusals.TooManyWrongCodes;
            }

            live = Find(code, isFromNetwork);
            if (live is null)
            {
                _wrongCodes[address] = count + 1;
            }

            return live is null ? ClassRefusals.WrongCode : null;
        }
    }

    /// <summary>Shows something in the class of a teacher, and starts that class if there is none.</summary>
    /// <param name="teacher">The visitor.</param>
    /// <param name="content">What the class will do.</param>
    /// <param name="lab">The lab to continue, for that kind of content.</param>
    /// <returns>Null, or the reason why nothing has changed.</returns>
    public async Task<Refusal?> StartAsync(Visitor teacher, ClassContent content, SavedLab? lab = null)
    {
        LiveClass? live;
        bool isNew;
        lock (_lock)
        {
            live = Find(teacher);
            isNew = live is null;
            if (!teacher.IsTeacher || (isNew && _classes.Count >= Limits.MaxCount))
            {
                return teacher.IsTeacher ? ClassRefusals.TooManyClasses(Limits.MaxCount) : ClassRefusals.OnlyTeachers;
            }

            live ??= Add(teacher);
        }

        var refusal = await live.ShowAsync(content, lab);
        if (isNew && refusal is not null)
        {
            await CloseAsync(live);
        }

        return refusal;
    }

    /// <summary>Ends a class and deletes everything about it.</summary>
    public async Task CloseAsync(LiveClass live)
    {
        if (_classes.TryRemove(live.Code, out _))
        {
            await live.DisposeAsync();
            _host.Store.Delete(live.Code);
        }
    }

    /// <summary>Ends the classes in memory. Their files stay for the next start.</summary>
    public async ValueTask DisposeAsync()
    {
        await _tick.DisposeAsync();
        foreach (var live in _classes.Values)
        {
            await live.DisposeAsync();
        }
    }

    /// <summary>Deletes the classes whose time is up, and stores the positions of the runs of the others.</summary>
    internal Task TickAsync() => Task.WhenAll(
        _classes.Values.Select(live => live.EndsAt <= _host.Time.GetUtcNow() ? CloseAsync(live) : live.TickAsync()));

    private LiveClass Add(Visitor teacher)
    {
        string code;
        do
        {
            code = RandomNumberGenerator.GetString(CodeLetters, CodeLength);
        }
        while (_classes.ContainsKey(code));

        var saved = new SavedClass(code, teacher.Id.Text, _host.Time.GetUtcNow() + Limits.DeleteAfter);
        var live = new LiveClass(saved, _host);
        _classes[code] = live;
        return live;
    }
}

/// <summary>The parts of the server that classes use.</summary>
public sealed record ClassHost(
    ClassLimits Limits, IClassStore Store, LabDirectory Labs, LessonCatalog Lessons, IRunScheduler Scheduler,
    TimeProvider Time);
