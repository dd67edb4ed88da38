using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Launch;

/// <summary>Asks for the address of a running cluster, and for the secrets that it needs.</summary>
public sealed partial class AttachForm
{
    private static readonly Choice<WatchedProgram>[] Programs =
    [
        new(WatchedProgram.Memberlist, AttachText.Memberlist, LaunchTestIds.AttachMemberlist),
        new(WatchedProgram.Redis, AttachText.Redis, LaunchTestIds.AttachRedis),
        new(WatchedProgram.GossipLab, AttachText.GossipLab, LaunchTestIds.AttachGossipLab),
    ];

    private static readonly SelectOption<MembershipPreset?>[] Presets =
    [
        new(null, AttachText.ProgramDefaults), new(MembershipPreset.Lan, LaunchText.Lan),
        new(MembershipPreset.Local, LaunchText.Local), new(MembershipPreset.Wan, LaunchText.Wan),
    ];

    private WatchedProgram _program = WatchedProgram.Memberlist;
    private string _address = "";
    private string _secret = "";
    private string _label = "";
    private string _user = "";
    private bool _usesTls;
    private bool _isGossipOnly;
    private string _certificates = "";
    private string _agents = "";
    private string _agentKey = "";
    private MembershipPreset? _settings;

    [Parameter]
    public bool IsBusy { get; set; }

    /// <summary>The reason why the last request failed; null if there is none.</summary>
    [Parameter]
    public string? Error { get; set; }

    [Parameter]
    public EventCallback<WatchRequest> Wanted { get; set; }

    [Parameter]
    public EventCallback Cancelled { get; set; }

    private string Example => $"127.0.0.1:{_program.Query.DefaultPort}";

    private string AddressHint => _program.Query.UsesPassword ? AttachText.RedisAddressHint : AttachText.AddressHint;

    private string AccessText => _program.Query switch
    {
        { UsesSwim: true } => AttachText.EncryptedOrLabelled,
        { UsesPassword: true } => AttachText.WithPassword,
        _ => AttachText.WithSecret,
    };

    private string SecretText => _program.Query switch
    {
        { UsesSwim: true } => AttachText.Key,
        { UsesPassword: true } => AttachText.Password,
        _ => AttachText.Secret,
    };

    // A secret of one program must not be sent to another.
    private void Choose(WatchedProgram program)
    {
        _program = program;
        _secret = "";
        _label = "";
        _user = "";
        _agents = "";
        _agentKey = "";
        _certificates = "";
    }

    private Task AttachAsync() => Wanted.InvokeAsync(new WatchRequest(_program, _address)
    {
        Secret = _secret, Label = _label, User = _user, AgentAddresses = _agents, AgentKey = _agentKey,
        Settings = _settings, UsesTls = _usesTls, Certificates = _certificates, IsGossipOnly = _isGossipOnly,
    });
}
