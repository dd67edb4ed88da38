using GossipLab.Teaching.Classes;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Classes;

/// <summary>What the students at one address do does not hold up those at another one.</summary>
[RealTime]
public sealed class ClassFairnessTests
{
    private const string Crowded = "192.0.2.1", Other = "192.0.2.2";

    [Fact]
    public async Task A_request_waits_for_earlier_ones_of_its_address_only()
    {
        var queues = new AddressQueues();
        var held = new TaskCompletionSource<int>();
        var first = queues.RunAsync(Crowded, () => held.Task);
        var second = queues.RunAsync(Crowded, () => Task.FromResult(2));

        Assert.Equal(3, await queues.RunAsync(Other, () => Task.FromResult(3)));
        Assert.False(second.IsCompleted);

        held.SetException(new IOException());
        await Assert.ThrowsAsync<IOException>(() => first);
        Assert.Equal(2, await second);
        Assert.Equal(0, queues.Count);
    }

    [Fact]
    public async Task An_address_that_acts_too_often_waits_and_each_of_its_students_keeps_a_place()
    {
        var time = new FakeTimeProvider();
        var pace = new AddressPace(perSecond: 1, time);
        var flooding = SeatAt(Crowded);
        for (var count = 0; count < 4; count++)
        {
            Assert.True(await pace.WaitAsync(flooding));
        }

        var fifth = pace.WaitAsync(flooding);
        Assert.False(await pace.WaitAsync(flooding));
        var neighbor = pace.WaitAsync(SeatAt(Crowded));
        Assert.True(await pace.WaitAsync(SeatAt(Other)));
        Assert.False(fifth.IsCompleted);

        time.Advance(TimeSpan.FromSeconds(2));
        Assert.True(await fifth);
        Assert.True(await neighbor);
    }

    [Fact]
    public void An_action_in_a_branch_writes_only_that_branch()
    {
        var saved = new SavedClass("CDFGHJ", "teacher", DateTimeOffset.UnixEpoch);
        saved.Students.AddRange([new Student(1, "ann", "a"), new Student(2, "ben", "b")]);
        var journal = new ClassJournal();
        journal.Whole(saved).Confirm();
        saved.Students[0].Branch = new string('x', 100_000);
        saved.Students[1].Branch = "short";

        Assert.InRange(journal.Changes(saved, saved.Students[1]).Bytes.Length, 1, 100);
    }

    [Fact]
    public async Task The_branch_of_a_student_has_an_owner_with_the_address_of_the_student()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(new ClassContent(ActivityKind.Lab), students: 0);
        Assert.Null(await rig.Live.JoinAsync(ClassRig.TokenOf(1), "ann", Crowded));

        Assert.Null(await rig.ActAsync(1, StudentAction.Branch));
        Assert.Null(await rig.Live.ProjectAsync(1));

        Assert.Equal(Crowded, (await rig.ViewAsync()).Lab?.Owner?.Address);
    }

    private static Seat SeatAt(string address) => new(new Student(1, "", "")) { Address = address };
}
