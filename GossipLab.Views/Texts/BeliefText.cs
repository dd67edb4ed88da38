using GossipLab.Labs.Clusters;

namespace GossipLab.Views.Texts;

/// <summary>Converts beliefs to text.</summary>
internal static class BeliefText
{
    /// <summary>Returns the text for a belief.</summary>
    public static string Of(ObservedBelief belief) => belief switch
    {
        ObservedBelief.Alive => UiText.Belief.Alive,
        ObservedBelief.Suspect => UiText.Belief.Suspect,
        ObservedBelief.Dead => UiText.Belief.Dead,
        ObservedBelief.Left => UiText.Belief.Left,
        ObservedBelief.Absent => UiText.Belief.Absent,
        _ => UiText.Belief.Unknown,
    };

    /// <summary>Returns how many nodes hold each belief, for example <c>3 dead, 1 alive</c>.</summary>
    public static string Of(BeliefCounts counts)
    {
        (ObservedBelief Belief, int Count)[] all =
        [
            (ObservedBelief.Alive, counts.Alive), (ObservedBelief.Suspect, counts.Suspect),
            (ObservedBelief.Dead, counts.Dead), (ObservedBelief.Left, counts.Left),
            (ObservedBelief.Absent, counts.Absent), (ObservedBelief.Unknown, counts.Unknown),
        ];
        return string.Join(", ", all.Where(one => one.Count > 0)
            .Select(one => FormattableString.Invariant($"{one.Count} {Of(one.Belief)}")));
    }
}
