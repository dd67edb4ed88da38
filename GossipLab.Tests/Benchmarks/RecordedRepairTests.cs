using GossipLab.Benchmarks;
using GossipLab.Tests.Analysis.Diagnosis;

namespace GossipLab.Tests.Benchmarks;

/// <summary>The check of random repairs can fail.</summary>
public sealed class RecordedRepairTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-repairs-");

    [Theory]
    [InlineData("sequences/redis-frozen-primary-has-the-only-copy", 50, true)]
    [InlineData("sequences/redis-frozen-primary-has-the-only-copy", 0, false)]
    [InlineData("consul-healthy", 50, false)]
    public void It_passes_only_if_keys_were_lost_and_each_loss_had_a_warning(string log, int lostKeys, bool isPassed)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "run.log"), LogSamples.Read(log));
        File.WriteAllText(Path.Combine(_folder.FullName, "run.lost"), $"{lostKeys}\n");

        Assert.Equal(isPassed, RecordedRepair.Print(_folder.FullName, TextWriter.Null));
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
