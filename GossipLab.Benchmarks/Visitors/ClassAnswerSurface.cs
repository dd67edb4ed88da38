using GossipLab.Benchmarks.Classes;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>A class in which students answer a question.</summary>
internal sealed class ClassAnswerSurface()
    : ClassSurface("class answers", "/learn/two-truths", PageRoutes.ClassSheets, "/join/api/join")
{
    private const string Question = "two-truths/1/1";
    private const int Options = 4;

    protected override Task ActAsync(SimulatedStudent seat, int number, int count) =>
        seat.AnswerAsync(Question, count % Options);

    protected override Task TakePartAsync(SimulatedStudent student) => student.AnswerAsync(Question, 1);
}
