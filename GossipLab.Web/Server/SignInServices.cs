using System.Security.Claims;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Files;
using GossipLab.Views.Links;
using GossipLab.Web.Resources;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace GossipLab.Web.Server;

/// <summary>
/// The sign-in of teachers. After a successful sign-in with a password or with an OpenID Connect account, the browser
/// gets a cookie.
/// </summary>
internal static class SignInServices
{
    private const string Scheme = CookieAuthenticationDefaults.AuthenticationScheme;
    private const string PasswordClaim = "gossiplab:password";
    private const string RefusedAddress = $"{PageRoutes.SignIn}?refused=true";

    /// <summary>Adds the services that the settings require.</summary>
    public static void AddSignIn(this IServiceCollection services, TeacherOptions options)
    {
        services.AddSingleton(_ => new TeacherPassword(SecretFileAttribute.Read(options.PasswordFile)));
        if (!options.IsSet)
        {
            return;
        }

        var authentication = services.AddAuthentication(Scheme).AddCookie(cookie =>
        {
            cookie.Cookie.Name = BrowserKeys.SignIn;
            cookie.ExpireTimeSpan = SignIns.CookieLifetime;
            cookie.SlidingExpiration = false;
            cookie.LoginPath = PageRoutes.SignIn;
            cookie.Events.OnValidatePrincipal = ValidateAsync;
        });
        if (options.HasOpenId)
        {
            authentication.AddOpenIdConnect(provider => Set(provider, options));
        }
    }

    /// <summary>Adds the route that redirects to the OpenID Connect provider.</summary>
    public static void MapSignIn(this IEndpointRouteBuilder routes, TeacherOptions options)
    {
        if (options.HasOpenId)
        {
            routes.MapGet(PageRoutes.SignInWithAccount, () => Results.Challenge(
                new AuthenticationProperties { RedirectUri = PageRoutes.Home },
                [OpenIdConnectDefaults.AuthenticationScheme]));
        }
    }

    /// <summary>Signs a visitor in who entered the teacher password.</summary>
    public static Task SignInAsync(HttpContext context)
    {
        var password = context.RequestServices.GetRequiredService<TeacherPassword>();
        return context.SignInAsync(Scheme, new ClaimsPrincipal(new ClaimsIdentity(
            [
                new Claim(Visitor.TeacherClaim, "password"), new Claim(PasswordClaim, password.Version),
                context.RequestServices.GetRequiredService<SignIns>().Begin(),
            ],
            Scheme)));
    }

    /// <summary>Signs a visitor out, also on other open pages of the same browser.</summary>
    public static Task SignOutAsync(HttpContext context)
    {
        context.RequestServices.GetRequiredService<SignIns>().End(context.User);
        return context.SignOutAsync(Scheme);
    }

    // A cookie ends with its sign-in, and when the server was started with another password.
    private static Task ValidateAsync(CookieValidatePrincipalContext context)
    {
        var services = context.HttpContext.RequestServices;
        var version = context.Principal?.FindFirstValue(PasswordClaim);
        if (services.GetRequiredService<SignIns>().HasEnded(context.Principal)
            || (version is not null && version != services.GetRequiredService<TeacherPassword>().Version))
        {
            context.RejectPrincipal();
        }

        return Task.CompletedTask;
    }

    private static void Set(OpenIdConnectOptions provider, TeacherOptions options)
    {
        provider.Authority = options.OpenIdAuthority;
        provider.RequireHttpsMetadata = !new Uri(options.OpenIdAuthority).IsLoopback;
        provider.ClientId = options.OpenIdClientId;
        provider.ClientSecret = SecretFileAttribute.Read(options.OpenIdSecretFile);
        provider.ResponseType = OpenIdConnectResponseType.Code;
        provider.MapInboundClaims = false;
        provider.Scope.Add("email");

        // The default response mode is a form post from another site. Its cookies need SameSite=None, which requires
        // HTTPS.
        provider.ResponseMode = OpenIdConnectResponseMode.Query;
        foreach (var cookie in (CookieBuilder[])[provider.CorrelationCookie, provider.NonceCookie])
        {
            cookie.SameSite = SameSiteMode.Lax;
            cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        }

        provider.Events.OnTokenValidated = context => Admit(context, options);
        provider.Events.OnRemoteFailure = context =>
        {
            context.Response.Redirect(RefusedAddress);
            context.HandleResponse();
            return Task.CompletedTask;
        };
    }

    private static Task Admit(TokenValidatedContext context, TeacherOptions options)
    {
        var account = context.Principal;
        var subject = account?.FindFirstValue("sub");
        var isVerified = !string.Equals(
            account?.FindFirstValue("email_verified"), "false", StringComparison.OrdinalIgnoreCase);
        if (subject is null || !options.IsTeacher(subject, isVerified ? account?.FindFirstValue("email") : null))
        {
            context.Fail("not a teacher");
            return Task.CompletedTask;
        }

        context.Principal = new ClaimsPrincipal(new ClaimsIdentity(
            [
                new Claim(Visitor.TeacherClaim, "account"), new Claim(Visitor.IdClaim, $"account:{subject}"),
                context.HttpContext.RequestServices.GetRequiredService<SignIns>().Begin(),
            ],
            Scheme));
        return Task.CompletedTask;
    }
}
