using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Node.Security;
using GossipLab.Node.Json;

namespace GossipLab.Node.Api;

/// <summary>Routes that read and set the value, optionally only if its generation is unchanged.</summary>
/// <param name="host">The node that is served.</param>
/// <param name="gate">Authorizes writes and limits the size of request bodies.</param>
public sealed class ValueApi(NodeHost host, RequestGate gate)
{
    /// <summary>Response to clients while the node does not know the current value.</summary>
    internal const string Unknown =
        "this node does not know the current value yet; /readyz shows the reason. Use another member";

    private const string Path = "/v1/value";

    /// <summary>Adds the routes for the value.</summary>
    /// <param name="routes">Builder that receives the routes.</param>
    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet(Path, (Delegate)ReadAsync).WithName("GetValue").WithSummary("Returns the value of this node")
            .WithDescription("The ETag header contains the generation, for use in If-Match.")
            .Produces<NamedValue>()
            .Produces<ProblemResponse>(StatusCodes.Status503ServiceUnavailable, Problems.MediaType);
        routes.MapPut(Path, (Delegate)SetAsync).WithName("PutValue").WithSummary("Sets the value")
            .WithDescription("With If-Match: \"3\", the value is set only if the generation is 3. "
                + "The response is sent when the value is stored. With status 504 the outcome is unknown.")
            .Accepts<SetRequest>("application/json").Produces<NamedValue>()
            .Produces<ProblemResponse>(StatusCodes.Status400BadRequest, Problems.MediaType)
            .Produces<ProblemResponse>(StatusCodes.Status401Unauthorized, Problems.MediaType)
            .Produces<ProblemResponse>(StatusCodes.Status409Conflict, Problems.MediaType)
            .Produces<ProblemResponse>(StatusCodes.Status412PreconditionFailed, Problems.MediaType)
            .Produces<ProblemResponse>(StatusCodes.Status503ServiceUnavailable, Problems.MediaType)
            .Produces<ProblemResponse>(StatusCodes.Status504GatewayTimeout, Problems.MediaType)
            .Produces<ProblemResponse>(StatusCodes.Status507InsufficientStorage, Problems.MediaType);
    }

    private Task ReadAsync(HttpContext context) => host.Value is { } value ? ShowAsync(context, value)
        : Problems.WriteAsync(context, StatusCodes.Status503ServiceUnavailable, Unknown);

    private async Task SetAsync(HttpContext context)
    {
        if (!TryReadMatch(context.Request.Headers.IfMatch, out var expected))
        {
            await Problems.WriteAsync(context, StatusCodes.Status400BadRequest,
                "If-Match: must be one generation in quotes, for example \"3\", or *");
            return;
        }

        if (!await gate.AuthorizeClientWriteAsync(context) || await gate.ReadBodyAsync(context) is not { } body)
        {
            return;
        }

        if (TryReadValue(body) is not { } value)
        {
            await Problems.WriteAsync(context, StatusCodes.Status400BadRequest,
                "value: the body must have the form {\"value\": 7} with a whole number from -9223372036854775808 to "
                + "9223372036854775807");
            return;
        }

        var outcome = await host.SetAsync(value, expected, context.RequestAborted);
        await (outcome.Result switch
        {
            SetResult.Set => ShowAsync(context, outcome.Value),
            SetResult.Changed => Problems.WriteAsync(context, StatusCodes.Status412PreconditionFailed,
                Invariant($"the generation is {outcome.Value.Generation}, not {expected}")),
            SetResult.OutOfBounds => Problems.WriteAsync(context, StatusCodes.Status409Conflict,
                Invariant($"the generation {outcome.Value.Generation} is the maximum")),
            var other => Problems.WriteAsync(context, SetAnswer.Of(other).Status, SetAnswer.Of(other).Detail),
        });
    }

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static Task ShowAsync(HttpContext context, NamedValue value)
    {
        context.Response.Headers.ETag = Invariant($"\"{value.Generation}\"");
        return context.Response.WriteAsJsonAsync(
            value, NodeJson.Default.NamedValue, cancellationToken: context.RequestAborted);
    }

    private static bool TryReadMatch(string? header, out long? expected)
    {
        expected = null;
        if (header is null or "" or "*")
        {
            return true;
        }

        var isNumber = header is ['"', .. var number, '"'] & long.TryParse(
            header.Trim('"'), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var generation);
        expected = isNumber ? generation : null;
        return isNumber;
    }

    internal static long? TryReadValue(ReadOnlyMemory<byte> body)
    {
        long? found = null;
        _ = ParserGuard.FindError(() =>
        {
            using var json = JsonDocument.Parse(body);
            found = json.RootElement.ValueKind == JsonValueKind.Object
                && json.RootElement.TryGetProperty("value", out var value)
                && value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) ? number : null;
        });
        return found;
    }
}
