using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Parameters;

/// <summary>Fits the commands of a scenario to other settings of its data. The panel has no field for them.</summary>
internal static class KeyCommandFit
{
    /// <summary>
    /// Returns the scenario with commands that its payload can take. With the one value, a put becomes a set, and the
    /// other commands of a payload are removed. With fewer keys, the keys wrap around.
    /// </summary>
    public static Scenario Of(Scenario scenario)
    {
        var all = scenario.Commands.Concat(scenario.Branches.SelectMany(branch => branch.Commands));
        if (all.All(timed => Equals(Fit(timed.Command, scenario), timed.Command)))
        {
            return scenario;
        }

        return scenario with
        {
            Commands = Fit(scenario.Commands, scenario),
            Branches = [.. scenario.Branches.Select(one => one with { Commands = Fit(one.Commands, scenario) })],
        };
    }

    /// <summary>Returns the number of commands that <see cref="Of"/> changes or removes.</summary>
    public static int CountChanged(Scenario scenario) =>
        scenario.Commands.Count(timed => !Equals(Fit(timed.Command, scenario), timed.Command));

    private static TimedCommand[] Fit(IEnumerable<TimedCommand> commands, Scenario scenario) =>
    [
        .. from timed in commands
           let command = Fit(timed.Command, scenario)
           where command is not null
           select timed with { Command = command },
    ];

    private static ClusterCommand? Fit(ClusterCommand command, Scenario scenario)
    {
        if (scenario.Payload is not { } payload)
        {
            return command switch
            {
                PutKey put => new SetValue(put.Node, put.Value),
                KeyCommand or SetClock or ApplyLoad => null,
                _ => command,
            };
        }

        var keys = Math.Max(1, payload.ItemCount(scenario.Node));
        return command switch
        {
            KeyCommand write => write with { Key = write.Key % keys },
            ApplyLoad load =>
                load with { Keys = Math.Min(load.Keys, keys), Writers = Math.Min(load.Writers, scenario.Nodes) },
            _ => command,
        };
    }
}
