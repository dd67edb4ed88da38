using GossipLab.Services.Labs;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The caption of a lab describes the latest event of its run.</summary>
public sealed class CaptionWriterTests
{
    [Fact]
    public async Task One_round_and_one_message_are_written_in_the_singular()
    {
        await using var lab = LabRig.Open(LabRig.Rumour(nodes: 2));

        await lab.StepAsync(StepKind.Round);
        await lab.StepAsync(StepKind.Round);

        Assert.Equal("All 2 nodes know 7. That took 1 round and 1 message.", lab.View.Caption);
    }
}
