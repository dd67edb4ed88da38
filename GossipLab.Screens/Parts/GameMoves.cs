using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Screens.Pages;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Screens.Parts;

/// <summary>The moves of a game as the numbers of a request: for each its microsecond, and which move it is.</summary>
internal static class GameMoves
{
    private static readonly ClusterCommand[] Possible =
    [
        .. from index in Enumerable.Range(0, DetectorGame.Nodes)
           let member = new NodeId(index)
           from move in new[] { DetectorGame.AskFriend(member), DetectorGame.DeclareDead(member) }
           select move,
    ];

    /// <summary>Returns the request that restores a game at a moment.</summary>
    public static SiteRequest Write(Scenario played, Instant at) => new(SiteAction.Restore)
    {
        Number = at.Milliseconds,
        Values =
        [
            .. from timed in played.Commands
               let move = Array.IndexOf(Possible, timed.Command)
               where move >= 0
               from number in new double[] { timed.At.Microseconds, move }
               select number,
        ],
    };

    /// <summary>Returns a game with the moves of a request that <see cref="Write"/> has returned.</summary>
    public static Scenario AddTo(Scenario game, SiteRequest request)
    {
        var moves = (request.Values ?? []).Chunk(2)
            .Select(pair => new TimedCommand(new Instant((long)pair[0]), Possible[(int)pair[1]]));
        return game with { Commands = [.. game.Commands.Concat(moves).OrderBy(timed => timed.At)] };
    }
}
