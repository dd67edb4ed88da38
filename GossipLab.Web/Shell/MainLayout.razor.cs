using GossipLab.Labs.Scheduling;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using MudBlazor;

namespace GossipLab.Web.Shell;

/// <summary>
/// The layout of every page: the app bar, the menu on phones, and an error boundary around the content.
/// </summary>
public sealed partial class MainLayout(
    NavigationManager navigation, LateDialogs lateDialogs, VisitorRuns runs, ISnackbar snackbar) : IDisposable
{
    internal const string ContentId = "content";

    private readonly MudTheme _theme = LabTheme.Create();
    private bool _isMenuOpen;
    private string? _shownPage;
    private string? _currentPage;
    private ErrorBoundary? _boundary;
    private ElementReference _content;

    public void Dispose()
    {
        runs.Stopped -= ShowStopped;
        lateDialogs.RemoveLayout();
    }

    protected override void OnInitialized()
    {
        runs.Stopped += ShowStopped;
        lateDialogs.AddLayout();
    }

    protected override void OnParametersSet()
    {
        _currentPage = new Uri(navigation.Uri).AbsolutePath;
        _boundary?.Recover();
    }

    /// <summary>
    /// Moves the focus to the content after navigation, so that screen readers announce the new page; not for the first
    /// page.
    /// </summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var isOtherPage = !firstRender && _shownPage != _currentPage;
        _shownPage = _currentPage;
        if (isOtherPage)
        {
            await _content.FocusAsync(preventScroll: true); // The top of a long page would slide under the app bar.
        }
    }

    // Pages treat such work as canceled, so the reason is shown here for all of them.
    private void ShowStopped(object? sender, StoppedEventArgs stopped) =>
        snackbar.Add(stopped.Message, Severity.Warning, static options => options.RequireInteraction = true);

    private async Task FocusContentAsync() => await _content.FocusAsync();
}
