using Bunit;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Operations.Tuning;
using GossipLab.Tests.Analysis.Tuning;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Tune;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;

namespace GossipLab.Tests.Web.Features;

public sealed class TuneTests : MudContext
{
    private static readonly TuneRunLinks Links = new("x");
    private static readonly GossipConfiguration Consul = new TuneDraft().Configuration;
    private static readonly Lazy<TuningPicture> Lossy =
        new(() => Search(new() { Nodes = 64, LossPercent = 6, SlowNodes = 0 }));

    private (TuningPlan Plan, GossipConfiguration Configuration)? _wanted;

    [Fact]
    public void Every_preset_is_valid_and_includes_the_defaults_of_memberlist()
    {
        foreach (var preset in TunePreset.All.Where(preset => GossipConfiguration.Read(preset.Text).Detector is null))
        {
            var read = GossipConfiguration.Read(preset.Text, preset.Pool);

            Assert.True(read.IsValid, preset.Name);
            Assert.Equal(read.Program?.Key == "nomad" ? 1 : 0, // Its settings cannot be changed.
                read.Notes.Count(note => note.Kind == ConfigurationNoteKind.Warning));
        }

        Assert.Equal(3, TunePreset.All.Count(preset => preset.Name.StartsWith("memberlist", StringComparison.Ordinal)));
    }

    // Docker has no configuration for gossip.
    [Fact]
    public void Every_program_that_logs_can_name_has_a_preset_with_the_settings_of_its_replay() =>
        Assert.All(LogProgram.All.Where(program => program.IsTunable), program =>
        {
            var preset = Assert.Single(TunePreset.All, one => one.Name == program.Name);
            Assert.Equal(program.Options, GossipConfiguration.Read(preset.Text, preset.Pool).Options);
        });

    [Fact]
    public void The_heat_map_says_what_its_cells_change_beside_the_axes()
    {
        var options = Consul.Options with { ProbeInterval = Consul.Options.ProbeTimeout };
        var ledger = new TuningLedger(Lossy.Value.Plan with { Options = options });
        var cell = Lossy.Value.Ranked[0] with { Candidate = ledger.Candidates.First(one => one.IsOnGrid) };

        var scope = TuneText.HeatScope(Lossy.Value with { Plan = ledger.Plan, Ranked = [cell] });

        Assert.StartsWith("Unlike your settings, all cells have: probe timeout 250ms.", scope);
    }

