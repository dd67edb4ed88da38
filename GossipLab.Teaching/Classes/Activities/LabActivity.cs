using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Recordings;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>The class follows a lab that the teacher controls.</summary>
internal sealed class LabActivity(ActivityHost host) : ClassActivity(host)
{
    public override Task OpenAsync()
    {
        if (Restore(Saved.LabRun) is null)
        {
            Begin(ScenarioLibrary.All[0].Scenario, LabStart.Paused);
        }

        return Task.CompletedTask;
    }

    public override Task<ClassView> DescribeAsync()
    {
        var title = RecordingPlan.Of(Own.View).Title;
        var page = new ClassPage(ActivityKind.Lab, ClassText.Lab, title, ClassText.LabText)
        {
            Stage = StagePage.Of(Own),
            CanBranch = true,
        };
        return Task.FromResult(new ClassView(page) { Lab = Own });
    }

    public override async Task<bool> SaveAsync()
    {
        var text = Held is null ? null : await Held.SaveChangesAsync();
        Saved.LabRun = text ?? Saved.LabRun;
        return text is not null;
    }
}
