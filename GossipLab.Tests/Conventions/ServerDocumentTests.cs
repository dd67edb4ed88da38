using GossipLab.Tests.TestKit;
using GossipLab.Web.Server;

namespace GossipLab.Tests.Conventions;

/// <summary>docs/guide/SERVER.md lists every setting.</summary>
public sealed class ServerDocumentTests
{
    [Fact]
    public void Every_setting_is_explained_with_its_default()
    {
        var document = Repository.Read("docs/guide/SERVER.md");

        Faults.AssertNone(ServerSetting.All.Where(setting => !document.Contains($"| `{setting.Flag}` | "
            + (setting.ValueIn(new ServerOptions()) is { Length: > 0 } value ? $"`{value}` |" : "none |")))
            .Select(setting => $"| `{setting.Flag}` | `{setting.ValueIn(new ServerOptions())}` |"));
    }
}
