namespace GossipLab.Simulation.Programs;

/// <summary>
/// A program that somebody wrote against Maelstrom's protocol, as a function: the turns so far and one more input give
/// the next turn. So a node is only its last turn, and a run can be copied and rewound although a program cannot.
/// </summary>
public interface INodeProgram
{
    /// <summary>Returns the next turn of one process of the program. An error of the program is a part of it.</summary>
    /// <param name="previous">The turn before, which had no error; null to start a process.</param>
    /// <param name="input">What the process is given.</param>
    ProgramTurn Next(ProgramTurn? previous, TurnInput input);
}
