using System.Text.Json;
using GossipLab.Labs.Clusters;
using GossipLab.Node.Security;
using GossipLab.Teaching.Classes;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;
using GossipLab.Web.Shell;

namespace GossipLab.Web.Standalone;

/// <summary>
/// Everything that a student's browser can ask for. The page has no Blazor circuit: it gets one stream from
/// <see cref="StudentHub"/>, and posts each action, so that it can repeat one whose reply was lost.
/// </summary>
internal static class StudentEndpoints
{
    public const string Hub = $"{PageRoutes.Join}/api/hub";

    private const string Files = $"{PageRoutes.Join}/bundles";
    private const int MaxBodyBytes = 4_096;

    /// <summary>Adds live classes and recordings to the dashboard.</summary>
    public static void AddClasses(this IServiceCollection services)
    {
        services.AddSingleton<ClassHost>();
        services.AddSingleton<ClassDirectory>();
        services.AddSingleton<RecordingFile>();
        services.AddSingleton(new StudentEntrance(IsLocalNetwork: false));
        services.AddSingleton<ClassNetwork>();
        services.AddHostedService(provider => provider.GetRequiredService<ClassNetwork>());
    }

    public static void MapStudents(this IEndpointRouteBuilder routes)
    {
        routes.MapGet($"{PageRoutes.Join}/{{code?}}", GetPage);
        routes.MapGet($"{Files}/inter.woff2", (RecordingFile files) => Results.Bytes(files.Font, "font/woff2"));
        routes.MapGet($"{Files}/{{name}}", AssetBundles.Get);
        routes.MapPost($"{PageRoutes.Join}/api/join", JoinAsync);
        routes.MapPost($"{PageRoutes.Join}/api/act", ActAsync);
        routes.MapPost($"{PageRoutes.Join}/api/recording", GetRecordingAsync);
        routes.MapHub<StudentHub>(Hub);
    }

    public static IResult GetPage(AssetBundles bundles, ClassLimits limits) => Results.Content($$"""
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
        <title>Class · {{UiText.Product}}</title>
        <link rel="icon" href="data:,">
        <link rel="stylesheet" href="{{PageRoutes.Join}}{{bundles.AddressOf(AssetBundles.PlainStyles)[1..]}}">
        <style>{{RecordingFile.FontRule($"{Files}/inter.woff2")}}</style>
        <script type="module" src="{{PageRoutes.Join}}{{bundles.AddressOf(AssetBundles.Student)[1..]}}"></script>
        </head>
        <body data-kept-minutes="{{(int)limits.DeleteAfter.TotalMinutes}}">
        <noscript>This page needs JavaScript.</noscript>
        </body>
        </html>
        """, "text/html; charset=utf-8");

    private static async Task<IResult> JoinAsync(HttpContext context, ClassDirectory classes, StudentEntrance entrance)
    {
        if (await ReadAsync(context.Request) is not { } post)
        {
            return Reply(ClassRefusals.BadRequest(MaxBodyBytes));
        }

        var address = ClientAddress.Of(context.Connection.RemoteIpAddress);
#pragma warning disable CA2000 // The directory owns the class.
        var error = classes.TryCode(post.Code, address, entrance.IsLocalNetwork, out var live);
#pragma warning restore CA2000
        return Reply(live is null ? error : await live.JoinAsync(post.Token, post.Nickname, address));
    }

    // A wrong code and a wrong token get the same reply, so codes cannot be tried out here.
    private static async Task<IResult> ActAsync(HttpRequest request, ClassDirectory classes, StudentEntrance entrance)
    {
        if (await ReadAsync(request) is not { Request: { } action } post)
        {
            return Reply(ClassRefusals.BadRequest(MaxBodyBytes));
        }

        var live = classes.Find(post.Code, entrance.IsLocalNetwork);
        return Reply(live is null ? ClassRefusals.NotInClass : await live.ActAsync(post.Token, action));
    }

    private static async Task<IResult> GetRecordingAsync(
        HttpRequest request, ClassDirectory classes, StudentEntrance entrance, RecordingFile files)
    {
        if (await ReadAsync(request) is not { Token: { } token } post
            || classes.Find(post.Code, entrance.IsLocalNetwork) is not { } live
            || await live.FindRecordingAsync(token) is not { } recording)
        {
            return Reply(ClassRefusals.NothingToTake);
        }

        var address = ClientAddress.Of(request.HttpContext.Connection.RemoteIpAddress);
        var text = await files.ShareAsync(recording, address, request.HttpContext.RequestAborted);
        return Results.Json(new { name = RecordingFile.NameOf(recording.Plan), text });
    }

    private static IResult Reply(Refusal? refusal) =>
        Results.Json(new { error = refusal?.Text }, statusCode: refusal?.Kind switch
        {
            null => StatusCodes.Status200OK,
            RefusalKind.TooFast => StatusCodes.Status429TooManyRequests,
            RefusalKind.Failed => StatusCodes.Status503ServiceUnavailable,
            RefusalKind.Closed or RefusalKind.NotAllowed => StatusCodes.Status403Forbidden,
            _ => StatusCodes.Status400BadRequest,
        });

    private static async Task<StudentPost?> ReadAsync(HttpRequest request)
    {
        try
        {
            return request.ContentLength is not <= MaxBodyBytes ? null : await JsonSerializer
                .DeserializeAsync<StudentPost>(request.Body, LiveClass.Json, request.HttpContext.RequestAborted);
        }
        catch (Exception broken) when (broken is JsonException or IOException)
        {
            return null; // Also if the phone has gone in the middle of its request.
        }
    }
}

/// <summary>The body of every request of a student.</summary>
public sealed record StudentPost(string? Code, string? Token, string? Nickname, StudentRequest? Request);

/// <summary>The way by which students have reached the server.</summary>
/// <param name="IsLocalNetwork">Whether it is the port that offers only the classes which were opened to it.</param>
public sealed record StudentEntrance(bool IsLocalNetwork);
