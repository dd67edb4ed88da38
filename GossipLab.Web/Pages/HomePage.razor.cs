using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Home;
using GossipLab.Views.Links;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages;

/// <summary>
/// The start page. The run plays automatically. A visitor who prefers reduced motion sees a still picture first.
/// </summary>
public sealed partial class HomePage(
    LabDirectory labs, Visitor visitor, NavigationManager navigation, BrowserPreferences preferences)
{
    // A shared run starts again after this moment, when all nodes have the value.
    private static readonly Instant SharedEnd = Instant.FromMilliseconds(14_000);

    private readonly PageLab _own = new(labs, visitor);
    private LabLink _link = null!; // Set before the first render.
    private string _labAddress = PageRoutes.Lab;
    private bool _waitsForPlay;

    protected override void OnInitialized()
    {
        _link = LabLinkReader.Read(new Uri(navigation.Uri));
        if (_link.Scenario.Name == LabLinkReader.Quiet.Name)
        {
            _link = _link with { Scenario = ScenarioLibrary.All[0].Scenario };
        }

        _waitsForPlay = _link.IsStill || preferences.IsMotionReduced;
        if (!_waitsForPlay && RendererInfo.IsInteractive)
        {
            Open();
        }
    }

    private void Open()
    {
        var scene = _link.Scene with { Cue = HomeSession.Suggested };
        if (_own.OpenOrShare(scene, _link.Start, () => scene with { End = SharedEnd }) is { } lab)
        {
            _labAddress = LabLinkWriter.Open(_link, lab.Id);
        }
    }
}
