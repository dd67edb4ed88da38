using System.Security.Claims;
using System.Security.Cryptography;
using GossipLab.Labs.Visitors;
using GossipLab.Node.Security;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.DataProtection;

namespace GossipLab.Web.Visitors;

/// <summary>
/// Identifies a browser by a signed cookie and adds its <see cref="VisitorId"/> to the user of the request, from which
/// circuits and hubs read it. Only pages set the cookie.
/// </summary>
/// <param name="protection">Provides the key that signs the cookie.</param>
/// <param name="everybodyIsTeacher">Whether all visitors have the permissions of a teacher.</param>
internal sealed class VisitorCookie(IDataProtectionProvider protection, bool everybodyIsTeacher)
{
    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(365);

    private readonly IDataProtector _protector = protection.CreateProtector(nameof(VisitorCookie));

    /// <summary>Identifies the visitor of a request.</summary>
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var claims = new ClaimsIdentity();
        claims.AddClaim(new Claim(Visitor.AddressClaim, ClientAddress.Of(context.Connection.RemoteIpAddress)));
        if (!context.User.HasClaim(claim => claim.Type == Visitor.IdClaim))
        {
            claims.AddClaim(new Claim(Visitor.IdClaim, (Read(context.Request) ?? Issue(context)).Text));
        }

        if (everybodyIsTeacher)
        {
            claims.AddClaim(new Claim(Visitor.TeacherClaim, "all"));
        }

        context.User.AddIdentity(claims);
        context.RequestServices.GetRequiredService<Visitor>().SetUser(context.User);
        return next(context);
    }

    private VisitorId? Read(HttpRequest request)
    {
        if (request.Cookies[BrowserKeys.Visitor] is not { Length: > 0 } text)
        {
            return null;
        }

        try
        {
            return new VisitorId(_protector.Unprotect(text));
        }
        catch (CryptographicException)
        {
            return null; // The cookie was changed, or signed with a key that this server no longer has.
        }
    }

    private VisitorId Issue(HttpContext context)
    {
        var id = VisitorId.New();
        if (context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null)
        {
            context.Response.Cookies.Append(BrowserKeys.Visitor, _protector.Protect(id.Text), new CookieOptions
            {
                HttpOnly = true,
                IsEssential = true,
                MaxAge = KeptFor,
                SameSite = SameSiteMode.Lax, // With Strict, a link from another site would lead to a new identity.
                Secure = context.Request.IsHttps,
            });
        }

        return id;
    }
}
