using GossipLab.Core.Settings;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Parameters;

/// <summary>
/// The settings of the run. Changes take effect when they are applied. Errors are shown beside the fields.
/// </summary>
public sealed partial class ParameterPanel(LabLimits limits, IJSRuntime js)
{
    private ParameterDraft _draft = null!; // Made before the first render.
    private Scenario? _drafted;
    private ParameterField? _justEdited;
    private int _draftedEpoch;
    private bool _isStale = true;

    /// <summary>The scenario of the current run.</summary>
    [Parameter, EditorRequired]
    public Scenario Scenario { get; set; } = null!;

    /// <summary>The number of the run in the lab. A new number resets the panel, unless only the seed is new.</summary>
    [Parameter, EditorRequired]
    public int Epoch { get; set; }

    /// <summary>Raised when the settings are applied; the run then restarts.</summary>
    [Parameter]
    public EventCallback<Scenario> Applied { get; set; }

    protected override void OnParametersSet()
    {
        if (_draft is null || _draftedEpoch != Epoch)
        {
            var isNewSeed = _drafted is not null && _drafted.Seed != Scenario.Seed && ScenarioJson.Write(Scenario)
                == ScenarioJson.Write(_drafted with { Seed = Scenario.Seed, Engine = Scenario.Engine });
            _draftedEpoch = Epoch;
            _drafted = Scenario;
            if (!isNewSeed)
            {
                Undo();
            }
        }
    }

    // The lab's view changes four times per second; this panel changes only with the run and with input.
    protected override bool ShouldRender()
    {
        var isStale = _isStale;
        _isStale = false;
        return isStale;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_justEdited is { } field)
        {
            _justEdited = null;
            await js.UncoverSettingAsync(ParameterTestIds.ParameterPrefix + field.Id);
        }
    }

    private static bool IsOpenAtFirst(SettingGroup group) =>
        group is SettingGroup.Protocol or SettingGroup.Spread or SettingGroup.Network;

    private void Type(ParameterField field, string text)
    {
        _draft.SetText(field, text);
        _justEdited = field;
        _isStale = true;
    }

    private void Take(ParameterPreset preset)
    {
        _draft.ApplyPreset(preset.Apply);
        _isStale = true;
    }

    private void Undo()
    {
        _draft = new ParameterDraft(Scenario, limits);
        _isStale = true;
    }

    private async Task ApplyAsync()
    {
        if (_draft.IsValid)
        {
            await Applied.InvokeAsync(_draft.Edited with { Seed = Scenario.Seed });
        }
    }
}
