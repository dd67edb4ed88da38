using System.Diagnostics.CodeAnalysis;
using GossipLab.Analysis.Challenges;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Scripts;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Build;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using GossipLab.Web.Server;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Learn;

/// <summary>
/// An editor beside a lab. It checks the visitor's code, and opens a failure or an example in the lab.
/// </summary>
public sealed partial class BuildPage(
    LabDirectory labs, ScriptSandbox sandbox, VisitorRuns runs, NavigationManager navigation, IJSRuntime js)
    : IAsyncDisposable
{
    private const string Store = "./js/build/code-store.mjs";

    private Challenge _challenge = ChallengeCatalog.All[0];
    private Challenge? _restored;
    private HashSet<string> _passed = [];

    [SuppressMessage("Usage", "CA2213", Justification = "The check disposes it when it has stopped.")]
    private CancellationTokenSource? _checking;
    private ChallengeReport? _progress;
    private ChallengeReport? _report;
    private Scenario? _failure;
    private UserNodeOptions? _opened;
    private string? _problem;
    private bool _isEdited;
    private Lab? _lab;
    private PageLab? _own; // One lab serves all runs of the page.
    private LabLink _link = null!; // Set with the lab.
    private MudMenu? _menu;
    private ElementReference _outcome;

    /// <summary>The name of the challenge; null for the first one that the visitor has not passed.</summary>
    [Parameter]
    public string? Name { get; set; }

    [Inject]
    private Visitor Visitor { get; set; } = null!;

    [Inject]
    private IDialogService Dialogs { get; set; } = null!;

    [Inject]
    private BrowserPreferences Preferences { get; set; } = null!;

    [Inject]
    private ServerOptions Server { get; set; } = null!;

    private CodeEditor Editor { get; set; } = null!; // Set by the first render.

    private bool ShowsSolutions => !Server.HideSolutions || Visitor.IsTeacher;

    private string Starter => StartingCode.Of(_challenge, ShowsSolutions).Starter;

    private IEnumerable<SelectOption<string>> Options => ChallengeCatalog.All.Select(
        one => new SelectOption<string>(one.Name, BuildText.TitleOf(one, _passed.Contains(one.Name))));

    private EventCallback<int> LineChosen =>
        _opened is null ? EventCallback.Factory.Create<int>(this, Editor.GoToAsync) : default;

    private EventCallback WatchWanted => _lab is null ? default : EventCallback.Factory.Create(this, PlayAsync);

    public async ValueTask DisposeAsync() => await StopAsync();

    protected override Task OnParametersSetAsync() =>
        ShowAsync(ChallengeCatalog.Find(Name) ?? (Name is null ? _challenge : ChallengeCatalog.All[0]));

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_restored != _challenge)
        {
            _restored = _challenge;
            await RestoreFailureAsync(_challenge);
        }

        if (!firstRender)
        {
            return;
        }

        _passed = [.. await js.CallModuleAsync<string[]>(
            Store, "findPassed", BrowserKeys.Code, ChallengeCatalog.All.Select(one => one.Name)) ?? []];
        StateHasChanged();
        if (Name is null && ChallengeCatalog.All.FirstOrDefault(one => !_passed.Contains(one.Name)) is { } open)
        {
            await navigation.NavigateFromAsync(js, PageRoutes.Build, PageRoutes.Challenge(open.Name), replace: true);
        }
    }

    private async Task RestoreFailureAsync(Challenge challenge)
    {
        var text = await js.ReadTextAsync(Store, RunFile.MaxKeptBytes, BrowserKeys.Code, challenge.Name);
        if (text is not null && challenge == _challenge && ScenarioJson.TryRead(text, out var failure, out _)
            && failure.UserCode?.Challenge == challenge.Name)
        {
            _failure ??= failure;
            StateHasChanged();
        }
    }

    private async Task ShowAsync(Challenge challenge)
    {
        if (challenge != _challenge)
        {
            _challenge = challenge;
            _lab = null;
            _report = null;
            _failure = null;
            _problem = null;
            await StopAsync();
        }
    }

    private async Task StopAsync()
    {
        var stopped = _checking;
        _checking = null;
        _progress = null;
        await (stopped?.CancelAsync() ?? Task.CompletedTask);
    }

    private Task CancelAsync()
    {
        _problem = BuildText.Canceled;
        return StopAsync();
    }

    // A teacher may have signed out since the menu was drawn.
    private async Task UseSolutionAsync()
    {
        if (ShowsSolutions)
        {
            await Editor.ReplaceAsync(ExampleNodes.SolutionOf(_challenge.Name));
        }
    }

    private async Task KeepFailureAsync(Challenge challenge)
    {
        var text = _failure is null ? null : RunFile.Write(_failure, RunFile.MaxKeptBytes);
        var isKept = await js.CallModuleAsync<bool>(Store, "keepFailure", BrowserKeys.Code, challenge.Name, text);
        if (_failure is not null && (text is null || !isKept))
        {
            _problem ??= BuildText.FailureNotKept;
        }
    }

    private async Task RunAsync(Scenario? replay, bool isHard = false)
    {
        var challenge = _challenge;
        var wasEdited = _isEdited;
        _isEdited = false; // Before the code is read, because it can be edited again meanwhile.
        if (await Editor.ReadAsync() is not { } code)
        {
            _isEdited |= wasEdited;
            return;
        }

        var options = new CheckOptions { Replay = replay };
        if (challenge.StatedEvery > challenge.Seeds)
        {
            // Seed 1 is far longer than the others, which find most bugs at once. So it comes last.
            options = options with { SeedOf = place => (ulong)((place + 1) % challenge.Seeds + 1) };
        }

        if (challenge != _challenge || await CheckAsync(() => OpenScript(code), options, isHard) is not { } report)
        {
            return;
        }

        _opened = null;
        if (report.FailsAtStart)
        {
            _lab = null;
            await js.CallModuleAsync(CodeEditor.Module, "reveal", _outcome);
        }
        else
        {
            await WatchAsync(report.ToScenario(code, isForStage: true));
            await KeepFailureAsync(challenge);
        }

        await Editor.MarkAsync(report.Failure?.Crash?.Error);
        if (report.IsPassed && replay is null)
        {
            _passed.Add(challenge.Name);
            await js.CallModuleAsync(Store, "notePassed", BrowserKeys.Code, challenge.Name, code);
        }
    }

    private async Task OpenRunAsync()
    {
        await (_menu?.CloseMenuAsync() ?? Task.CompletedTask);
        if (await OpenFileDialog.OpenAsync(Dialogs, BuildText.OpenRunText) is not { } scenario)
        {
            return;
        }

        if (scenario.UserCode is not { } setup || ChallengeCatalog.Find(setup.Challenge) is not { } challenge)
        {
            _problem = BuildText.NoUserCode;
            return;
        }

        await ShowAsync(challenge);
        Name = challenge.Name;
        navigation.NavigateTo(PageRoutes.Challenge(challenge.Name));
        var record = RecordedCode.Read(setup.Record ?? "") ?? RecordedCode.Of([]);
        var options = new CheckOptions { Replay = scenario, Shrinks = setup.Script is not null };
        if (await CheckAsync(() => setup.Script is null ? record : OpenScript(setup.Script), options) is { } report)
        {
            _opened = setup;
            await WatchAsync((scenario, report.Explanation?.PauseAt));
        }
    }

    private RememberedCode OpenScript(string script) => sandbox.Open(script, new ScriptOwner(Visitor.Id.Text));

    // Returns null if the check was canceled, or replaced by another one.
    private async Task<ChallengeReport?> CheckAsync(Func<IUserCode> open, CheckOptions options, bool isHard = false)
    {
        await StopAsync();
        using var checking = new CancellationTokenSource();
        _checking = checking;
        using var check = new ChallengeCheck(_challenge with { IsHard = isHard }, open, options);
        _progress = check.Report;
        _report = null;
        _problem = null;
        StateHasChanged();
        try
        {
            await js.CallModuleAsync(CodeEditor.Module, "reveal", _outcome);
            await runs.PlayAsync(check.Continue, () =>
            {
                if (_checking == checking)
                {
                    _progress = check.Report;
                }

                StateHasChanged();
            }, checking.Token);
            checking.Token.ThrowIfCancellationRequested();
            return Accept(check.Report, options);
        }
        catch (RunLimitException) when (_checking == checking && check.Report.Verdict == Verdict.Failed)
        {
            return Accept(check.Report, options); // A long failure can use up the time while it is shrunk.
        }
        catch (Exception error) when (error is OperationCanceledException or LabLimitException)
        {
            if (error is LabLimitException or RunLimitException)
            {
                _problem = error.Message;
            }

            return null;
        }
        finally
        {
            if (_checking == checking)
            {
                _checking = null;
                _progress = null;
            }
        }
    }

    private ChallengeReport Accept(ChallengeReport report, CheckOptions options)
    {
        if (!report.FailsAtStart)
        {
            _failure = report is { Failure.CanShrink: true, Run: { } run } ? run.Scenario : options.Replay;
        }

        _report = report;
        return report;
    }

    private async Task WatchAsync((Scenario Scenario, Core.Primitives.Instant? PauseAt) run)
    {
        var isStill = Preferences.IsMotionReduced;
        _link = new LabLink { Scenario = run.Scenario, StandAt = run.PauseAt, Plays = !isStill, Tab = "" };
        _own ??= new PageLab(labs, Visitor) { MayRunScript = true };
        _lab = await _own.ShowAsync(_link.Scene, _link.Start);
        if (_own.Problem is { } problem)
        {
            _problem = problem;
        }

        StateHasChanged();
        await js.CallModuleAsync(CodeEditor.Module, "reveal", _outcome);
    }

    private async Task PlayAsync()
    {
        await js.CallModuleAsync(CodeEditor.Module, "revealLab", _outcome);
        if (_lab is { } lab && _link.StandAt is { } start)
        {
            await lab.SendAsync(new JumpTo(start));

            // After the last request for a status, the beliefs on the stage would grow old.
            await lab.SendAsync(new Play(_report?.Explanation?.Observed?.Commands[^1].At));
        }
    }

    private async Task SaveCodeAsync()
    {
        if (await Editor.ReadAsync() is { } code)
        {
            await js.SaveAsync($"{_challenge.Name}.js", code.StartsWith("#!", StringComparison.Ordinal) ? code
                : $"#!/usr/bin/env node\n{code}", "text/javascript");
        }
    }

    private async Task SaveRunAsync()
    {
        if (_lab is null)
        {
            return;
        }

        if (RunFile.Write(await _lab.ToScenarioAsync(), ScenarioJson.MaxBytes) is not { } text)
        {
            _problem = BuildText.RunTooLarge;
            await js.CallModuleAsync(CodeEditor.Module, "reveal", _outcome);
            return;
        }

        await js.SaveAsync($"{_challenge.Name}.gossiplab.json", text);
    }
}
