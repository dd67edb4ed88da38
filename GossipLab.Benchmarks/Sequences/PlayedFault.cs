namespace GossipLab.Benchmarks.Sequences;

/// <summary>A fault as it really was.</summary>
/// <param name="Step">The step with which it began.</param>
/// <param name="Until">Time of the step that ended it; null if it lasts.</param>
internal sealed record PlayedFault(SequenceStep Step, TimeSpan? Until)
{
    /// <summary>Returns the faults of some steps. A kill ends a freeze.</summary>
    public static List<PlayedFault> Of(SequenceStep[] steps) =>
    [
        .. from one in steps.Index()
           let step = one.Item
           where step.IsCut || step.IsExit || step.Kind == FaultAction.Freeze
           select new PlayedFault(step, steps.Skip(one.Index + 1).FirstOrDefault(later => Ends(later, step))?.At),
    ];

    /// <summary>Returns whether it was there at some time of a period.</summary>
    public bool Overlaps(TimeSpan from, TimeSpan to) => Step.At <= to && !(Until < from);

    /// <summary>Returns whether it keeps a member from running.</summary>
    public bool Stops(int member) => !Step.IsCut && Step.Members[0] == member;

    /// <summary>Returns whether it lies between two members.</summary>
    public bool Separates(int one, int other) => Step.Kind == FaultAction.CutLink
        ? one != other && Step.Members.Contains(one) && Step.Members.Contains(other)
        : Step.IsCut && Step.Members.Contains(one) != Step.Members.Contains(other);

    private static bool Ends(SequenceStep later, SequenceStep step) => step.IsCut
        ? later.Kind == FaultAction.Heal : !later.IsCut && later.Members.SequenceEqual(step.Members);
}
