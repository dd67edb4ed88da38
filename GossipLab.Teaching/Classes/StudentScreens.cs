using System.Text.Json;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Classes.Activities;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// The only way from a class to its students: pages, the runs on their stages, and recordings. It sends what
/// <see cref="StudentAccess"/> allows. Its class calls one method at a time.
/// </summary>
/// <param name="saved">The stored state of the class.</param>
/// <param name="roster">The students.</param>
/// <param name="runs">The runs of single students.</param>
internal sealed class StudentScreens(SavedClass saved, Roster roster, StudentRuns runs)
{
    // All phones together get about this many frames per second; each draws the movement between its frames itself.
    private const double FramesPerSecond = 3_000;

    private byte[] _shared = [];

    private StudentAccess Access => new(saved);

    /// <summary>Shows the teacher's run to a student again. Their branch is kept.</summary>
    public static void Return(Seat seat)
    {
        seat.Student.IsAway = false;
        seat.IsStale = true;
        if (seat.Run is { IsBranch: true } left)
        {
            left.Lab.Lab.SendAsync(new Pause()).Observe(); // The class does not wait for a jump that is under way.
        }
    }

    /// <summary>Returns the run that a student controls; null while they follow the teacher.</summary>
    public StudentRun? RunOf(Seat seat) => seat switch
    {
        { Student.IsAway: true } when Access.ShowsBranches => runs.FindBranch(seat),
        { Run: { IsBranch: false } exercise } => exercise,
        _ => null,
    };

    /// <summary>Returns what a student can take home: their branch, or what the class has finished, or null.</summary>
    public ClassRecording? RecordingOf(Seat seat, LessonCatalog lessons) => seat.Student.IsAway && Access.ShowsBranches
        ? ClassRecording.Of(seat.Student.Branch, ClassText.OwnBranch) : ClassRecording.Of(saved, lessons);

    /// <summary>Brings all students back if branches are not allowed now, and returns a view that says so.</summary>
    public ClassView Restrict(ClassView view)
    {
        if (Access.ShowsBranches)
        {
            return view;
        }

        roster.Seats.Where(seat => seat.Student.IsAway).ToList().ForEach(Return);
        return view with { Page = view.Page with { CanBranch = false } };
    }

    /// <summary>Sends its page to each connected phone on which something may have changed.</summary>
    /// <param name="view">What the projector shows.</param>
    /// <param name="activity">The activity; null if it could not be opened.</param>
    /// <param name="isForAll">Whether the own page of every student may have changed.</param>
    public async Task SendAsync(ClassView view, ClassActivity? activity, bool isForAll)
    {
        var shared = JsonSerializer.SerializeToUtf8Bytes(view.Page, LiveClass.Json);
        var isNew = !shared.AsSpan().SequenceEqual(_shared);
        if (isNew)
        {
            _shared = shared; // Seats compare it by reference.
        }

        var connected = roster.Seats.Where(seat => seat.IsConnected).ToList();
        var gap = TimeSpan.FromMilliseconds((int)(1000 * connected.Count / FramesPerSecond));
        foreach (var seat in connected.Where(seat => isNew || isForAll || seat.IsStale))
        {
            seat.IsStale = false;
            var run = RunOf(seat);
            var own = (activity?.PageOf(seat) ?? new StudentPage()) with
            {
                Name = seat.Student.Nickname is [_, ..] nickname ? nickname : roster.NameOf(seat.Student),
                CanChooseName = seat.Student.Nickname.Length == 0 && !saved.Settings.IsLocked,
                EndsAt = saved.EndsAt,
                Run = run is null ? null : await run.DescribeAsync(),
            };
            var lab = run?.Lab.Lab ?? (view.Page.Stage is null ? null : view.Lab);
            seat.Show(new SeatScreen(_shared, JsonSerializer.SerializeToUtf8Bytes(own, LiveClass.Json), lab, gap));
        }
    }
}
