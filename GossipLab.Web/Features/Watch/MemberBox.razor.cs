using GossipLab.Operations.RealClusters.Joining;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Watch;

/// <summary>Lets the visitor join a watched cluster as a member, share a value, and leave.</summary>
public sealed partial class MemberBox
{
    private bool _isAsking;
    private bool _isBusy;
    private string? _problem;
    private long? _value;

    /// <summary>
    /// GossipLab as a member of the cluster; null if it cannot join, or the visitor cannot control it.
    /// </summary>
    [Parameter]
    public JoinedMember? Member { get; set; }

    /// <summary>The present state of the member; null while GossipLab only watches.</summary>
    [Parameter]
    public MemberStatus? Status { get; set; }

    /// <summary>The program of the cluster, for the effects of a join.</summary>
    [Parameter]
    public string? Program { get; set; }

    private async Task JoinAsync()
    {
        _isBusy = true;
        _problem = null;
        _problem = Member is null ? null : (await Member.JoinAsync())?.Text;
        _isBusy = false;
        _isAsking = _problem is not null;
    }

    private async Task LeaveAsync()
    {
        _isBusy = true;
        _problem = null;
        await (Member?.LeaveAsync() ?? Task.CompletedTask);
        _isBusy = false;
    }

    private async Task SendAsync() =>
        _problem = Member is null || _value is not { } value ? null : (await Member.SetValueAsync(value))?.Text;
}
