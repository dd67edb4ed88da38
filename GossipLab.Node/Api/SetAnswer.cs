using GossipLab.Core.Hosting;

namespace GossipLab.Node.Api;

/// <summary>
/// The responses to a set that was not acknowledged, for all routes. Status 504 means that the outcome is unknown. With
/// every other status the value was not set.
/// </summary>
internal static class SetAnswer
{
    /// <summary>Returns the HTTP status and the explanation of a result.</summary>
    public static (int Status, string Detail) Of(SetResult result) => result switch
    {
        SetResult.Changed => (StatusCodes.Status412PreconditionFailed, "the generation has changed"),
        SetResult.OutOfBounds => (StatusCodes.Status409Conflict, "the generation is at its bound"),
        SetResult.NotKept => (StatusCodes.Status507InsufficientStorage,
            "the value could not be written to disk and was not set; /readyz shows the reason"),
        SetResult.NotCaughtUp => (StatusCodes.Status503ServiceUnavailable, ValueApi.Unknown),
        SetResult.NoMajority => (StatusCodes.Status503ServiceUnavailable,
            "the value was not set: no majority of the voters answered"),
        SetResult.Busy => (StatusCodes.Status503ServiceUnavailable,
            "the value was not set: too many sets wait for a majority of the voters"),
        SetResult.OtherVoters => (StatusCodes.Status503ServiceUnavailable,
            "the value was not set: a member has other --voters than this node; /readyz names it"),
        SetResult.Unknown => (StatusCodes.Status504GatewayTimeout,
            "the outcome is unknown: this node has set the value, but no majority of the voters confirmed it in time"),
        _ => throw new ArgumentOutOfRangeException(nameof(result)),
    };
}
