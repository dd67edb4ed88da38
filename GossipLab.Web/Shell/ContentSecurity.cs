using System.Security.Cryptography;
using GossipLab.Views.Links;

namespace GossipLab.Web.Shell;

/// <summary>
/// Sets the content security policy. A page may load resources only from this server. The import map and the script for
/// clicks are inline and have a nonce; inline styles come from MudBlazor. Only the embed page may be framed by other
/// sites, for use in slides: it plays a run of its own and has no other functions.
/// </summary>
internal sealed class ContentSecurity
{
    /// <summary>The nonce that allows the inline scripts of this response.</summary>
    public string Nonce { get; } = Convert.ToBase64String(RandomNumberGenerator.GetBytes(16));

    private string Policy => string.Join("; ",
        "default-src 'self'",
        $"script-src 'self' 'nonce-{Nonce}'",
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data:",
        "font-src 'self'",
        "connect-src 'self'",
        "worker-src 'self'",
        "object-src 'none'",
        "base-uri 'self'",
        "form-action 'self'");

    /// <summary>
    /// Adds the headers when the response starts, because the error page begins with a cleared response.
    /// </summary>
    public static Task Guard(HttpContext context, RequestDelegate next)
    {
        // The path before the request is re-executed for an error page.
        var isEmbed = context.Request.Path == PageRoutes.Embed;
        context.Response.OnStarting(() =>
        {
            var headers = context.Response.Headers;
            headers.ContentSecurityPolicy =
                context.RequestServices.GetRequiredService<ContentSecurity>().PolicyFor(isEmbed);
            if (isEmbed)
            {
                // Antiforgery sets this header for every page. It cannot allow all sites.
                headers.Remove("X-Frame-Options");
            }

            headers.XContentTypeOptions = "nosniff";
            headers["Referrer-Policy"] = "same-origin";
            return Task.CompletedTask;
        });
        return next(context);
    }

    // "frame-ancestors *" would leave out slides that are opened from a file, so the embed page has no such rule.
    private string PolicyFor(bool isEmbed) => isEmbed ? Policy : $"{Policy}; frame-ancestors 'none'";
}
