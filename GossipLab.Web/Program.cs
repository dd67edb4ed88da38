using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Files;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;
using GossipLab.Web.Features.Diagnose;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Models;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Features.Stage;
using GossipLab.Web.Features.Sweep;
using GossipLab.Web.Pages.Operate;
using GossipLab.Web.Parts;
using GossipLab.Web.Server;
using GossipLab.Web.Shell;
using GossipLab.Web.Standalone;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components.Server.Circuits;
using MudBlazor.Services;

const int MaxMessageBytes = 256 * 1024; // For a text field with 65,536 characters.

// A published dashboard has its files beside the program, also if it is started in another folder.
var published = Path.Combine(AppContext.BaseDirectory, "wwwroot");
var builder = WebApplication.CreateBuilder(
    new WebApplicationOptions { Args = args, WebRootPath = Directory.Exists(published) ? published : null });
builder.Configuration.AddServerSettings(args);
if (ServerConfiguration.TryRead(builder.Configuration, args, out var options) is { } wrongSetting)
{
    await Console.Error.WriteLineAsync(wrongSetting);
    return ServerConfiguration.WrongSetting;
}

Task.Run(WarmUp.PlayHomeAsync).Observe();

builder.WebHost.UseStaticWebAssets(); // Otherwise only a published build finds its files outside Development.
builder.WebHost.UseConfiguredAddresses(builder.Configuration);

builder.Services.AddServer(options);
builder.Services.AddResponseCompression();
builder.Services.AddRazorComponents().AddInteractiveServerComponents(circuits =>
{
    circuits.DisconnectedCircuitMaxRetained = options.Labs.MaxCount; // A whole class may disconnect.

    // A call that a disconnected browser never answered would end the circuit before the browser can return to it.
    circuits.JSInteropDefaultCallTimeout = circuits.DisconnectedCircuitRetentionPeriod + TimeSpan.FromMinutes(1);
}).AddHubOptions(hub => hub.MaximumReceiveMessageSize = MaxMessageBytes);
builder.Services.AddScoped<CircuitHandler, OrderedCircuit>();
builder.Services.AddSignalR().AddMessagePackProtocol();
builder.Services.AddMudServices();
builder.Services.AddScoped<LateDialogs>();
builder.Services.AddScoped<ContentSecurity>();
builder.Services.AddSingleton<AssetBundles>();
builder.Services.AddSingleton(TimeProvider.System);
builder.Services.AddSingleton<LabDirectory>();
builder.Services.AddSingleton(new LessonCatalog(LessonFolder.Read(builder.Configuration["lessons"])));
builder.Services.AddHostedService<WarmUp>();
builder.Services.AddTransient(services => services.GetRequiredService<VisitorRuns>().CreateWatch());
builder.Services.AddScoped<LessonProgress>();
builder.Services.AddScoped<LessonFiles>();
builder.Services.AddSingleton<PresentationService>();
builder.Services.AddSingleton<ModelService>();
builder.Services.AddScoped<TermUse>();
builder.Services.AddSingleton<NodeStarter>();
builder.Services.AddSingleton<RealClusterDirectory>();
builder.Services.AddSingleton(options.Runs);
builder.Services.AddSingleton<RunScheduler>();
builder.Services.AddSingleton<IRunScheduler>(services => services.GetRequiredService<RunScheduler>());
builder.Services.AddWorkers(options);
builder.Services.AddScoped<VisitorRuns>();
builder.Services.AddSingleton<SweepService>();
builder.Services.AddSingleton<ExampleSweep>();
builder.Services.AddSingleton<PauseSweep>();
builder.Services.AddSingleton<TuningService>();
builder.Services.AddSingleton<DiagnosisPlaces>();
builder.Services.AddClasses();

var app = builder.Build();
app.UseResponseCompression();
app.Use(ContentSecurity.Guard);
app.UseServer(options);
app.UseLauncher();
app.UseExceptionHandler(PageRoutes.Error, createScopeForErrors: true);
app.UseStatusCodePagesWithReExecute(PageRoutes.NotFound, createScopeForStatusCodePages: true);
app.UseAntiforgery();
app.UseVisitors();

app.MapStaticAssets();
app.MapGet(AssetBundles.Route, AssetBundles.Get);
app.MapGet(PageRoutes.Health, (RunScheduler scheduler) => scheduler.IsStuck
    ? Results.Text(UiText.Server.Stuck, statusCode: StatusCodes.Status503ServiceUnavailable) : Results.Text("ok"));
app.MapSignIn(options.Teacher);
app.MapHub<StageHub>(StageHub.Route);
app.MapStudents();
app.MapGet(PageRoutes.SweepFile("{id}", "{ending}"), SweepDownloads.GetAsync);
app.MapGet(PageRoutes.LessonFile("{slug}"), LessonDownloads.Get);
app.MapGet(PageRoutes.TuneFile("{id}"), TuneLinks.GetTableAsync);
app.MapGet(PageRoutes.TuneRun("{id}", "{point:int}", "{run:int}"), TuneLinks.Open);
app.MapRazorComponents<App>()
    .AddInteractiveServerRenderMode(mode => mode.ContentSecurityFrameAncestorsPolicy = null);

return await app.RunToEndAsync();
