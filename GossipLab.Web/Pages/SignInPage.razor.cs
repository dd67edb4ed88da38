using GossipLab.Labs.Visitors;
using GossipLab.Views.Links;
using GossipLab.Web.Server;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages;

/// <summary>The page on which a teacher signs in and out. Rendered statically, because it sets a cookie.</summary>
public sealed partial class SignInPage
{
    private PasswordAnswer? _answer;

    /// <summary>The password as entered.</summary>
    [SupplyParameterFromForm]
    public string? Password { get; set; }

    /// <summary>Whether the sign-in with an account was rejected.</summary>
    [SupplyParameterFromQuery(Name = "refused")]
    public bool IsRefused { get; set; }

    [CascadingParameter]
    private HttpContext Http { get; set; } = null!;

    [Inject]
    private ServerOptions Options { get; set; } = null!;

    [Inject]
    private TeacherPassword Teacher { get; set; } = null!;

    [Inject]
    private Visitor Visitor { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string? Problem => _answer switch
    {
        PasswordAnswer.Wrong => AccessText.Wrong,
        PasswordAnswer.TooMany => AccessText.TooMany,
        _ => IsRefused ? AccessText.Refused : null,
    };

    private async Task SignInAsync()
    {
        _answer = Teacher.Check(Password, Http.Connection.RemoteIpAddress);
        if (_answer == PasswordAnswer.Right)
        {
            await SignInServices.SignInAsync(Http);
            Navigation.NavigateTo(PageRoutes.Home);
        }
    }

    private async Task SignOutAsync()
    {
        await SignInServices.SignOutAsync(Http);
        Navigation.NavigateTo(PageRoutes.SignIn);
    }
}
