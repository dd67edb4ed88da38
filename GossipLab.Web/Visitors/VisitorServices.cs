using System.Diagnostics.CodeAnalysis;
using System.Security.Claims;
using GossipLab.Labs.Visitors;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.DataProtection;

namespace GossipLab.Web.Visitors;

/// <summary>Registers the <see cref="Visitor"/> of requests, circuits and hubs.</summary>
internal static class VisitorServices
{
    /// <summary>Adds the services.</summary>
    /// <param name="services">The service collection.</param>
    /// <param name="everybodyIsTeacher">Whether all visitors have the permissions of a teacher.</param>
    public static void AddVisitors(this IServiceCollection services, bool everybodyIsTeacher)
    {
        services.AddScoped<Visitor>();
        services.AddHttpContextAccessor().AddScoped<BrowserPreferences>();
        services.AddScoped<CircuitHandler, VisitorCircuit>();
        services.AddSingleton(provider =>
            new VisitorCookie(provider.GetRequiredService<IDataProtectionProvider>(), everybodyIsTeacher));
    }

    /// <summary>Identifies the visitor of each request; must run after authentication.</summary>
    public static void UseVisitors(this WebApplication app) =>
        app.Use(app.Services.GetRequiredService<VisitorCookie>().InvokeAsync);
}

/// <summary>
/// Sets the <see cref="Visitor"/> of a circuit before its first component is created, and updates it when the browser
/// connects or disconnects, or when the visitor signs out on another page.
/// </summary>
[SuppressMessage("Usage", "BL0013", Justification = "A sign-in loads a new page, and SignIns reports a sign-out.")]
internal sealed class VisitorCircuit(
    Visitor visitor, AuthenticationStateProvider state, SignIns signIns, IServiceProvider services) : CircuitHandler
{
    private string? _signIn;

    public override async Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        services.GetRequiredService<BrowserPreferences>(); // Reads its cookies while the request is known.
        var user = (await state.GetAuthenticationStateAsync()).User;
        _signIn = user.FindFirstValue(SignIns.SignInClaim);
        visitor.SetUser(user);
        signIns.Ended += OnEnded;
        if (signIns.HasEnded(user))
        {
            visitor.SignOut();
        }
    }

    public override Task OnCircuitClosedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        signIns.Ended -= OnEnded;
        return Task.CompletedTask;
    }

    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        visitor.IsConnected = true;
        return Task.CompletedTask;
    }

    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        visitor.IsConnected = false;
        return Task.CompletedTask;
    }

    private void OnEnded(string signIn)
    {
        if (signIn == _signIn)
        {
            visitor.SignOut();
        }
    }
}
