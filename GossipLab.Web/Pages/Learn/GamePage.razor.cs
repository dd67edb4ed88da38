using System.Globalization;
using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Views.Game;
using GossipLab.Views.Links;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Learn;

/// <summary>
/// Explains the game, and opens its lab. The address names the lab, so that a reload continues the game; for other
/// visitors it is a link to the same faults.
/// </summary>
public sealed partial class GamePage(LabDirectory labs, Visitor visitor, NavigationManager navigation, IJSRuntime js)
{
    private PageLab _own = new(labs, visitor);
    private ulong? _seed;
    private bool _hasBadSeed;
    private bool _isStarting;
    private int _round;

    protected override void OnParametersSet()
    {
        var query = QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query);
        var id = query.GetValueOrDefault(LinkKeys.Lab).ToString();
        if (id == _own.Lab?.Id)
        {
            return;
        }

        var text = query.GetValueOrDefault(LinkKeys.Seed).ToString();
        _seed = ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed : null;
        _hasBadSeed = _seed is null && text.Length > 0;
        _own = new PageLab(labs, visitor);
        if (IsOwnGame(labs.Find(id)))
        {
            _own.Find(id);
        }
    }

    private bool IsOwnGame(Lab? lab) =>
        lab?.Owner == visitor.Id && lab.View.Scene.Scenario.Name == DetectorGame.ScenarioName
        && lab.View.Scene.End == DetectorGame.End;

    private async Task StartFirstAsync()
    {
        if (_own.Lab is null)
        {
            await StartAsync(_seed ?? GamePlay.DrawSeed());
        }
    }

    private async Task StartAsync(ulong seed)
    {
        if (_isStarting)
        {
            return;
        }

        _isStarting = true;
        var lab = await _own.ShowAsync(GamePlay.SceneOf(seed), new LabStart());
        _isStarting = false;
        _round++;
        if (lab is not null)
        {
            var address = $"{PageRoutes.GameOf(seed)}&{LinkKeys.Lab}={lab.Id}";
            await navigation.NavigateFromAsync(js, PageRoutes.Game, address, replace: true);
        }
    }
}
