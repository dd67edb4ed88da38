using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Classes.Activities;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// A teacher, the students, and what they do together. Requests are carried out one at a time, and complete when
/// their effect is on disk. If the disk fails, the class goes on, but no answer is confirmed. Requests that can fail
/// return null or the reason.
/// </summary>
[SuppressMessage("Usage", "CA2213", Justification = "Requests may still wait at the semaphore, which has no handle.")]
public sealed partial class LiveClass : IAsyncDisposable
{
    /// <summary>How pages are written as JSON, and requests are read.</summary>
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false) },
    };

    private readonly SemaphoreSlim _turn = new(1);
    private readonly ViewSubscribers _teachers = new();
    private readonly ViewSubscribers _refresh = new(); // Joins many changes into one refresh.
    private readonly SavedClass _saved;
    private readonly ClassHost _host;
    private readonly Roster _roster;
    private readonly StudentRuns _runs;
    private readonly StudentScreens _screens;
    private readonly ClassFile _file;
    private readonly ClassNotices _notices;
    private readonly IDisposable _refreshing;
    private ClassActivity? _activity;
    private volatile ClassView? _view;
    private string? _problem;

    internal LiveClass(SavedClass saved, ClassJournal journal, ClassHost host)
    {
        _saved = saved;
        _host = host;
        _pace = new AddressPace(host.Limits.MaxStudentsPerAddress, host.Time);
        _notices = new ClassNotices(host.Time, _refresh.Notify);
        _roster = new Roster(saved, host.Limits, _notices);
        _runs = new StudentRuns(_roster, host, _notices, TouchAsync);
        _screens = new StudentScreens(saved, _roster, _runs);
        _file = new ClassFile(host, saved.Code, journal, linesOf => ReadAsync(() => linesOf(saved)), _refresh.Notify);
        _refreshing = _refresh.Add(RefreshAsync);
    }

    /// <summary>The code with which students join.</summary>
    public string Code => _saved.NewCodes is [.., var last] ? last : _saved.Code;

    /// <summary>The visitor who teaches.</summary>
    public VisitorId Teacher => new(_saved.Teacher);

    /// <summary>The time at which the class is deleted.</summary>
    public DateTimeOffset EndsAt => _saved.EndsAt;

    /// <summary>What the teacher has decided.</summary>
    public ClassSettings Settings => _saved.Settings;

    /// <summary>The teacher's screen; null before the first <see cref="RefreshAsync"/>.</summary>
    public ClassView? View => _view;

    /// <summary>Whether the class has ended.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The first code, under which the class is stored.</summary>
    internal string Id => _saved.Code;

    /// <summary>What the teacher is told.</summary>
    internal ClassNotices Notices => _notices;

    /// <summary>The address from which the teacher last opened the class; null if unknown.</summary>
    internal string? TeacherAddress { get; set; }

    /// <summary>Calls a page of the teacher when the view has changed, until the result is disposed.</summary>
    public IDisposable Subscribe(Func<Task> changed, Visitor? visitor = null) => _teachers.Add(changed, visitor);

    /// <summary>Brings all screens up to date.</summary>
    public Task RefreshAsync() => InTurnAsync(async () =>
    {
        await PublishAsync(isForAll: false);
        return null;
    });

    /// <summary>Begins another activity. The answers to earlier ones are kept.</summary>
    /// <param name="content">The activity.</param>
    /// <param name="lab">A lab to continue; null for the last one.</param>
    public Task<Refusal?> ShowAsync(ClassContent content, SavedLab? lab = null) => TeachAsync(async () =>
    {
        await SaveActivityAsync();
        if (lab is not null)
        {
            _saved.LabRun = lab.Write() ?? throw new LabLimitException(ClassRefusals.RunTooLarge.Text);
        }

        var left = _activity is null ? null : _saved.Content;
        await OpenAsync(content);
        if (left is not null)
        {
            Remember(left);
        }

        foreach (var seat in _roster.Seats)
        {
            await StudentRuns.SaveAsync(seat);
            StudentRuns.Replace(seat, null);
            seat.Student.IsAway = false;
        }

        _saved.Projected = null;
    });

    /// <summary>Goes to a step, from 0, and shows the teacher's run again.</summary>
    public Task<Refusal?> GoToAsync(int step) => LeadAsync(activity => activity.GoToAsync(step));

    /// <summary>Does what <see cref="ClassView.Action"/> says, unless the class has gone on in the meantime.</summary>
    /// <param name="actionId">The id of the action that the teacher saw.</param>
    public Task<Refusal?> AdvanceAsync(string actionId) => LeadAsync(activity => activity.AdvanceAsync(actionId));

    /// <summary>Asks the question a second time, or starts a new cluster of the students.</summary>
    public Task<Refusal?> RepeatAsync() => LeadAsync(activity => activity.RepeatAsync());

    /// <summary>Selects the node that the step of a story is about.</summary>
    public Task<Refusal?> ChooseAsync(NodeId node) => LeadAsync(activity => activity.ChooseAsync(node));

    /// <summary>Changes the settings.</summary>
    public Task<Refusal?> ChangeAsync(Func<ClassSettings, ClassSettings> change) => TeachAsync(() =>
    {
        _saved.Settings = change(_saved.Settings);
        return Task.CompletedTask;
    });

    /// <summary>Shows the branch of a student to everyone, or the teacher's run again for null.</summary>
    public Task<Refusal?> ProjectAsync(int? student) => TeachAsync(() =>
    {
        _saved.Projected = student;
        if (student is not null)
        {
            _activity?.Lab?.SendAsync(new Pause()).Observe(); // The class does not wait for a jump that is under way.
        }

        return Task.CompletedTask;
    });

    /// <summary>Removes students and deletes their answers.</summary>
    /// <param name="students">Their numbers.</param>
    public Task<Refusal?> RemoveAsync(params IReadOnlyCollection<int> students) => TeachAsync(() =>
    {
        _roster.Seats.Where(seat => students.Contains(seat.Student.Number)).ToList().ForEach(_roster.Remove);
        return Task.CompletedTask;
    });

    /// <summary>Removes a notice from the teacher's screen. One of its kind can return after ten minutes.</summary>
    public void Dismiss(NoticeKind kind) => _notices.Dismiss(kind);

    /// <summary>Returns all answers as CSV.</summary>
    public async Task<string> ToCsvAsync() => await ReadAsync(_roster.ToCsv) ?? "";

    /// <summary>Returns the stream of a student, as <see cref="Seat"/> describes it; null for a wrong token.</summary>
    public IAsyncEnumerable<byte[]>? FollowAsync(string? token, CancellationToken cancel) =>
        _roster.Find(token) is { } seat ? seat.FollowAsync(() => TouchAsync(seat).Observe(), _host.Time, cancel) : null;

    /// <summary>Returns what a student can take home: their branch, or what the class has finished.</summary>
    /// <returns>Null if there is nothing yet, and for a wrong token.</returns>
    public Task<ClassRecording?> FindRecordingAsync(string? token) => ReadAsync(() =>
        _roster.Find(token) is { } seat && seat.Admit(_host.Time) ? _screens.RecordingOf(seat, _host.Lessons) : null);

    /// <summary>Closes the labs and ends all streams. The file stays.</summary>
    public async ValueTask DisposeAsync()
    {
        await InTurnAsync(() =>
        {
            IsClosed = true;
            _activity?.Dispose();
            foreach (var seat in _roster.Seats)
            {
                StudentRuns.Replace(seat, null);
                seat.End();
            }

            return Task.FromResult<Refusal?>(null);
        });
        await _file.WaitAsync(); // A write that has begun ends before the file can be deleted.
        _refreshing.Dispose();
        _teachers.Notify();
    }

    /// <summary>Returns whether the class has or had a code. Students keep the one with which they joined.</summary>
    internal bool HasHad(string code) => _saved.Code == code || _saved.NewCodes.Contains(code);

    /// <summary>Returns whether the teacher or a student has an address. Any thread may call it.</summary>
    internal bool Knows(string address) => address == TeacherAddress || _roster.HasAddress(address);

    /// <summary>Lets students join only with another code from now on.</summary>
    internal Task<Refusal?> ChangeCodeAsync(string code) => TeachAsync(() =>
    {
        _saved.NewCodes = [.. _saved.NewCodes, code];
        return Task.CompletedTask;
    });

    /// <summary>Stores what has changed without a request, such as the position of a playing run.</summary>
    internal async Task TickAsync()
    {
        var hasChanged = false;
        await InTurnAsync(async () =>
        {
            hasChanged = await _runs.TickAsync(_saved.Projected);
            hasChanged |= await SaveActivityAsync();
            return null;
        });
        if (hasChanged || _file.IsFailing || _file.IsLong)
        {
            await _file.StoreAllAsync();
        }
    }

    // The teacher has the files of other lessons, but only the class has those of its latest questions.
    private void Remember(ClassContent left)
    {
        _saved.Earlier.RemoveAll(left.IsSameAs);
        _saved.Earlier.Add(left.Question is null ? left with { File = null } : left);
        var oldest = _saved.Earlier.Where(one => one.Question is not null).SkipLast(MomentQuestions.MaxCount).ToList();
        _saved.Earlier.RemoveAll(oldest.Contains);
    }

    private Task<Refusal?> LeadAsync(Func<ClassActivity, Task> act) => TeachAsync(async () =>
    {
        _saved.Projected = null;
        if (_activity is not null)
        {
            await act(_activity);
        }
    });

    // The phones see a step of the teacher before it is written.
    private async Task<Refusal?> TeachAsync(Func<Task> act)
    {
        var refusal = await ChangeInTurnAsync(async () =>
        {
            await act();
            await PublishAsync(isForAll: true);
            await SaveActivityAsync();
            return null;
        });
        if (refusal is null)
        {
            await _file.StoreAllAsync();
        }

        return refusal;
    }

    private async Task<bool> SaveActivityAsync() => _activity is not null && await _activity.SaveAsync();

    private async Task<Refusal?> ChangeInTurnAsync(Func<Task<Refusal?>> change)
    {
        var refusal = await InTurnAsync(change);
        if (refusal is null)
        {
            _refresh.Notify();
        }

        return refusal;
    }

    private async Task<Refusal?> InTurnAsync(Func<Task<Refusal?>> act)
    {
        await _turn.WaitAsync();
        try
        {
            return IsClosed ? ClassRefusals.NotInClass : await act();
        }
        catch (LabLimitException limit)
        {
            return new Refusal(RefusalKind.Full, limit.Message);
        }
        finally
        {
            _turn.Release();
        }
    }

    // Returns null if the class has ended.
    private async Task<T?> ReadAsync<T>(Func<T?> read)
        where T : class
    {
        await _turn.WaitAsync();
        try
        {
            return IsClosed ? null : read();
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<Refusal?> ActAsync(Seat seat, StudentRequest request)
    {
        if (_activity is null)
        {
            await PublishAsync(isForAll: true); // Opens the activity.
        }

        switch (request.Action)
        {
            case StudentAction.Leave:
                _roster.Remove(seat);
                return null;
            case StudentAction.Name:
                return _roster.Name(seat.Student, request.Nickname);
            case StudentAction.Return:
                StudentScreens.Return(seat);
                return null;
            case StudentAction.Branch when _view is { Page.CanBranch: true, Lab: { } lab }:
                _runs.Branch(seat, lab.View);
                return null;
            default:
                return _activity is null ? ClassRefusals.NotNow : await _activity.ActAsync(seat, request);
        }
    }

    private Task TouchAsync(Seat seat)
    {
        seat.IsStale = true;
        _refresh.Notify();
        return Task.CompletedTask;
    }

    private async Task OpenAsync(ClassContent content)
    {
        var before = _saved.Content;
        _saved.Content = content;
        var next = ClassActivity.Create(new ActivityHost(_saved, _roster, _runs, _host, _refresh.Notify));
        try
        {
            await (next ?? throw new LabLimitException(ClassText.LessonGone)).OpenAsync();
        }
        catch
        {
            next?.Dispose();
            _saved.Content = before;
            throw;
        }

        _activity?.Dispose();
        _activity = next;
        _problem = null;
    }

    private async Task<ClassView> DescribeAsync()
    {
        try
        {
            if (_activity is null)
            {
                await OpenAsync(_saved.Content);
            }

            return await _activity!.DescribeAsync(); // It was opened.
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
            return new ClassView(new ClassPage(_saved.Content.Kind, "", ClassText.Waiting, ""));
        }
    }

    private async Task PublishAsync(bool isForAll)
    {
        var view = _screens.Restrict(await DescribeAsync());
        var rows = _roster.Seats.Select(seat => new StudentRow(seat.Student.Number, _roster.NameOf(seat.Student),
            seat.IsConnected, seat.Student.IsAway, seat.Student.Branch is not null)).ToList();
        if (_roster.Find(_saved.Projected) is { } owner && _runs.FindBranch(owner)?.Lab.Lab is { } branch)
        {
            var row = rows.First(row => row.Number == _saved.Projected);
            var page = view.Page with { Stage = StagePage.Of(branch) with { Note = ClassText.BranchOf(row.Name) } };
            view = view with { Page = page, Lab = branch, Slide = null, Chosen = null, Projected = row };
        }

        _view = view with
        {
            Content = _saved.Content,
            Earlier = [.. _saved.Earlier],
            Settings = Settings,
            Students = rows,
            HasLabRun = _saved.LabRun is not null,
            Notices = _notices.Shown,
            Problem = _file.IsFailing ? ClassText.NotStored : _problem ?? view.Problem,
        };
        _teachers.Notify();
        await _screens.SendAsync(view, _activity, isForAll);
    }
}