    [Fact]
    public void The_answer_is_one_sentence_a_diff_and_the_figures_before_and_after()
    {
        var answer = RenderAnswer(Lossy.Value, Consul);

        Assert.Matches(
            @"^Set retransmit_mult to 6: false deaths fall from about [\d.]+ a day to 0\.\d+, "
                + @"for about the same traffic\.$",
            Find(answer, TuneTestIds.Sentence).TextContent.Trim());
        Assert.Equal("-  retransmit_mult = 4", answer.Find("del").TextContent);
        Assert.Equal("+  retransmit_mult = 6", answer.Find("ins").TextContent);
        Assert.Matches("(?s)breaks.*model.*holds.*model", answer.Find("tbody tr").TextContent);
        Assert.StartsWith("/tune/x/run/0/", answer.Find("td a").GetAttribute("href"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("gossip_lan {}", 30, "Keep your settings: they are within all limits.")]
    [InlineData("gossip_lan {}", 0.1, "No settings tried are shown to be within all limits. To come nearest, set")]
    [InlineData("server {\n  enabled = true\n}", 30, "Your settings break the limit of 30 s to detect a crash")]
    public void Settings_are_kept_only_if_they_hold(string text, double seconds, string sentence)
    {
        var draft = new TuneDraft { Text = text, Nodes = 8, SlowNodes = 0, DetectWithinSeconds = seconds };

        var answer = RenderAnswer(Search(draft), draft.Configuration);

        Assert.StartsWith(sentence, Find(answer, TuneTestIds.Sentence).TextContent.Trim(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_diff_leaves_out_the_lines_far_from_a_change()
    {
        var text = "gossip_lan {\n  gossip_nodes = 3\n#1\n#2\n#3\n#4\n#5\n  retransmit_mult = 4\n}\n\n#6\n";
        var read = GossipConfiguration.Read(text);

        var change = ConfigurationChange.Of(read, read.Options with { GossipNodes = 4, RetransmitMultiplier = 5 });

        Assert.Equal(" gossip_lan {|-  gossip_nodes = 3|+  gossip_nodes = 4| #1| #2| ...| #4| #5|"
            + "-  retransmit_mult = 4|+  retransmit_mult = 5| }| ", string.Join('|', change.Diff));
    }

    [Fact]
    public async Task The_initial_form_is_a_valid_search()
    {
        var form = RenderForm();

        await form.Find("form").SubmitAsync();

        Assert.Equal(150, _wanted!.Value.Plan.Cluster.Nodes);
        Assert.False(_wanted.Value.Plan.CanChange(nameof(MembershipOptions.IndirectChecks)));
        Assert.Null(_wanted.Value.Plan.FindError());
    }

    [Fact]
    public async Task An_invalid_configuration_is_reported_with_its_line_and_not_searched()
    {
        var form = RenderForm();

        await Find(form, TuneTestIds.Text).InputAsync("gossip_lan {\n  probe_timout = \"2s\"\n}");
        await form.Find("form").SubmitAsync();

        var notes = Find(form, TuneTestIds.Notes).TextContent;
        Assert.Contains("line 2", notes, StringComparison.Ordinal);
        Assert.Contains("did you mean probe_timeout?", notes, StringComparison.Ordinal);
        Assert.Equal(TuneText.InvalidText, Find(form, TuneTestIds.Error).TextContent);
        Assert.Null(_wanted);
    }

    [Fact]
    public void A_binary_file_changes_nothing()
    {
        var form = RenderForm();
        var before = Find(form, TuneTestIds.Text).GetAttribute("value");

        form.FindComponent<InputFile>().UploadFiles(
            InputFileContent.CreateFromBinary([0xFF, 0x00, 0x80, 0x7B], "agent.hcl"));

        form.WaitForAssertion(() => Assert.Equal(TuneText.NoText, Find(form, TuneTestIds.Error).TextContent));
        Assert.Equal(before, Find(form, TuneTestIds.Text).GetAttribute("value"));
    }

    [Fact]
    public void A_text_of_the_visitor_is_not_shown_as_an_example_for_another_program()
    {
        var form = RenderForm();

        form.FindComponent<InputFile>().UploadFiles(
            InputFileContent.CreateFromText("cluster-enabled yes\ncluster-node-timeout 7000\n", "redis.conf"));

        form.WaitForAssertion(() => Assert.Equal(
            TuneText.OwnText, form.FindComponent<SelectField<string>>().Instance.Value));
    }

    [Fact]
    public async Task A_preset_brings_its_text_and_its_pool()
    {
        var form = RenderForm();

        await ChooseAsync(form, TuneTestIds.Preset, "Consul, WAN");
        await form.Find("form").SubmitAsync();

        Assert.Equal(TimeSpan.FromSeconds(5), _wanted!.Value.Plan.Options.ProbeInterval);
    }

    [Theory]
    [InlineData(double.NaN, 20, "Packet loss")]
    [InlineData(101, 20, "Packet loss")]
    [InlineData(2, 1e300, "Detect crashes within")]
    [InlineData(2, 0, "Detect crashes within")]
    public void Numbers_out_of_range_are_named(double loss, double within, string field)
    {
        var draft = new TuneDraft { LossPercent = loss, DetectWithinSeconds = within };

        Assert.Null(draft.Plan(draft.Configuration, out var error));
        Assert.StartsWith(field, error, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_safe_file_the_answer_lists_the_settings_and_saves_nothing()
    {
        var change = new ConfigurationChange(MembershipOptions.Lan, [new("probe_interval", "1s", "500ms")], null, []);

        var answer = Render<TuneAnswer>(parameters => parameters
            .Add(it => it.Picture, Lossy.Value).Add(it => it.Change, change).Add(it => it.Links, Links));

        Assert.Equal(TuneText.NotWritten, Find(answer, TuneTestIds.NotWritten).TextContent);
        Assert.Equal("+probe_interval = 500ms", answer.Find("ins").TextContent);
        Assert.Equal(TuneText.CopySettings, Assert.Single(answer.FindAll("button")).TextContent.Trim());
    }

    [Fact]
    public void The_profiles_of_Serf_are_compared_by_name()
    {
        var serf = GossipConfiguration.Read("""{ "profile": "wan", "node_name": "a" }""");
        var picture = TuningPicture.Of(TuningRig.Finish(
            TuningRig.Plan(seconds: 10) with { Options = serf.Options, Profiles = serf.Profiles }));

        var table = Render<TuneComparison>(parameters => parameters
            .Add(it => it.Picture, picture).Add(it => it.Links, Links));

        var names = table.FindAll("thead th").Skip(1).Select(cell => cell.TextContent);
        Assert.Equal(["lan, the best", "wan, yours", "local"], names);
    }

    [Fact]
    public void The_heat_map_shows_the_grid_and_the_folded_details_show_every_setting()
    {
        var picture = Lossy.Value;

        var details = Render<TuneDetails>(
            parameters => parameters.Add(it => it.Picture, picture).Add(it => it.Links, Links));
        var map = Render<TuneHeatMap>(
            parameters => parameters.Add(it => it.Picture, picture).Add(it => it.Links, Links));

        Assert.Empty(details.FindAll("details[open]"));
        Assert.Equal(picture.Ranked.Count, details.FindAll(".for-desktop svg a").Count);
        Assert.Equal(picture.Ranked.Count, details.FindAll(".for-phone svg a").Count);
        Assert.Equal(picture.Ranked.Count, details.FindAll("tbody tr").Count);
        Assert.Equal(16, map.FindAll("td a").Count);
        Assert.Contains("yours", map.Find("a.above.named").TextContent, StringComparison.Ordinal);
    }

    private static TuningPicture Search(TuneDraft draft) =>
        TuningPicture.Of(TuningRig.Finish(draft.Plan(draft.Configuration, out _)!));

    private IRenderedComponent<TuneAnswer> RenderAnswer(TuningPicture picture, GossipConfiguration configuration) =>
        Render<TuneAnswer>(parameters => parameters.Add(it => it.Picture, picture).Add(it => it.Links, Links)
            .Add(it => it.Change, ConfigurationChange.Of(configuration, picture.Best!.Candidate.Options)));

    private IRenderedComponent<TuneForm> RenderForm()
    {
        Renderer.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        return Render<TuneForm>(parameters => parameters.Add(it => it.Submitted, wanted => _wanted = wanted));
    }
}
