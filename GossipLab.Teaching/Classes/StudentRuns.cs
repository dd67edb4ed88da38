using GossipLab.Labs.Playback;
using GossipLab.Teaching.Courses;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// Opens and closes the labs of single students. A branch that nobody watches is kept only as text, and opened again
/// when its student or the teacher looks at it.
/// </summary>
/// <param name="roster">The students.</param>
/// <param name="host">The parts of the server.</param>
/// <param name="notices">Tells the teacher when a limit is reached.</param>
/// <param name="changed">Called when the run of a student has changed.</param>
internal sealed class StudentRuns(Roster roster, ClassHost host, ClassNotices notices, Func<Seat, Task> changed)
{
    private static readonly TimeSpan CloseAfter = TimeSpan.FromSeconds(30);

    /// <summary>Gives a student a copy of a run, paused at its present event, in place of their last branch.</summary>
    /// <exception cref="LabLimitException">There is no room for another run.</exception>
    public void Branch(Seat seat, LabView from)
    {
        var scene = new Scene(from.Scenario with { Branches = [] }) { Start = from.Now, StartEvent = from.Event };
        Replace(seat, new StudentRun(Open(seat, scene)));
        seat.Student.IsAway = true;
    }

    /// <summary>Plays a run of an exercise for a student.</summary>
    /// <exception cref="LabLimitException">There is no room for another run.</exception>
    public async Task WatchAsync(Seat seat, Course course, CoursePosition position, int scene)
    {
        var lab = Open(seat, course.Lesson.Steps[position.Step].Scenario);
        var player = new CoursePlayer(course, lab.Lab, position);
        Replace(seat, new StudentRun(lab, player));
        await Task.WhenAll(
            player.Opened,
            player.SendAsync(new CourseRequest.Answer(null)),
            player.SendAsync(new CourseRequest.ChooseScene(scene)));
    }

    /// <summary>Returns the student's branch, opened again if necessary; null if there is none or no room.</summary>
    public StudentRun? FindBranch(Seat seat)
    {
        try
        {
            if (seat.Run is not { IsBranch: true } && seat.Student.Branch is { } text)
            {
                CheckRoom(seat);
                var lab = ClassLab.Restore(host.Labs, text, () => changed(seat), StartOf(seat));
                Replace(seat, lab is null ? null : new StudentRun(lab));
            }
        }
        catch (LabLimitException)
        {
            // The student follows the teacher until there is room.
        }

        return seat.Run is { IsBranch: true } run ? run : null;
    }

    /// <summary>Stores the branch of a student.</summary>
    /// <returns>Whether it had changed.</returns>
    public static async Task<bool> SaveAsync(Seat seat)
    {
        var text = seat.Run is { IsBranch: true } run ? await run.Lab.SaveChangesAsync() : null;
        seat.Student.Branch = text ?? seat.Student.Branch;
        return text is not null;
    }

    /// <summary>Stores all branches, and closes the runs that nobody watches.</summary>
    /// <param name="projected">The number of the student whose run stays open.</param>
    /// <returns>Whether a branch had changed.</returns>
    public async Task<bool> TickAsync(int? projected)
    {
        var hasChanged = false;
        foreach (var seat in roster.Seats.Where(seat => seat.Run is not null))
        {
            hasChanged |= await SaveAsync(seat);
            if (seat.Run?.Lab.Lab.Unwatched > CloseAfter && seat.Student.Number != projected)
            {
                Replace(seat, null);
            }
        }

        return hasChanged;
    }

    /// <summary>Replaces the open run of a student.</summary>
    public static void Replace(Seat seat, StudentRun? run)
    {
        seat.Run?.Close();
        seat.Run = run;
        seat.IsStale = true;
    }

    private static LabStart StartOf(Seat seat) => new() { Owner = seat.Owner, WaitsForOwner = true };

    private ClassLab Open(Seat seat, Scene scene)
    {
        CheckRoom(seat);
        return new ClassLab(host.Labs, scene, StartOf(seat) with { IsPlaying = false }, () => changed(seat));
    }

    private void CheckRoom(Seat seat)
    {
        var max = host.Limits.MaxRuns;
        var maxOfAddress = (max + 1) / 2;
        bool HasOtherRun(Seat other) => other != seat && other.Run is not null;
        if (roster.Seats.Count(HasOtherRun) >= max)
        {
            notices.Add(NoticeKind.Runs, ClassText.RunsFull(max));
            throw new LabLimitException(ClassText.TooManyRuns(max));
        }

        if (roster.SeatsAt(seat.Address).Count(HasOtherRun) >= maxOfAddress)
        {
            notices.Add(NoticeKind.SharedAddress, ClassText.RunsOfAddress(maxOfAddress));
            throw new LabLimitException(ClassText.TooManyRuns(maxOfAddress));
        }
    }
}
