using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Faults;

namespace GossipLab.Web.Features.Faults;

/// <summary>An action on a message in flight.</summary>
/// <param name="Text">The label.</param>
/// <param name="Key">The keyboard shortcut.</param>
/// <param name="TestId">The test id.</param>
/// <param name="Command">Creates the command from the id of the message.</param>
internal sealed record MessageAction(string Text, string Key, string TestId, Func<long, ClusterCommand> Command)
{
    /// <summary>All actions, in the order of the buttons.</summary>
    public static IReadOnlyList<MessageAction> All { get; } =
    [
        new(FlightText.Drop, "d", FaultTestIds.Drop, flight => new DropMessage(flight)),
        new(FlightText.Hold, "h", FaultTestIds.Hold, flight => new HoldMessage(flight)),
        new(FlightText.Deliver, "n", FaultTestIds.Deliver, flight => new DeliverMessage(flight)),
        new(FlightText.Duplicate, "Shift+d", FaultTestIds.Duplicate, flight => new DuplicateMessage(flight)),
    ];
}
