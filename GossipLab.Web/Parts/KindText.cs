using GossipLab.Web.RealClusters;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Parts;

/// <summary>Converts the kind of real nodes to text.</summary>
internal static class KindText
{
    /// <summary>Returns the text for a kind, for example <c>processes</c>.</summary>
    public static string Of(NodeKind kind) => kind switch
    {
        NodeKind.Processes => UiText.Real.Processes.ToLowerInvariant(),
        NodeKind.InProcess => UiText.Real.InProcess.ToLowerInvariant(),
        _ => UiText.Real.Watched,
    };
}
