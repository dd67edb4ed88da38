using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Scenarios;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages;

/// <summary>
/// The lab of a page: opens, reuses or restores it, and keeps the reason if the server refuses. The directory owns the
/// lab and closes it when nobody watches it. Prerendered pages are discarded after the response, so they open none.
/// </summary>
/// <param name="labs">The labs of the server.</param>
/// <param name="visitor">The visitor on the page.</param>
internal sealed class PageLab(LabDirectory labs, Visitor visitor)
{
    /// <summary>The lab; null before it is opened, and after a refusal.</summary>
    public Lab? Lab { get; private set; }

    /// <summary>Why there is no lab, and what to do; null if nothing was refused.</summary>
    public Refusal? Refusal { get; private set; }

    /// <summary>The text of the refusal; null if nothing was refused.</summary>
    public string? Problem => Refusal?.Text;

    /// <summary>Whether the visitor has asked to run a script. Otherwise no scenario with one is opened.</summary>
    public bool MayRunScript { get; set; }

    /// <summary>Whether the lab was refused because its scenario has a script.</summary>
    public bool IsScriptRefused => Refusal?.Kind == RefusalKind.NotAllowed;

    /// <summary>Takes the lab with an id, if the server has it.</summary>
    public Lab? Find(string? id) => Take(() => labs.Find(id));

    /// <summary>Opens a new lab.</summary>
    public Lab? Open(Scene scene, LabStart start)
    {
        if (scene.Scenario.UserCode?.Script is not null && !MayRunScript)
        {
            Lab = null;
            Refusal = new Refusal(RefusalKind.NotAllowed, PageText.ScriptOnlyInLab);
            return null;
        }

        return Take(() => labs.Open(scene, start, visitor));
    }

    /// <summary>Opens the lab of a link anew.</summary>
    public Lab? Open(LabLink link) => Open(link.Scene, link.Start);

    /// <summary>Opens a new lab. On a full server, takes one that repeats a run for all such visitors.</summary>
    /// <param name="scene">The first scene of a lab of the visitor's own.</param>
    /// <param name="start">How that lab begins.</param>
    /// <param name="repeated">Returns the scene of a shared lab, with its end.</param>
    public Lab? OpenOrShare(Scene scene, LabStart start, Func<Scene> repeated) =>
        Open(scene, start) ?? (IsScriptRefused ? null : Take(() => labs.Share(scene.Scenario, repeated)));

    /// <summary>Shows a scene in the lab of the page. Opens one if there is none, or if it was closed.</summary>
    public async Task<Lab?> ShowAsync(Scene scene, LabStart start)
    {
        if (Find(Lab?.Id) is not { } lab)
        {
            return Open(scene, start);
        }

        if (await lab.SendAsync(new ShowScene(scene, start.IsPlaying)) is not { Refusal: { } refusal })
        {
            return lab;
        }

        Lab = null;
        Refusal = refusal;
        return null;
    }

    /// <summary>Takes the lab that a link names: from the server, from this browser's copy, or a new one.</summary>
    /// <param name="link">The link.</param>
    /// <param name="js">The browser.</param>
    /// <param name="isWanted">Returns whether the page still wants the lab when the browser has answered.</param>
    public async Task<Lab?> RestoreAsync(LabLink link, IJSRuntime js, Func<bool> isWanted)
    {
        if (Find(link.LabId) is { } known)
        {
            return known;
        }

        var saved = await LabBackup.ReadAsync(js, link.LabId);
        if (!isWanted())
        {
            return null;
        }

        return saved is null || link.LabId is not { } id
            ? Open(link) : Take(() => labs.Restore(id, saved, link.IsManual, visitor));
    }

    private Lab? Take(Func<Lab?> open)
    {
        Lab = null;
        Refusal = null;
        try
        {
            Lab = open();
        }
        catch (LabLimitException limit)
        {
            Refusal = new Refusal(RefusalKind.Full, limit.Message);
        }

        return Lab;
    }
}
