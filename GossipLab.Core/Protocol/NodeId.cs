using System.Runtime.CompilerServices;

namespace GossipLab.Core.Protocol;

/// <summary>
/// Number of a node. In a simulation it is the index of the node, written <c>n7</c>. In a real process it is an index
/// in the address book of the host. In both cases, tables can be arrays.
/// </summary>
/// <param name="Index">0 or higher; -1 is <see cref="None"/>.</param>
public readonly record struct NodeId(int Index) : IComparable<NodeId>
{
    /// <summary>The value that stands for no node.</summary>
    public static readonly NodeId None = new(-1);

    /// <summary>Whether this is a node and not <see cref="None"/>.</summary>
    public bool IsValid => Index >= 0;

    /// <inheritdoc/>
    public int CompareTo(NodeId other) => Index.CompareTo(other.Index);

    /// <summary>Returns the name, for example <c>n7</c>, or <c>-</c> for <see cref="None"/>.</summary>
    public override string ToString() => IsValid ? FormattableString.Invariant($"n{Index}") : "-";

    /// <summary>Returns whether a short list contains this node.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal bool IsIn(ReadOnlySpan<NodeId> few)
    {
        foreach (var other in few)
        {
            if (other.Index == Index)
            {
                return true;
            }
        }

        return false;
    }
}
