namespace GossipLab.Analysis.Configuration;

/// <summary>A time after which a program gives up a connection to another member. The runs have none.</summary>
/// <param name="Line">The number of its line.</param>
/// <param name="Key">Its name in the text.</param>
/// <param name="Duration">Its value; null if a variable or a template fills it in.</param>
internal sealed record TransportTimeout(int Line, string Key, TimeSpan? Duration)
{
    /// <summary>Says why messages may not arrive in a network; null if the timeout is long enough.</summary>
    /// <param name="roundTrip">The longest round trip between two members.</param>
    public string? FindDoubt(TimeSpan roundTrip) => Duration switch
    {
        null => $"Line {Line}: the value of {Key} is not in the text. Give the text with that value.",
        { } duration when duration <= roundTrip => $"Line {Line}: {Key} is not longer than a round trip in the assumed "
            + $"network, which takes up to {GoDuration.Write(roundTrip)}. Raise it well above that, or remove it.",
        _ => null,
    };
}
