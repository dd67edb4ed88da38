using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Programs.Consul;
using GossipLab.Analysis.Tuning;
using GossipLab.Operations.Tuning;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Tune;

/// <summary>The form for a settings search: a configuration, a cluster and limits.</summary>
public sealed partial class TuneForm(IJSRuntime js) : IAsyncDisposable
{
    /// <summary>Query keys with which a link fills in the cluster and the configuration.</summary>
    public const string NodesKey = "nodes", LossKey = "loss", SlowKey = "slow", SlowByKey = "slow-by",
        PresetKey = "preset", PauseKey = "pause";

    private const int MaxEdited = 65_536; // A key press sends the whole text, see Program.cs.

    private const string Module = "./js/lab/saved-form.mjs";

    private static readonly SelectOption<string>[] Programs =
    [
        new(TuneDraft.AnyProgram, TuneText.Automatic),
        .. ProgramCatalog.Configurable.Select(program => new SelectOption<string>(program.Key, program.Title)),
    ];

    private readonly BrowserObject _saver = new(Module);
    private TuneDraft _draft = new();
    private ElementReference _form;
    private GossipConfiguration _configuration = null!; // Read before the first render.
    private TuningSearch? _taken;
    private DetectorConfiguration? _detector;
    private PauseTuner? _pauses;
    private string? _error;

    /// <summary>Raised when a valid search is submitted.</summary>
    [Parameter, EditorRequired]
    public EventCallback<(TuningPlan Plan, GossipConfiguration Configuration)> Submitted { get; set; }

    /// <summary>The reason why the server rejected the search, or null.</summary>
    [Parameter]
    public string? Refusal { get; set; }

    /// <summary>The search on the page; the form shows its settings.</summary>
    [Parameter]
    public TuningSearch? Shown { get; set; }

    /// <summary>Returns the address at which the lab shows a run with a pause.</summary>
    [Parameter]
    public Func<DetectorTrial, string?> LinkTo { get; set; } = _ => null;

    [SupplyParameterFromQuery(Name = NodesKey)]
    private string? Nodes { get; set; }

    [SupplyParameterFromQuery(Name = LossKey)]
    private string? LossPercent { get; set; }

    [SupplyParameterFromQuery(Name = SlowKey)]
    private string? SlowNodes { get; set; }

    [SupplyParameterFromQuery(Name = SlowByKey)]
    private string? SlowByMs { get; set; }

    [SupplyParameterFromQuery(Name = PresetKey)]
    private string? Preset { get; set; }

    [SupplyParameterFromQuery(Name = PauseKey)]
    private string? PauseSeconds { get; set; }

    // A text that was pasted or edited is no longer the example, and may be for another program.
    private TunePreset? Example => TunePreset.All.FirstOrDefault(preset => preset.Text == _draft.Text);

    private string PresetName => Example?.Name ?? TuneText.OwnText;

    private IEnumerable<SelectOption<string>> Presets => TunePreset.All.Select(preset => preset.Name)
        .Concat(Example is null ? [TuneText.OwnText] : []).Select(name => new SelectOption<string>(name, name));

    private IEnumerable<SelectOption<int>> Groups =>
        _configuration.Groups.Select((group, index) => new SelectOption<int>(index, group.Place));

    public ValueTask DisposeAsync() => _saver.DisposeAsync();

    protected override void OnInitialized()
    {
        Choose(Preset);
        _draft.Nodes = (int)Number(Nodes, _draft.Nodes);
        _draft.LossPercent = Number(LossPercent, _draft.LossPercent);
        _draft.SlowNodes = (int)Number(SlowNodes, _draft.SlowNodes);
        _draft.SlowByMs = Number(SlowByMs, _draft.SlowByMs);
        _draft.PauseSeconds = Number(PauseSeconds, _draft.PauseSeconds);
    }

    protected override void OnParametersSet()
    {
        if (Shown is not null && Shown != _taken)
        {
            _taken = Shown;
            _draft.CopyFrom(Shown);
            ParseConfiguration();
        }

        _configuration ??= _draft.Configuration;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!firstRender)
        {
            return;
        }

        var before = _draft.Text;
        if (await js.ReadTextAsync(Module, TuneDraft.MaxSavedBytes, BrowserKeys.TuneForm) is { } fields
            && TuneDraft.Read(fields) is { } saved && _draft.Text == before)
        {
            _draft = saved;
            ParseConfiguration();
            StateHasChanged();
        }

        await _saver.CreateAsync(js, "create", BrowserKeys.TuneForm, _form);
    }

    // The form checks the range when it is submitted.
    private static double Number(string? text, double usual) => double.TryParse(
        text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) ? number : usual;

    private static string? TextOf(double? number) => number?.ToString(CultureInfo.InvariantCulture);

    private void Choose(string? name)
    {
        if (TunePreset.All.FirstOrDefault(preset => preset.Name == name) is { } chosen)
        {
            _draft.Text = chosen.Text;
            _draft.Pool = chosen.Pool;
            _draft.Program = TuneDraft.AnyProgram;
            ParseConfiguration();
        }
    }

    private void ParseConfiguration()
    {
        _configuration = _draft.Configuration;
        _error = null;
        _detector = _configuration.Detector;
        _draft.Group = _configuration.Groups.ToList().IndexOf(_configuration);
    }

    // A long text can be opened from a file, but not be edited here.
    private bool IsTooLongToEdit => _draft.Text.Length > MaxEdited;

    private async Task ReadAsync(InputFileChangeEventArgs chosen)
    {
        if (chosen.FileCount > ConsulFolder.MaxFiles)
        {
            _error = TuneText.TooManyFiles(ConsulFolder.MaxFiles);
            return;
        }

        var files = chosen.GetMultipleFiles(ConsulFolder.MaxFiles);
        if (files.Count == 0)
        {
            return; // The visitor canceled the choice.
        }

        if (files.Sum(file => file.Size) > GossipConfiguration.MaxLength)
        {
            _error = TuneText.TooLong(GossipConfiguration.MaxLength);
            return;
        }

        var texts = new List<(string Name, string Text)>();
        foreach (var file in files)
        {
            using var reader = new StreamReader(file.OpenReadStream(GossipConfiguration.MaxLength));
            texts.Add((file.Name, await reader.ReadToEndAsync()));
        }

        Take(texts);
    }

    // If there is an error, the form keeps its text.
    private void Take(List<(string Name, string Text)> files)
    {
        if (files.Exists(file => file.Text.AsSpan().IndexOfAny('\0', '\uFFFD') >= 0))
        {
            _error = TuneText.NoText;
        }
        else if ((files.Count == 1 ? files[0].Text : ConsulFolder.Merge(files, out _error)) is { } text)
        {
            _draft.Text = text;
            ParseConfiguration();
        }
    }

    private async Task SubmitAsync()
    {
        if (_detector is not null && _pauses is not null)
        {
            await _pauses.SearchAsync();
        }
        else if (_draft.Plan(_configuration, out _error) is { } plan)
        {
            await Submitted.InvokeAsync((plan, _configuration));
        }
    }
}
