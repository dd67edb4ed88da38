using GossipLab.Benchmarks.Classes;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>A class in which students change branches of the teacher's run.</summary>
internal sealed class ClassBranchSurface()
    : ClassSurface("class branches", "/lab?s=hello&play=0", PageRoutes.Class, "/join/api/act", "/join/api/hub")
{
    private const int Nodes = 16, JumpEvery = 5;

    // Each fifth seat keeps its run busy. The others make the text of their branch ever longer.
    protected override Task ActAsync(SimulatedStudent seat, int number, int count) => count switch
    {
        0 => seat.ActAsync("branch"),
        _ when number % JumpEvery == 0 => seat.ActAsync("jump", number: count * TimeSpan.MillisecondsPerDay),
        _ => seat.ActAsync("set", count % Nodes, count),
    };

    protected override async Task TakePartAsync(SimulatedStudent student)
    {
        await student.ActAsync("branch");
        await student.ActAsync("set", node: 1, number: 7);
        await student.ActAsync("crash", node: 2);
        await student.ActAsync("return");
    }
}
