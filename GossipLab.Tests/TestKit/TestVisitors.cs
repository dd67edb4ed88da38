using System.Net;
using System.Security.Claims;
using GossipLab.Labs.Visitors;
using GossipLab.Node.Security;

namespace GossipLab.Tests.TestKit;

/// <summary>Visitors as created by requests.</summary>
internal static class TestVisitors
{
    /// <summary>A visitor with all permissions, as on a server without sign-in.</summary>
    public static Visitor Teacher(string id = "teacher") => Visitor.Of(new ClaimsPrincipal(new ClaimsIdentity(
        [new Claim(Visitor.IdClaim, id), new Claim(Visitor.TeacherClaim, "test")])));

    /// <summary>A teacher who signed in.</summary>
    public static Visitor SignedIn(string id) => Visitor.Of(new ClaimsPrincipal(new ClaimsIdentity(
        [new Claim(Visitor.IdClaim, id), new Claim(Visitor.TeacherClaim, "test")], "test")));

    /// <summary>A visitor without a cookie, who connects from an IP address.</summary>
    public static Visitor From(string address, params Claim[] more) => Visitor.Of(new ClaimsPrincipal(
        new ClaimsIdentity(
        [
            new Claim(Visitor.IdClaim, VisitorId.New().Text),
            new Claim(Visitor.AddressClaim, ClientAddress.Of(IPAddress.Parse(address))), .. more,
        ])));

    /// <summary>A visitor who has not signed in, on a server with sign-in.</summary>
    public static Visitor Student(string id = "student") => Visitor.Of(new ClaimsPrincipal(new ClaimsIdentity(
        [new Claim(Visitor.IdClaim, id)])));
}
