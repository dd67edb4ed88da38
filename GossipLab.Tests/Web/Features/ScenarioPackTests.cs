using System.Buffers.Text;
using System.IO.Compression;
using System.Text;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;

namespace GossipLab.Tests.Web.Features;

/// <summary>Scenarios compressed into links, including malicious ones.</summary>
public sealed class ScenarioPackTests
{
    [Fact]
    public void A_packed_scenario_is_unpacked_unchanged()
    {
        var scenario = ScenarioLibrary.All[5].Scenario;

        var text = ScenarioPack.Pack(scenario);
        var isRead = ScenarioPack.TryUnpack(text!, out var read, out _); // A library scenario is short enough.

        Assert.True(isRead);
        Assert.Equal(ScenarioJson.Write(scenario), ScenarioJson.Write(read!)); // Not null: it was read.
    }

    [Theory]
    [InlineData("")]
    [InlineData("not base64url!")]
    [InlineData("AAAA")]
    public void Text_that_is_not_a_packed_scenario_is_refused(string text)
    {
        var isRead = ScenarioPack.TryUnpack(text, out var scenario, out var error);

        Assert.False(isRead);
        Assert.Null(scenario);
        Assert.NotNull(error);
    }

    [Fact]
    public void A_faulty_scenario_is_refused_with_its_paths()
    {
        var isRead = ScenarioPack.TryUnpack(Packed("""{"gossiplab":1,"nodes":-4}"""), out _, out var error);

        Assert.False(isRead);
        Assert.Contains("$.nodes", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Text_that_unpacks_to_more_than_the_maximum_file_size_is_refused()
    {
        var bomb = Packed(new string(' ', ScenarioJson.MaxBytes + 1));

        Assert.True(bomb.Length <= ScenarioPack.MaxLength);
        Assert.False(ScenarioPack.TryUnpack(bomb, out _, out _));
    }

    private static string Packed(string json)
    {
        using var packed = new MemoryStream();
        using (var deflate = new DeflateStream(packed, CompressionLevel.SmallestSize, leaveOpen: true))
        {
            deflate.Write(Encoding.UTF8.GetBytes(json));
        }

        return Base64Url.EncodeToString(packed.ToArray());
    }
}
