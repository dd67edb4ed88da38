using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Hosting;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Components.Routing;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The form for a sweep; it can also open a sweep file.</summary>
public sealed partial class SweepForm(NavigationManager navigation) : IDisposable
{
    private SweepDraft _draft = new();
    private SweepPlan? _taken;
    private string? _error;

    /// <summary>Raised when a valid plan is submitted.</summary>
    [Parameter, EditorRequired]
    public EventCallback<SweepPlan> PlanChosen { get; set; }

    /// <summary>The reason why the server rejected the sweep, or null.</summary>
    [Parameter]
    public string? Refusal { get; set; }

    /// <summary>The sweep on the page; the form shows its settings.</summary>
    [Parameter]
    public SweepPlan? Shown { get; set; }

    private static IEnumerable<SelectOption<string>> SecondParameters =>
        SelectOptions.Of(SweepAxis.Parameters).Prepend(new("", SweepText.None));

    private IEnumerable<SelectOption<string>> Runs =>
    [
        .. _draft.Own is { } own ? [new(SweepDraft.OwnName, SweepText.FromFile(own.Name))] : (SelectOption<string>[])[],
        new(SweepDraft.Plain, SweepText.PlainRun),
        .. ScenarioLibrary.All.Select(entry => new SelectOption<string>(entry.Name, entry.Title)),
    ];

    /// <inheritdoc/>
    public void Dispose() => navigation.LocationChanged -= OnLocationChanged;

    protected override void OnInitialized()
    {
        Read(navigation.Uri);
        navigation.LocationChanged += OnLocationChanged;
    }

    protected override void OnParametersSet()
    {
        if (Shown is not null && Shown != _taken)
        {
            _taken = Shown;
            _draft.CopyFrom(Shown);
        }
    }

    // A link to this page changes only the query string, so the page does not reload. The form is filled again here.
    private void OnLocationChanged(object? sender, LocationChangedEventArgs change) => InvokeAsync(() =>
    {
        if (Shown is null)
        {
            Read(change.Location);
            StateHasChanged();
        }
    }).Observe();

    private void Read(string address) => _draft = SweepLink.Read(new Uri(address), out _error);

    private Task SubmitAsync() => ChooseAsync(_draft.Plan(out _error));

    private async Task ReadAsync(InputFileChangeEventArgs chosen)
    {
        if (chosen.File.Size > SweepJson.MaxLength)
        {
            _error = FormattableString.Invariant($"The file must be at most {SweepJson.MaxLength} bytes.");
            return;
        }

        await using var stream = chosen.File.OpenReadStream(SweepJson.MaxLength);
        using var reader = new StreamReader(stream);
        await ChooseAsync(SweepJson.Read(await reader.ReadToEndAsync(), out _error));
    }

    private async Task ChooseAsync(SweepPlan? plan)
    {
        if (plan is not null)
        {
            await PlanChosen.InvokeAsync(plan);
        }
    }
}
