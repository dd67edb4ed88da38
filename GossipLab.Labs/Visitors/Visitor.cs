using System.Security.Claims;
using System.Security.Cryptography;

namespace GossipLab.Labs.Visitors;

/// <summary>
/// The visitor of the current request or circuit. Pages, components and endpoints get it by dependency injection. A hub
/// has a scope for each call, and reads the visitor from its user instead: <c>Visitor.Of(Context.User)</c>.
/// </summary>
public sealed class Visitor
{
    /// <summary>The claim that contains <see cref="Id"/>.</summary>
    public const string IdClaim = "gossiplab:visitor";

    /// <summary>The claim that marks a teacher.</summary>
    public const string TeacherClaim = "gossiplab:teacher";

    /// <summary>The claim that contains <see cref="VisitorId.Address"/>.</summary>
    public const string AddressClaim = "gossiplab:address";

    private VisitorId _id = VisitorId.New();

    /// <summary>Identifies the visitor; the same for all pages and hubs of one browser.</summary>
    public VisitorId Id => IsTeacher ? _id with { Address = null } : _id;

    /// <summary>The address of the visitor's connection, also for a teacher; null if unknown.</summary>
    public string? Address => _id.Address;

    /// <summary>
    /// Whether the visitor has all permissions: use real nodes, and exceed the limits per visitor. True for everyone on
    /// a server without sign-in that is not public.
    /// </summary>
    public bool IsTeacher { get; private set; }

    /// <summary>
    /// Whether the visitor signed in. Signed-in visitors may also control clusters that others started.
    /// </summary>
    public bool IsSignedIn { get; private set; }

    /// <summary>
    /// Whether the browser of this circuit is connected. A circuit continues for a while after its browser was closed.
    /// </summary>
    public bool IsConnected { get; internal set; } = true;

    /// <summary>Raised when a hidden page becomes visible again.</summary>
    public event EventHandler? Shown;

    /// <summary>Whether the page of this circuit is in a hidden tab or window. A hidden page renders nothing.</summary>
    public bool IsHidden
    {
        get;
        internal set
        {
            var isShownAgain = field && !value;
            field = value;
            if (isShownAgain)
            {
                Shown?.Invoke(this, EventArgs.Empty);
            }
        }
    }

    /// <summary>Returns the visitor of a connection.</summary>
    /// <param name="user">The user of the connection.</param>
    public static Visitor Of(ClaimsPrincipal? user)
    {
        var visitor = new Visitor();
        visitor.SetUser(user);
        return visitor;
    }

    /// <summary>Copies the identity and permissions from the user of a request or a connection.</summary>
    /// <param name="user">The user; null for an anonymous visitor.</param>
    internal void SetUser(ClaimsPrincipal? user)
    {
        if (user?.FindFirst(IdClaim) is { } claim)
        {
            _id = new VisitorId(claim.Value) { Address = user.FindFirst(AddressClaim)?.Value };
        }

        IsSignedIn = user?.Identities.Any(identity => identity.IsAuthenticated) ?? false;
        IsTeacher = user?.HasClaim(claim => claim.Type == TeacherClaim) ?? false;
    }

    /// <summary>Removes the permissions that the visitor had by signing in.</summary>
    internal void SignOut()
    {
        IsSignedIn = false;
        IsTeacher = false;
    }
}

/// <summary>Identifies a visitor: a random number that the browser stores, or the account that signed in.</summary>
/// <param name="Text">The identifier; never shown to other visitors.</param>
public readonly record struct VisitorId(string Text)
{
    private const int Bytes = 16;

    /// <summary>
    /// The address of the visitor's connection, for the limits that still hold when a visitor drops the cookie. Null if
    /// no such limit applies, as for teachers. It is not part of the identity: a visitor can change networks.
    /// </summary>
    public string? Address { get; init; }

    /// <summary>Returns whether this visitor and another one count toward the limits of the same address.</summary>
    public bool SharesAddressWith(VisitorId? other) => Address is not null && Address == other?.Address;

    /// <inheritdoc/>
    public bool Equals(VisitorId other) => Text == other.Text;

    /// <inheritdoc/>
    public override int GetHashCode() => Text?.GetHashCode(StringComparison.Ordinal) ?? 0;

    /// <summary>Returns a new identifier for a browser.</summary>
    public static VisitorId New() => new(Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes)));
}
