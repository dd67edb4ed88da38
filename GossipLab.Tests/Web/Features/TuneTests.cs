using Bunit;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Services.Tuning;
using GossipLab.Tests.Analysis.Tuning;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Tune;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;

namespace GossipLab.Tests.Web.Features;

public sealed class TuneTests : MudContext
{
    private (TuningPlan Plan, GossipConfiguration Configuration)? _wanted;

    [Fact]
    public void Every_preset_is_valid_and_includes_the_defaults_of_memberlist()
    {
        foreach (var preset in TunePreset.All)
        {
            var read = GossipConfiguration.Read(preset.Text, preset.Pool);

            Assert.True(read.IsValid, preset.Name);
            Assert.Equal(read.Program == GossipProgram.Nomad ? 1 : 0, // Its settings cannot be changed.
                read.Notes.Count(note => note.Kind == ConfigurationNoteKind.Warning));
        }

        Assert.Equal(3, TunePreset.All.Count(preset => preset.Name.StartsWith("memberlist", StringComparison.Ordinal)));
    }

    [Fact]
    public void Every_program_that_logs_can_name_has_a_preset_with_the_settings_of_its_replay() =>
        Assert.All(LogProgram.All, program =>
        {
            var preset = Assert.Single(TunePreset.All, one => one.Name == program.Name);
            Assert.Equal(program.Options, GossipConfiguration.Read(preset.Text, preset.Pool).Options);
        });

    [Fact]
    public void The_answer_names_the_settings_tried_the_runs_needed_and_the_range_that_does_not_help()
    {
        var draft = new TuneDraft
        {
            Text = "gossip_lan {\n  probe_interval = \"1s\"\n  probe_timeout = \"1s\"\n}",
            Nodes = 4,
            SlowByMs = 10_000,
        };
        var picture = TuningPicture.Of(TuningRig.Finish(draft.Plan(draft.Configuration, out _)!));

        var text = Render<TuneAnswer>(parameters => parameters.Add(it => it.Picture, picture)
            .Add(it => it.Snippet, "").Add(it => it.LinkOf, (_, run) => $"/{run}")).Markup;

        Assert.Matches("2[0-9] settings tried: probe interval 250ms to 2s, probe timeout 125ms to 1s", text);
        Assert.Matches("To confirm at most 1 false death per day, 2,157 runs without any are needed", text);
        Assert.Matches("No timeout helps the overloaded nodes: with probe interval 250ms to 2s, ", text);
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
    public async Task A_preset_brings_its_text_and_its_pool()
    {
        var form = RenderForm();

        await ChooseAsync(form, TuneTestIds.Preset, "Consul, WAN");
        await form.Find("form").SubmitAsync();

        Assert.Equal(TimeSpan.FromSeconds(5), _wanted!.Value.Plan.Options.ProbeInterval);
    }

    [Theory]
    [InlineData(double.NaN, 20, "Datagram loss")]
    [InlineData(101, 20, "Datagram loss")]
    [InlineData(2, 1e300, "Detect crashes within")]
    [InlineData(2, 0, "Detect crashes within")]
    public void Numbers_out_of_range_are_named(double loss, double within, string field)
    {
        var draft = new TuneDraft { LossPercent = loss, DetectWithinSeconds = within };

        Assert.Null(draft.Plan(draft.Configuration, out var error));
        Assert.StartsWith(field, error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_answer_states_its_confidence_and_links_to_its_runs()
    {
        var picture = TuningPicture.Of(TuningRig.Finish(TuningRig.Plan(seconds: 30) with { Runs = 600 }));

        var answer = Render<TuneAnswer>(parameters => parameters
            .Add(it => it.Picture, picture)
            .Add(it => it.Snippet, "gossip_lan {}")
            .Add(it => it.LinkOf, (finding, run) => $"/tune/x/run/{finding.Candidate.Index}/{run}"));

        var text = Find(answer, TuneTestIds.Answer).TextContent;
        Assert.Contains("Keep your settings", text, StringComparison.Ordinal);
        Assert.Contains("rule of three, 95 %", text, StringComparison.Ordinal);
        Assert.Contains("Model: by memberlist's formula a suspicion lasts 4.0 s to 24.0 s", text);
        Assert.StartsWith("/tune/x/run/0/", answer.Find("a").GetAttribute("href"), StringComparison.Ordinal);
        Assert.Equal("gossip_lan {}", Find(answer, TuneTestIds.Snippet).TextContent);
    }

    [Fact]
    public void Without_a_safe_file_the_answer_lists_the_settings_and_saves_nothing()
    {
        var answer = Render<TuneAnswer>(parameters => parameters
            .Add(it => it.Picture, TuningPicture.Of(TuningRig.Finish(TuningRig.Plan(seconds: 5))))
            .Add(it => it.Snippet, null)
            .Add(it => it.Changes, [new SettingChange("probe_interval", "1s", "500ms")])
            .Add(it => it.LinkOf, (_, _) => "/tune"));

        Assert.Equal(TuneText.NotWritten, Find(answer, TuneTestIds.NotWritten).TextContent);
        Assert.Equal("probe_interval = 500ms", Find(answer, TuneTestIds.Snippet).TextContent);
        Assert.Equal(TuneText.Copy, Assert.Single(answer.FindAll("button")).TextContent.Trim());
    }

    [Fact]
    public void The_profiles_of_Serf_are_compared_by_name()
    {
        var serf = GossipConfiguration.Read("""{ "profile": "wan", "node_name": "a" }""");
        var picture = TuningPicture.Of(TuningRig.Finish(
            TuningRig.Plan(seconds: 10) with { Options = serf.Options, Profiles = serf.Profiles }));

        var table = Render<TuneComparison>(parameters => parameters
            .Add(it => it.Picture, picture).Add(it => it.LinkOf, (_, run) => $"/{run}"));

        var names = table.FindAll("thead th").Skip(2).Select(cell => cell.TextContent);
        Assert.Equal(["lan, the best", "wan, yours", "local"], names);
    }

    [Fact]
    public void The_drawing_the_region_and_the_table_show_every_setting()
    {
        var picture = TuningPicture.Of(TuningRig.Finish(TuningRig.Plan(seconds: 3.5)));
        Func<CandidateResult, int, string> link = (finding, run) => $"/tune/x/run/{finding.Candidate.Index}/{run}";

        var chart = Render<TuneChart>(
            parameters => parameters.Add(it => it.Picture, picture).Add(it => it.LinkOf, link));
        var region = Render<TuneRegion>(
            parameters => parameters.Add(it => it.Picture, picture).Add(it => it.LinkOf, link));

        Assert.Equal(picture.Ranked.Count, chart.FindAll("svg a").Count);
        Assert.Equal(picture.Ranked.Count, chart.FindAll("tbody tr").Count);
        Assert.Equal(picture.Ranked.Count(finding => finding.Candidate.IsOnGrid), region.FindAll("td a").Count);
        Assert.Contains("yours", region.Find("table").TextContent, StringComparison.Ordinal);
    }

    private IRenderedComponent<TuneForm> RenderForm()
    {
        Renderer.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        return Render<TuneForm>(parameters => parameters.Add(it => it.Submitted, wanted => _wanted = wanted));
    }
}
