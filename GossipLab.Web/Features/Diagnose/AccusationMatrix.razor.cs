using GossipLab.Analysis.Diagnosis;
using GossipLab.Views.Texts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>A table of how often each member had a problem with each other member.</summary>
public sealed partial class AccusationMatrix
{
    /// <summary>Maximum number of members in the table. Those with the most problems are shown.</summary>
    public const int MaxMembers = 24;

    private int[] _members = [];
    private int _hidden;
    private int _most;
    private bool _hasSuspicions;

    /// <summary>The log with the names of the members.</summary>
    [Parameter, EditorRequired]
    public ClusterLog Log { get; set; } = null!;

    /// <summary>The counts.</summary>
    [Parameter, EditorRequired]
    public AccusationTable Table { get; set; } = null!;

    protected override void OnParametersSet()
    {
        var involved = Enumerable.Range(0, Log.Members.Count)
            .Where(member => Table.MadeBy(member) != default || Table.ReceivedBy(member) != default)
            .OrderByDescending(member => Total(Table.MadeBy(member)) + Total(Table.ReceivedBy(member))).ToList();
        _members = [.. involved.Take(MaxMembers).Order()];
        _hidden = involved.Count - _members.Length;
        _hasSuspicions = _members.Any(member => Table.MadeBy(member).Suspicions > 0);
        _most = _members.SelectMany(_ => _members, (left, right) => Shown(Table.Between(left, right)))
            .DefaultIfEmpty(0).Max();
    }

    private static int Total(Accusations count) => count.FailedPings + count.Suspicions;

    private string NameOf(int member) => Log.Members[member].Name;

    // Suspicions are what leads to deaths. Without any, pings without an answer show which links are bad.
    private int Shown(Accusations count) => _hasSuspicions ? count.Suspicions : count.FailedPings;

    private string TextOf(Accusations count) => Shown(count) > 0 ? Numbers.Of(Shown(count)) : "";

    private string LevelOf(Accusations count, bool isSelf) => isSelf ? "self" : Shown(count) switch
    {
        0 => "",
        var shown when shown * 3 > _most * 2 => "level-3",
        var shown when shown * 3 > _most => "level-2",
        _ => "level-1",
    };
}
