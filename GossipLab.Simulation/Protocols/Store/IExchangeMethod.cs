using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>A way in which two nodes find and send the entries that one of them lacks. It keeps no state.</summary>
internal interface IExchangeMethod
{
    /// <summary>Sends the first message of an exchange.</summary>
    void Begin(in Turn<DriverEffects> turn, ExchangeId exchange);

    /// <summary>Handles a message of an exchange.</summary>
    void Receive(in Turn<DriverEffects> turn, NodeId from, ItemMessage message);
}
