using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Parameters;

namespace GossipLab.Tests.Web.Features;

/// <summary>The content of the parameters panel.</summary>
public sealed class ParameterDraftTests
{
    [Fact]
    public void A_new_draft_equals_the_run()
    {
        var draft = Draft(new Scenario());

        Assert.True(draft.IsValid);
        Assert.Equal(0, draft.ChangeCount);
    }

    [Fact]
    public void A_changed_setting_is_counted_and_written()
    {
        var draft = Draft(new Scenario());

        draft.SetText(Field("fan-out"), "3");

        Assert.Equal(1, draft.ChangeCount);
        Assert.Equal(3, draft.Edited.Node.Dissemination.FanOut);
        Assert.Equal(2, draft.Running.Node.Dissemination.FanOut);
    }

    [Theory]
    [InlineData("17")]
    [InlineData("0")]
    [InlineData("2.5")]
    [InlineData("many")]
    [InlineData("")]
    public void Invalid_input_stays_in_its_field_with_the_valid_range(string text)
    {
        var draft = Draft(new Scenario());

        draft.SetText(Field("fan-out"), text);

        Assert.False(draft.IsValid);
        Assert.Equal(text, draft.TextOf(Field("fan-out")));
        Assert.Equal("Must be a whole number from 1 to 16.", draft.ErrorOf(Field("fan-out")));
        Assert.Equal(2, draft.Edited.Node.Dissemination.FanOut);
    }

    [Fact]
    public void Too_many_nodes_for_their_membership_are_explained_beside_their_number()
    {
        var draft = Draft(new Scenario { Node = GossipNodeOptions.Swim });

        draft.SetText(Field("nodes"), "200,000");

        Assert.False(draft.IsValid);
        Assert.Contains("with this membership", draft.ErrorOf(Field("nodes")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("swim", "at most 4,000 nodes with a failure detector")]
    [InlineData("redis", "at most 2,000 nodes with this membership")]
    [InlineData("akka", "at most 500 nodes with this membership")]
    [InlineData("cassandra", "at most 500 nodes with this membership")]
    [InlineData("list", null)]
    public void More_nodes_than_the_server_allows_are_refused_before_the_run_starts(string membership, string? error)
    {
        var draft = Draft(MembershipChoice.With(new Scenario(), membership));
        Assert.Equal(error, draft.ErrorWith(Field("nodes"), "10,000"));

        draft.SetText(Field("nodes"), "10,000");

        Assert.Equal(error, draft.ErrorOf(Field("nodes")));
        Assert.Equal(error is null, draft.IsValid);
    }

    [Fact]
    public void An_error_of_two_settings_is_shown_at_one_of_them()
    {
        var draft = Draft(new Scenario { Node = GossipNodeOptions.Swim });

        draft.SetText(Field("probe-timeout"), "2000");

        Assert.False(draft.IsValid);
        Assert.NotNull(draft.ErrorOf(Field("probe-timeout")));
    }

    [Fact]
    public void An_error_that_belongs_to_no_setting_is_shown_too()
    {
        var library = ScenarioLibrary.Find("partition-heal")!.Scenario; // A library scenario.
        var draft = Draft(library);

        draft.SetText(Field("nodes"), "4");

        Assert.False(draft.IsValid);
        Assert.Contains("$.commands[", draft.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_preset_replaces_only_its_own_settings()
    {
        var draft = Draft(new Scenario { Nodes = 24 });
        draft.SetText(Field("fan-out"), "99");

        draft.ApplyPreset(ParameterPreset.All.First(preset => preset.Id == "wan").Apply);

        Assert.True(draft.IsValid);
        Assert.Equal(24, draft.Edited.Nodes);
        Assert.Equal(MembershipOptions.Wan, draft.Edited.Node.Membership);
    }

    [Fact]
    public void Every_setting_reads_back_what_it_wrote()
    {
        var scenario = new Scenario { Node = GossipNodeOptions.Swim };
        foreach (var field in ParameterCatalog.All)
        {
            var text = field.Read(scenario);

            Assert.Equal(text, field.Read(field.TryWrite(scenario, text)!)); // Its own text is valid input.
        }
    }

    [Fact]
    public void Every_setting_has_a_unique_name_and_a_description()
    {
        Assert.Equal(ParameterCatalog.All.Count, ParameterCatalog.All.Select(field => field.Id).Distinct().Count());
        Assert.All(ParameterCatalog.All, field => Assert.EndsWith(".", field.Hint, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("list")]
    [InlineData("swim")]
    [InlineData("swim-suspicion")]
    [InlineData("swim-lifeguard")]
    [InlineData("heartbeat")]
    public void Each_membership_choice_is_recognized(string choice)
    {
        var scenario = MembershipChoice.With(new Scenario(), choice);

        Assert.Equal(choice, MembershipChoice.Of(scenario));
        Assert.Empty(ScenarioValidator.Validate(scenario));
    }

    private static ParameterDraft Draft(Scenario running) =>
        new(running, new LabLimits { MaxNodesWithTables = 4_000 });

    private static ParameterField Field(string id) => ParameterCatalog.All.First(field => field.Id == id);
}
