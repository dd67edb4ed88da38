using System.Net;
using System.Security.Claims;
using System.Text.RegularExpressions;
using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Web.Server;

/// <summary>
/// On a server with sign-in, all visitors can use lessons and labs, but only teachers can use real nodes.
/// </summary>
[RealTime]
public sealed partial class SignInTests : IDisposable
{
    private const string Password = "correct horse";

    private readonly ServerFolder _folder = new();
    private readonly string _file = Path.GetTempFileName();
    private readonly SocketsHttpHandler _connections = new() { UseProxy = false };
    private readonly HttpClient _browser;
    private readonly CancellationToken _cancel = TestContext.Current.CancellationToken;

    public SignInTests()
    {
        File.WriteAllText(_file, Password + "\n");
        _browser = new HttpClient(_connections);
    }

    public void Dispose()
    {
        _browser.Dispose();
        _connections.Dispose();
        _folder.Dispose();
        File.Delete(_file);
    }

    [Fact]
    public async Task Without_the_password_labs_are_available_and_real_nodes_are_not()
    {
        await using var server = WithPassword();

        Assert.Equal(HttpStatusCode.OK, (await _browser.GetAsync(new Uri(server.Address, "/lab"), _cancel)).StatusCode);
        Assert.False(await HasRealNodesAsync(server));
    }

    [Fact]
    public async Task The_password_gives_real_nodes_until_the_teacher_signs_out()
    {
        await using var server = WithPassword();

        Assert.Contains("not the teacher password", await PostAsync(server, "sign-in", "wrong horse"));
        Assert.False(await HasRealNodesAsync(server));
        await PostAsync(server, "sign-in", Password);
        Assert.True(await HasRealNodesAsync(server));
        await PostAsync(server, "sign-out");
        Assert.False(await HasRealNodesAsync(server));
    }

    [Fact]
    public async Task A_copied_cookie_is_refused_after_signing_out()
    {
        await using var server = WithPassword();
        await PostAsync(server, "sign-in", Password);
        var copy = _connections.CookieContainer.GetCookies(server.Address);
        await PostAsync(server, "sign-out");
        _connections.CookieContainer.Add(server.Address, copy);

        Assert.False(await HasRealNodesAsync(server));
    }

    [Fact]
    public async Task A_copied_cookie_is_still_refused_after_a_restart()
    {
        await using (var server = WithPassword())
        {
            await PostAsync(server, "sign-in", Password);
        }

        await using (var second = WithPassword())
        {
            Assert.True(await HasRealNodesAsync(second));
            var copy = _connections.CookieContainer.GetCookies(second.Address)
                .Select(cookie => new Cookie(cookie.Name, cookie.Value, "/")).ToList();
            await PostAsync(second, "sign-out");
            copy.ForEach(cookie => _connections.CookieContainer.Add(second.Address, cookie));
        }

        await using var third = WithPassword();
        Assert.False(await HasRealNodesAsync(third));
    }

    [Fact]
    public async Task A_teacher_signs_in_although_no_key_can_be_stored()
    {
        await using var server = WithPassword(keyFolder: Path.Combine(_file, "keys"));

        await PostAsync(server, "sign-in", Password);

        Assert.True(await HasRealNodesAsync(server));
    }

    [Fact]
    public void A_sign_in_above_the_limit_ends_the_oldest_one()
    {
        var keys = Directory.CreateTempSubdirectory();
        var signIns = new SignIns(keys, NullLogger.Instance, maxCount: 1);

        ClaimsPrincipal[] users =
            [new(new ClaimsIdentity([signIns.Begin()])), new(new ClaimsIdentity([signIns.Begin()]))];

        Assert.Equal([true, false], users.Select(signIns.HasEnded));
        keys.Delete(recursive: true);
    }

    [Fact]
    public async Task A_new_password_ends_the_sign_ins_with_the_old_one()
    {
        var keys = Directory.CreateTempSubdirectory();
        try
        {
            await using (var server = WithPassword(keys.FullName))
            {
                await PostAsync(server, "sign-in", Password);
            }

            await using (var same = WithPassword(keys.FullName))
            {
                Assert.True(await HasRealNodesAsync(same));
            }

            await File.WriteAllTextAsync(_file, "another horse\n", _cancel);
            await using var changed = WithPassword(keys.FullName);
            Assert.False(await HasRealNodesAsync(changed));
        }
        finally
        {
            keys.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task After_ten_attempts_the_right_password_has_to_wait_too()
    {
        await using var server = WithPassword();
        for (var attempt = 0; attempt < 10; attempt++)
        {
            await PostAsync(server, "sign-in", "wrong horse");
        }

        Assert.Contains("Too many attempts", await PostAsync(server, "sign-in", Password));
        Assert.False(await HasRealNodesAsync(server));
    }

    [Theory]
    [InlineData("ada@school.example", true)]
    [InlineData("pupil@school.example", false)]
    public async Task An_account_of_a_provider_signs_in_when_it_is_listed(string email, bool isTeacher)
    {
        await using var provider = await AccountProvider.StartAsync(email);
        await using var server = new LabServer(builder => builder
            .UseSetting("teacher-open-id-authority", provider.Authority)
            .UseSetting("teacher-open-id-client-id", AccountProvider.ClientId)
            .UseSetting("teacher-open-id-accounts", "ada@school.example, head@school.example"));

        using var answer = await _browser.GetAsync(new Uri(server.Address, "/sign-in/account"), _cancel);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal(isTeacher ? "/" : "/sign-in", answer.RequestMessage!.RequestUri!.AbsolutePath);
        Assert.Equal(isTeacher, await HasRealNodesAsync(server));
    }

    private LabServer WithPassword(string? keyFolder = null) => new(builder => builder
        .UseSetting("teacher-password-file", _file).UseSetting(ServerFolder.Setting, keyFolder ?? _folder.Path));

    private async Task<bool> HasRealNodesAsync(LabServer server)
    {
        var page = await _browser.GetStringAsync(new Uri(server.Address, "/real"), _cancel);
        Assert.NotEqual(page.Contains("data-testid=\"real-start\""), page.Contains("data-testid=\"no-real\""));
        return page.Contains("data-testid=\"real-start\"", StringComparison.Ordinal);
    }

    private async Task<string> PostAsync(LabServer server, string form, string? password = null)
    {
        var address = new Uri(server.Address, "/sign-in");
        var token = AntiforgeryToken().Match(await _browser.GetStringAsync(address, _cancel)).Groups[1].Value;
        using var content = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["_handler"] = form, ["__RequestVerificationToken"] = token, ["Password"] = password ?? "",
        });
        using var answer = await _browser.PostAsync(address, content, _cancel);
        return await answer.Content.ReadAsStringAsync(_cancel);
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\" value=\"([^\"]+)\"")]
    private static partial Regex AntiforgeryToken();
}
