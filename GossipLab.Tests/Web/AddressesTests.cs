using GossipLab.Web.Server;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace GossipLab.Tests.Web;

/// <summary>The addresses on which the server listens.</summary>
public sealed class AddressesTests
{
    [Theory]
    [InlineData("http://localhost:5080")]
    [InlineData("http://localhost:9000", "--urls", "http://localhost:9000")]
    [InlineData(null, "--http_ports", "8080")]
    public void A_setting_overrides_the_default_address(string? address, params string[] words)
    {
        var builder = WebApplication.CreateBuilder(words);

        builder.WebHost.UseConfiguredAddresses(builder.Configuration);

        Assert.Equal(address, builder.WebHost.GetSetting(WebHostDefaults.ServerUrlsKey));
    }
}
