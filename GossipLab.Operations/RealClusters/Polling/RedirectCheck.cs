namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Whether a member answers at the address to which the cluster sends its clients.</summary>
/// <param name="Address">The host and port in redirects.</param>
internal abstract record RedirectCheck(string Address)
{
    /// <summary>The first attempt to reach the member there has not ended.</summary>
    public sealed record Pending(string Address) : RedirectCheck(Address);

    /// <summary>The member answers there.</summary>
    public sealed record Reached(string Address) : RedirectCheck(Address);

    /// <summary>The member does not answer there.</summary>
    /// <param name="Address">The host and port in redirects.</param>
    /// <param name="Reason">What happened instead, as a part of a sentence.</param>
    public sealed record Missed(string Address, string Reason) : RedirectCheck(Address)
    {
        /// <summary>Whether another member answers there, so that the address is one of this network.</summary>
        public bool LeadsToOther { get; init; }
    }
}
