namespace GossipLab.Benchmarks.Walk;

/// <summary>What a page shows at one moment, as page-reader.mjs reads it.</summary>
/// <param name="Path">The path of the address.</param>
/// <param name="IsReady">Whether the page is interactive and shows no placeholder.</param>
/// <param name="HasCrashed">Whether the page shows the notice of an unhandled error.</param>
/// <param name="Clock">The clock of the run; null on a page without a run.</param>
/// <param name="TraceHash">The trace hash of the run; null outside of a lab.</param>
/// <param name="WrongField">Describes a field that differs from the run; null if there is none.</param>
/// <param name="HasDraft">Whether settings were changed and not applied yet.</param>
/// <param name="Settings">The values of the fields for settings, by test id.</param>
/// <param name="Refusals">The warnings that have appeared since the last reading.</param>
/// <param name="LostClick">The button of an early click that has not reached the interactive page; or null.</param>
/// <param name="DoubledClick">The control at which the second click of a double click has counted; or null.</param>
/// <param name="Controls">The controls that a visitor can use.</param>
public sealed record PageReading(
    string Path, bool IsReady, bool HasCrashed, PageClock? Clock, string? TraceHash, string? WrongField, bool HasDraft,
    IReadOnlyDictionary<string, string> Settings, IReadOnlyList<string> Refusals, string? LostClick,
    string? DoubledClick, IReadOnlyList<PageControl> Controls);

/// <summary>The clock of a page.</summary>
/// <param name="Ms">The virtual time, in milliseconds.</param>
/// <param name="Says">What the play button says: "playing" or "paused"; "busy" during a step or a jump.</param>
public sealed record PageClock(double Ms, string Says);

/// <summary>A control of a page.</summary>
/// <param name="Name">Its test id or label, with a number if several controls have the same.</param>
/// <param name="Kind">
/// "Button", "Link", "Field", "Select", "Node" (an entry of the stage's list) or "Area" (a drawing).
/// </param>
public sealed record PageControl(string Name, string Kind);
