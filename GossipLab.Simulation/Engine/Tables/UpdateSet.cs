namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// A set of recent facts as bits of two words: the content of a packet, quick to compare with what a node has received.
/// </summary>
internal struct UpdateSet
{
    /// <summary>The number of bits in a word is 2 to the power of this.</summary>
    public const int WordBits = 6;

    // Far below the word of any fact, but not so low that a difference overflows.
    private const int Unknown = int.MinValue / 2;

    /// <summary>Creates an empty set.</summary>
    /// <param name="latest">The number of the latest fact.</param>
    public UpdateSet(int latest) => Word = latest >> WordBits;

    /// <summary>Index of the later of the two words.</summary>
    public int Word { get; private set; }

    /// <summary>Whether all facts that were added fit into the two words.</summary>
    public readonly bool IsComplete => Word != Unknown;

    /// <summary>Bits of the facts in the later word.</summary>
    public ulong Late { get; private set; }

    /// <summary>Bits of the facts in the word before it.</summary>
    public ulong Early { get; private set; }

    /// <summary>
    /// Adds a fact. If it has no number or is too old, the whole set counts as not received by any node.
    /// </summary>
    /// <param name="fact">The number of the fact.</param>
    public void Add(int fact)
    {
        switch (Word - (fact >> WordBits))
        {
            case 0 when fact >= 0: Late |= 1ul << fact; break;
            case 1 when fact >= 0: Early |= 1ul << fact; break;
            default: Word = Unknown; break;
        }
    }
}
