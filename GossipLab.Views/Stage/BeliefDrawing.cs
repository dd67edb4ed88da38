using GossipLab.Labs.Clusters;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Stage;

/// <summary>The squares of one belief in a small picture with a row for each observer.</summary>
/// <param name="Name">The class of their color.</param>
/// <param name="Text">The belief in words.</param>
/// <param name="Path">The squares as an SVG path, in which a cell has the size 1.</param>
/// <param name="Sample">The square of the first cell, for a legend.</param>
public sealed record BeliefDrawing(string Name, string Text, string Path, string Sample)
{
    /// <summary>Maximum number of nodes whose cells can be told apart.</summary>
    public const int MaxNodes = 48;

    private static readonly (ObservedBelief Belief, string Name)[] Kinds =
    [
        (ObservedBelief.Alive, "alive"), (ObservedBelief.Suspect, "suspect"), (ObservedBelief.Dead, "dead"),
        (ObservedBelief.Left, "left"), (ObservedBelief.Absent, "absent"),
    ];

    /// <summary>Returns the drawings of the beliefs that some node has.</summary>
    public static IEnumerable<BeliefDrawing> Of(BeliefSnapshot beliefs) =>
        from kind in Kinds
        let path = string.Concat(Squares(beliefs, kind.Belief))
        where path.Length > 0
        select new BeliefDrawing(kind.Name, BeliefText.Of(kind.Belief), path, Square(0, 0, kind.Belief));

    private static IEnumerable<string> Squares(BeliefSnapshot beliefs, ObservedBelief belief) =>
        from row in Enumerable.Range(0, beliefs.Nodes)
        from column in Enumerable.Range(0, beliefs.Nodes)
        where row != column && beliefs.Belief(row, column) == belief
        select Square(row, column, belief);

    // The size of a square also tells its belief.
    private static string Square(int row, int column, ObservedBelief belief)
    {
        var size = belief switch { ObservedBelief.Dead => 0.92, ObservedBelief.Suspect => 0.72, _ => 0.46 };
        var margin = (1 - size) / 2;
        return FormattableString.Invariant($"M{column + margin:0.##} {row + margin:0.##}h{size}v{size}h-{size}z");
    }
}
