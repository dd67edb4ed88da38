namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// Code that somebody wrote against Maelstrom's protocol, as a function: the turns so far and one more input give
/// the next turn. So a node is only its last turn, and a run can be copied and rewound although a process cannot.
/// </summary>
public interface IUserCode
{
    /// <summary>Returns the next turn of one process of the code. An error of the code is a part of it.</summary>
    /// <param name="previous">The turn before, which had no error; null to start a process.</param>
    /// <param name="input">What the process is given.</param>
    UserNodeTurn Next(UserNodeTurn? previous, TurnInput input);
}
