using System.Globalization;
using System.Text;
using GossipLab.Core.Hosting;
using GossipLab.Node.Security;
using Microsoft.AspNetCore.Http.Features;

namespace GossipLab.Node.Api;

/// <summary>
/// Serves the three routes of the article's program with byte-for-byte identical responses: any HTTP method, Go's
/// number format and Go's error messages. It runs before routing, because routing would also accept other letter cases
/// and additional slashes.
/// </summary>
/// <param name="host">The node that is served.</param>
/// <param name="gate">Authorizes requests that set the value or notify the node.</param>
/// <param name="isAlone">Whether there are no other routes, so that all other paths return 404.</param>
public sealed class ArticleApi(NodeHost host, RequestGate gate, bool isAlone)
{
    private const string NotFound = "404 page not found\n";
    private const string Text = "text/plain; charset=utf-8";

    /// <summary>Handles a request for one of the article's routes, or passes it on.</summary>
    /// <param name="context">The HTTP request.</param>
    /// <param name="next">The next middleware.</param>
    public Task HandleAsync(HttpContext context, RequestDelegate next)
    {
        var path = ArticlePath.Of(context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget);
        var steps = path.Split('/');
        var isOurs = steps.Any(step => step is "get" or "set" or "notify");
        if ((isOurs || isAlone) && ArticlePath.Clean(path) is var clean && clean != path)
        {
            return Redirect(context, clean);
        }

        return steps switch
        {
            ["", "get"] => host.Value is { } held ? WriteAsync(context, StatusCodes.Status200OK, Number(held.Value))
                : WriteAsync(context, StatusCodes.Status503ServiceUnavailable, ValueApi.Unknown),
            ["", "set", { Length: > 0 } value] => SetAsync(context, value),
            ["", "notify", { Length: > 0 } value, { Length: > 0 } generation] =>
                NotifyAsync(context, value, generation),
            ["", "get" or "set" or "notify", ..] => MissAsync(context),
            _ => isAlone ? MissAsync(context) : next(context),
        };
    }

    private async Task SetAsync(HttpContext context, string text)
    {
        if (GoText.Atoi(text, out var value) is { } error)
        {
            await WriteAsync(context, StatusCodes.Status400BadRequest, error);
            return;
        }

        if (!await gate.AuthorizeClientWriteAsync(context))
        {
            return;
        }

        var outcome = await host.SetAsync(value, cancel: context.RequestAborted);
        var (status, body) = outcome.Result == SetResult.Set
            ? (StatusCodes.Status200OK, Number(value)) : SetAnswer.Of(outcome.Result);
        await WriteAsync(context, status, body);
    }

    private async Task NotifyAsync(HttpContext context, string valueText, string generationText)
    {
        if (GoText.Atoi(valueText, out var value) is { } error)
        {
            await WriteAsync(context, StatusCodes.Status400BadRequest, error);
        }
        else if (GoText.Atoi(generationText, out var generation) is { } other)
        {
            await WriteAsync(context, StatusCodes.Status400BadRequest, other);
        }
        else if (await gate.AuthorizeWriteAsync(context))
        {
            await host.OfferAsync(
                value, generation, context.Request.Query["notifier"].ToString(), context.RequestAborted);
        }
    }

    private static string Number(long value) => value.ToString(CultureInfo.InvariantCulture);

    private static Task Redirect(HttpContext context, string path)
    {
        context.Response.StatusCode = StatusCodes.Status301MovedPermanently;
        context.Response.Headers.Location = Uri.EscapeDataString(path).Replace("%2F", "/", StringComparison.Ordinal)
            + context.Request.QueryString.Value;
        return Task.CompletedTask;
    }

    private static Task MissAsync(HttpContext context)
    {
        context.Response.Headers.XContentTypeOptions = "nosniff";
        return WriteAsync(context, StatusCodes.Status404NotFound, NotFound);
    }

    private static Task WriteAsync(HttpContext context, int status, string body)
    {
        var bytes = Encoding.UTF8.GetBytes(body);
        context.Response.StatusCode = status;
        context.Response.ContentType = Text;
        context.Response.ContentLength = bytes.Length;
        if (HttpMethods.IsHead(context.Request.Method))
        {
            return Task.CompletedTask;
        }

        return context.Response.Body.WriteAsync(bytes, 0, bytes.Length, context.RequestAborted);
    }
}
