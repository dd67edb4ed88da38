using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Screens.Pages;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Hosting;

/// <summary>
/// An address of the static site: it owns its labs, describes its page and takes the reader's requests. It belongs to
/// one thread, on which a request may arrive while an earlier one waits for its lab.
/// </summary>
/// <param name="host">What the screens of a tab share.</param>
public abstract class SiteScreen(ScreenHost host) : IAsyncDisposable
{
    private readonly Dictionary<Lab, IDisposable> _labs = [];
    private string _alert = "";

    /// <summary>What the screens of a tab share.</summary>
    protected ScreenHost Host => host;

    /// <summary>The lab that the slider and the play button control; null if the screen has no such lab now.</summary>
    protected virtual Lab? Main => null;

    /// <summary>Returns what is shown now.</summary>
    public async Task<SitePage> DescribeAsync() => await BuildAsync() with { Alert = _alert };

    /// <summary>Returns the labs that the stages of a page draw, as far as they are still open.</summary>
    public IReadOnlyList<Lab> LabsOf(SitePage page) =>
    [
        .. from stage in page.ListBlocks().OfType<StageBlock>()
           join lab in _labs.Keys on stage.Source equals lab.Id
           select lab,
    ];

    /// <summary>Carries out a request. It completes when the run has arrived.</summary>
    public async Task ActAsync(SiteRequest request)
    {
        _alert = "";
        try
        {
            await HandleAsync(request);
        }
        catch (RunLimitException limit)
        {
            _alert = limit.Message;
        }
        catch (OperationCanceledException)
        {
            // The reader has gone on to something else.
        }

        host.Changed();
    }

    /// <summary>Shows another address, if it belongs to this screen.</summary>
    /// <returns>False if another screen has to show it.</returns>
    public virtual Task<bool> TryShowAsync(Uri address) => Task.FromResult(false);

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        foreach (var lab in _labs.Keys.ToList())
        {
            await CloseAsync(lab);
        }
    }

    /// <summary>Returns the node of a request; null for none.</summary>
    protected static NodeId? NodeOf(SiteRequest request) => request.Node is { } index ? new NodeId(index) : null;

    /// <summary>Returns the moment whose milliseconds are the number of a request.</summary>
    protected static Instant MomentOf(SiteRequest request) => new((long)Math.Round(request.Number * 1_000));

    /// <summary>Returns the page without its alert.</summary>
    protected abstract Task<SitePage> BuildAsync();

    /// <summary>Carries out the requests about the time and the selection of <see cref="Main"/>.</summary>
    protected virtual async Task HandleAsync(SiteRequest request)
    {
        if (Main is not { } lab)
        {
            return;
        }

        if (request.Action == SiteAction.Begin)
        {
            await lab.BeginAsync();
        }
        else if (PlaybackOf(request, lab.View) is { } playback)
        {
            Warn((await lab.SendAsync(playback)).Refusal);
        }
    }

    /// <summary>Opens a lab that is closed with the screen, and follows its views.</summary>
    protected Lab Open(Scene scene, LabStart start)
    {
        var lab = host.Open(scene, start);
        _labs.Add(lab, lab.Subscribe(host.NotifyAsync, host.Visitor));
        return lab;
    }

    /// <summary>Closes a lab of this screen; has no effect if it is closed.</summary>
    protected async Task CloseAsync(Lab lab)
    {
        if (_labs.Remove(lab, out var subscription))
        {
            subscription.Dispose();
            await lab.DisposeAsync();
        }
    }

    /// <summary>Tells the reader of a refusal, if there is one.</summary>
    protected void Warn(Refusal? refusal)
    {
        if (refusal is not null)
        {
            _alert = UiSentence.Of(refusal.Text);
        }
    }

    private static PlaybackRequest? PlaybackOf(SiteRequest request, LabView view) => request.Action switch
    {
        SiteAction.Hold => new JumpTo(MomentOf(request)) { ExtendsBranch = true },
        SiteAction.Play when !view.HasEnded => new Play(),
        SiteAction.Toggle => new TogglePlay(),
        SiteAction.Slide => new JumpTo(new MomentTrack(view).TimeAt((int)request.Number)),
        SiteAction.Jump => new JumpTo(MomentOf(request)),
        SiteAction.Cancel => new Cancel(),
        SiteAction.Select => new SelectNode(NodeOf(request)),
        _ => null,
    };
}
