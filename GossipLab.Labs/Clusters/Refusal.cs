namespace GossipLab.Labs.Clusters;

/// <summary>The reasons for which a request is refused. Code decides by the kind, never by the text.</summary>
public enum RefusalKind
{
    /// <summary>The request has an error, or names something that does not exist.</summary>
    Invalid,

    /// <summary>The request does not fit the present state; it may succeed at another time.</summary>
    NotNow,

    /// <summary>The sender may not do that.</summary>
    NotAllowed,

    /// <summary>The sender has sent too many requests.</summary>
    TooFast,

    /// <summary>A limit of the server or of the run is reached.</summary>
    Full,

    /// <summary>The lab, cluster or class is closed, or the sender no longer belongs to it.</summary>
    Closed,

    /// <summary>A real node or the disk did not carry out the request.</summary>
    Failed,
}

/// <summary>The answer to a request that has changed nothing.</summary>
/// <param name="Kind">The reason, for code.</param>
/// <param name="Text">The reason and what to do, for people.</param>
public sealed record Refusal(RefusalKind Kind, string Text);
