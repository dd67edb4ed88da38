namespace GossipLab.Simulation.Protocols.Store;

/// <summary>A replicated store of many keys, kept equal by anti-entropy; see docs/reference/PROTOCOL.md.</summary>
internal static class StoreProtocol
{
    public static PayloadDefinition Definition { get; } = new("store", "many keys", context => new StoreNode(context))
    {
        ItemCount = StoreSettings.KeysOf,
        Interval = StoreSettings.IntervalOf,
        Initial = scenario => new InitialContent(scenario),
        Settings = StoreSettings.All,
        Messages = StoreMessages.All,
        Timers = [StoreMessages.Round],
        Rules = StoreRules.All,
        Note = StoreNotes.Of,
        Sketch = StoreSketch.Of,
        Scenarios = StoreScenarios.Create,
    };
}
