using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A note that says how to save data is never folded away, and each repair refers to it.</summary>
public sealed partial class RescueTests
{
    // A rule declares whether its note has a rescue. This compares that with the words of the note.
    [Fact]
    public void No_recording_has_a_rescue_that_a_repair_ignores() => Faults.AssertNone(
        from path in Directory.GetFiles(Path.Combine(RecordedLog.Folder, "sequences"), "*.log")
        let diagnosis = Diagnose(File.ReadAllText(path))
        where diagnosis.Notes.Any(HasRescue)
        from advice in diagnosis.Incidents.Where(IsOpen).Select(one => one.Advice)
            .Where(advice => !HasRescue(advice)).Concat(diagnosis.EarlierLosses.Where(HasRescue))
        select $"{Path.GetFileName(path)}: {advice}");

    // n6 is wiped at the end. Two failovers, minutes before, may have lost some writes.
    [Fact]
    public void Earlier_losses_of_some_writes_are_set_apart_from_the_loss_of_a_shard()
    {
        var diagnosis = Of("redis-successor-is-wiped-after-other-failovers");

        Assert.Equal(3, diagnosis.EarlierLosses.Count);
        Assert.StartsWith("Data is lost", Assert.Single(diagnosis.DataWarnings.Except(diagnosis.EarlierLosses)));
    }

    [Fact]
    public void A_takeover_without_the_keys_of_the_shard_is_not_told_as_a_loss_of_some_writes() =>
        Assert.Contains("That can be all keys of a shard.", Of("redis-moved-replica-wins").State?.Headline);

    private static bool IsOpen(LikelyCause one) => one is { Period.Status: not IncidentStatus.Over, IsHarmless: false };

    private static bool HasRescue(string text) => Rescue().IsMatch(text);

    [GeneratedRegex(@"(?i:\bcopy (its|their|the data|all data|them|dump|append)|\bfirst save)|\bSAVE\b")]
    private static partial Regex Rescue();
}
