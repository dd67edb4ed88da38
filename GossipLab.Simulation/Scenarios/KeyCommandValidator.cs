using GossipLab.Core.Nodes;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Simulation.Scenarios;

/// <summary>Checks commands against the payload of a run.</summary>
internal static class KeyCommandValidator
{
    /// <summary>Returns the error of a command with the path of the invalid member, or null.</summary>
    /// <param name="path">The path of the command in the scenario.</param>
    /// <param name="command">The command.</param>
    /// <param name="options">The settings of the run.</param>
    /// <param name="earlierLoad">The number of writes of the loads before the command.</param>
    public static ScenarioError? ValidateAt(
        string path, ClusterCommand command, GossipNodeOptions options, long earlierLoad)
    {
        if (command is not (KeyCommand or SetClock or ApplyLoad))
        {
            return null;
        }

        if (options.Payload is not PayloadDefinition payload)
        {
            var kinds = string.Join(" or ", ProtocolCatalog.Payloads);
            return new ScenarioError($"{path}.do", $"the run has only one value: set payload.kind to {kinds}");
        }

        var keys = payload.ItemCount(options);
        return command switch
        {
            KeyCommand write when write.Key < 0 || write.Key >= keys => new ScenarioError(
                $"{path}.key", $"there is no key {ItemNames.Of(write.Key)}: keys are {ItemNames.RangeOf(keys)}"),
            ApplyLoad load when load.Keys < 1 || load.Keys > keys => new ScenarioError(
                $"{path}.keys", FormattableString.Invariant($"keys is {load.Keys}, not 1 to {keys}")),
            ApplyLoad load when earlierLoad + load.Writes > ApplyLoad.MaxWrites => new ScenarioError(
                $"{path}.durationMs", FormattableString.Invariant(
                    $"the loads of a run have {earlierLoad + load.Writes} writes, not 1 to {ApplyLoad.MaxWrites}")),
            _ => null,
        };
    }
}
