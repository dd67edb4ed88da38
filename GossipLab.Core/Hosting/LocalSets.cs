using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>Sets of a node without voters. The node decides alone, and its disk makes the result final.</summary>
internal sealed class LocalSets(HostedNode hosted, CatchUp catchUp, StateSaver saver, VoterCheck voterCheck)
{
    /// <summary>Sets the value. The result is preliminary until <see cref="AfterSave"/>.</summary>
    public SetOutcome Set(long value, long? expected)
    {
        var node = hosted.Node;
        var before = node.Store.Current;
        if (!catchUp.AllowsSets)
        {
            return new SetOutcome(SetResult.NotCaughtUp, hosted.Named(before));
        }

        if (voterCheck.AnyDiffers())
        {
            return new SetOutcome(SetResult.OtherVoters, hosted.Named(before));
        }

        if (expected is { } generation && generation != before.Generation.Number)
        {
            return new SetOutcome(SetResult.Changed, hosted.Named(before));
        }

        var isAhead = before.Generation.Number < saver.UsedGeneration;
        if (isAhead)
        {
            node.Restore(before with { Generation = new Generation(saver.UsedGeneration) });
        }

        var rule = Rule.ValueSetRefused;
        hosted.RunTurn((in turn) => rule = node.Set(turn, value));
        if (rule == Rule.ValueSet)
        {
            return new SetOutcome(SetResult.Set, hosted.Named(node.Store.Current));
        }

        if (isAhead)
        {
            node.Restore(before);
        }

        return new SetOutcome(
            rule == Rule.ValueSetBehind ? SetResult.NotCaughtUp : SetResult.OutOfBounds, hosted.Named(before));
    }

    /// <summary>Returns the final result of a set, after the attempt to save it.</summary>
    public SetOutcome AfterSave(SetOutcome outcome)
    {
        if (outcome.Result != SetResult.Set)
        {
            return outcome;
        }

        if (!saver.IsSaved)
        {
            return new SetOutcome(SetResult.NotKept, hosted.Named(saver.Value));
        }

        hosted.Counters.Sets++;
        return outcome;
    }
}
