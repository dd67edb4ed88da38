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
    private readonly ConcurrentDictionary<string, DateTimeOffset> _unreadable = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _undeleted = new(StringComparer.Ordinal);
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
        foreach (var stored in host.Store.ReadAll())
        {
            Restore(stored);
        }

        _tick = host.Time.CreateTimer(_ => TickAsync().Observe(), null, TimeSpan.Zero, TickEvery);
    }

    /// <summary>The limits of this server.</summary>
    public ClassLimits Limits => _host.Limits;

    /// <summary>Whether a class is open to the local network.</summary>
    public bool IsAnyOnNetwork => _classes.Values.Any(live => live.Settings.IsOnNetwork);

    /// <summary>Whether the store has a file that says neither what class it is, nor whose.</summary>
    public bool HasUnreadable => !_unreadable.IsEmpty;

    /// <summary>Returns whether a visitor may start a class.</summary>
    public bool MayTeach(Visitor visitor) => visitor.IsTeacher && Limits.MaxCount > 0;

    /// <summary>Returns the class that a visitor teaches; null if there is none.</summary>
    public LiveClass? Find(Visitor visitor)
    {
        var found = visitor.IsTeacher ? _classes.Values.FirstOrDefault(live => live.Teacher == visitor.Id) : null;
        found?.TeacherAddress = visitor.Address;
        return found;
    }

    /// <summary>Returns the class that has or had a code, for a student with a token; null if there is none.</summary>
    /// <param name="code">The code, in any case and with or without a space.</param>
    /// <param name="isFromNetwork">Whether the request came through the port for the local network.</param>
    public LiveClass? Find(string? code, bool isFromNetwork)
    {
        var tidy = Tidy(code);
        var live = _classes.GetValueOrDefault(tidy) ?? _classes.Values.FirstOrDefault(one => one.HasHad(tidy));
        return live is not null && (!isFromNetwork || live.Settings.IsOnNetwork) ? live : null;
    }

    /// <summary>
    /// Finds a class for somebody who wants to join. After too many wrong codes, an address finds only a class whose
    /// teacher or students have the same address, or whose teacher has said that many share one.
    /// </summary>
    /// <param name="code">The code as it was entered.</param>
    /// <param name="address">The address under which limits count the connection.</param>
    /// <param name="isFromNetwork">Whether the request came through the port for the local network.</param>
    /// <param name="live">The class; null if there is an error.</param>
    /// <returns>Null, or the error.</returns>
    public Refusal? TryCode(string? code, string address, bool isFromNetwork, out LiveClass? live)
    {
        live = null;
        var found = Find(code, isFromNetwork) is { } one && one.Code == Tidy(code) ? one : null;
        bool isBlocked;
        lock (_lock)
        {
            if (_host.Time.GetElapsedTime(_windowStart) >= CodeWindow)
            {
                _windowStart = _host.Time.GetTimestamp();
                _wrongCodes.Clear();
            }

            var count = _wrongCodes.GetValueOrDefault(address);
            isBlocked = count >= Limits.MaxWrongCodes || _wrongCodes.Count >= MaxAddresses;
            if (found is null && !isBlocked)
            {
                _wrongCodes[address] = count + 1;
            }
        }

        if (found is null)
        {
            return isBlocked ? ClassRefusals.TooManyWrongCodes : ClassRefusals.WrongCode;
        }

        if (isBlocked && !found.Settings.SharesAddress && !found.Knows(address))
        {
            found.Notices.Add(NoticeKind.SharedAddress, ClassText.WrongCodesOfAddress);
            return ClassRefusals.TooManyWrongCodes;
        }

        live = found;
        return null;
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

    /// <summary>Gives a class a new code. Its students stay, and nobody else can join with an earlier one.</summary>
    /// <returns>Null, or the reason why nothing has changed.</returns>
    public Task<Refusal?> ChangeCodeAsync(LiveClass live) => live.ChangeCodeAsync(NewCode());

    /// <summary>Tells the teachers of students with an address that a connection from it was refused.</summary>
    public void ReportRefused(string address)
    {
        foreach (var live in _classes.Values.Where(live => live.Knows(address)))
        {
            live.Notices.Add(NoticeKind.Connections, ClassText.Connections);
        }
    }

    /// <summary>Ends a class and deletes everything about it.</summary>
    /// <returns>Null, or a warning that its file is left. The deletion is then tried again every 2 s.</returns>
    public async Task<Refusal?> CloseAsync(LiveClass live)
    {
        if (!_classes.TryRemove(live.Id, out _))
        {
            return null;
        }

        await live.DisposeAsync();
        return Delete(live.Id) ? null : ClassRefusals.FileLeft;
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
    internal Task TickAsync()
    {
        var now = _host.Time.GetUtcNow();
        foreach (var code in _unreadable.Where(file => file.Value <= now).Select(file => file.Key)
            .Concat(_undeleted.Keys))
        {
            _unreadable.TryRemove(code, out _);
            Delete(code);
        }

        return Task.WhenAll(_classes.Values.Select(live => live.EndsAt <= now ? CloseAsync(live) : live.TickAsync()));
    }

    private static string Tidy(string? code) =>
        string.Concat((code ?? "").Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();

    // A file that says nothing about its class stays for as long as the class could have lasted.
    private void Restore(StoredClass stored)
    {
        if (ClassJournal.Read(stored) is not { } recovered)
        {
            _host.Store.KeepDamaged(stored.Code);
            _unreadable[stored.Code] = stored.WrittenAt + Limits.DeleteAfter;
            return;
        }

        var live = new LiveClass(recovered.Saved, recovered.Journal, _host);
        _classes[live.Id] = live;
        if (recovered.LostLines is { } lost)
        {
            _host.Store.KeepDamaged(stored.Code);
            live.Notices.Add(NoticeKind.Damaged, ClassText.Damaged(recovered.Saved, lost));
        }
    }

    private bool Delete(string code)
    {
        if (_host.Store.Delete(code) is not null)
        {
            _undeleted[code] = true;
            return false;
        }

        _undeleted.TryRemove(code, out _);
        return true;
    }

    private string NewCode()
    {
        string code;
        do
        {
            code = RandomNumberGenerator.GetString(CodeLetters, CodeLength);
        }
        while (_unreadable.ContainsKey(code) || Find(code, isFromNetwork: false) is not null);

        return code;
    }

    private LiveClass Add(Visitor teacher)
    {
        var saved = new SavedClass(NewCode(), teacher.Id.Text, _host.Time.GetUtcNow() + Limits.DeleteAfter);
        var live = new LiveClass(saved, new ClassJournal(), _host) { TeacherAddress = teacher.Address };
        _classes[live.Id] = live;
        return live;
    }
}

/// <summary>The parts of the server that classes use.</summary>
public sealed record ClassHost(
    ClassLimits Limits, IClassStore Store, LabDirectory Labs, LessonCatalog Lessons, IRunScheduler Scheduler,
    TimeProvider Time);
