namespace GossipLab.Simulation.Items;

/// <summary>What all first nodes of a run hold at time zero. It must be immutable: they share it.</summary>
public interface IInitialItems
{
    /// <summary>Returns the version of an item, always the same object; null if the nodes start without it.</summary>
    /// <param name="item">The number of the item.</param>
    ItemVersion? Find(int item);
}
