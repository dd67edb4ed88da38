namespace GossipLab.Analysis.Diagnosis;

/// <summary>What the reports of a log show about its clock.</summary>
internal enum SkewKind
{
    /// <summary>None is at the time of the others, but they are too few to rule out a freeze or a cut.</summary>
    Possible,

    /// <summary>The whole log is early or late.</summary>
    Constant,

    /// <summary>Another part of the log agrees with the others, so the clock was set.</summary>
    Step,
}

/// <summary>A log whose clock differs from that of the others.</summary>
/// <param name="Author">Index of its member.</param>
/// <param name="Shift">What brings its reports to the clock of the others.</param>
/// <param name="Kind">What they show.</param>
internal sealed record ClockSkew(int Author, TimeSpan Shift, SkewKind Kind)
{
    /// <summary>Returns a possible skew as a constant one if it removes an impossible order of lines.</summary>
    public ClockSkew WithProof(List<ProvedSkew> proved) =>
        Kind == SkewKind.Possible && proved.Exists(one => one.IsRemovedBy(this))
            ? this with { Kind = SkewKind.Constant } : this;

    /// <summary>Returns a log within which the clock was set; null if there is none.</summary>
    /// <param name="log">The log in which the skews were found.</param>
    /// <param name="sources">Its sources, shifted by the constant skews.</param>
    /// <param name="skews">The skews. A change of the time zone is left to <see cref="ClockStep"/>.</param>
    public static UnusableLog? FindStepped(ClusterLog log, IReadOnlyList<LogSource> sources, List<ClockSkew> skews)
    {
        if (skews.Find(skew => skew.Kind == SkewKind.Step && !LogClocks.IsOfZone(skew.Shift)) is { } stepped)
        {
            var member = log.Members[stepped.Author];
            return new UnusableLog(member.Name, member.Paths, DescribeStep(stepped.Shift));
        }

        // A file in which the time goes back is read as two logs. On one clock, they follow each other.
        var divided =
            from after in sources
            let before = after.Follows?.Source
            where before is { HasTimes: true } && after.HasTimes && before.Path == after.Path
            where !LogClocks.IsOfZone(after.Shift - before.Shift) && after.First >= before.Last
            select new UnusableLog(after.Name, [after.Path], DescribeStep(after.Shift - before.Shift));
        return divided.FirstOrDefault();
    }

    /// <summary>Returns a note if some of the skews are only possible; otherwise null.</summary>
    public static string? DescribePossible(ClusterLog log, List<ClockSkew> skews)
    {
        var possible = skews.FindAll(skew => skew.Kind == SkewKind.Possible
            && log.Members[skew.Author].Namesake is null && !HasSharedId(skew.Author));
        var names = possible.ConvertAll(skew => log.Members[skew.Author].Name);
        return names.Count == 0 ? null : "This answer holds only if the clocks agree, which no line confirms for "
            + $"{LogFacts.List(names)}: other logs have similar reports at other times. A freeze or a cut can cause "
            + "that too, and so can logs of another cluster.";

        // Each of the two gets only a part of the messages for that id.
        bool HasSharedId(int member) =>
            log.Members[member].CopyStart is not null || log.Members.Any(one => one.CopyStart?.Original == member);
    }

    private static string DescribeStep(TimeSpan step) =>
        $"Its clock seems to have been changed by {LogFacts.Duration(step.Duration())}: a part of it has events of "
        + "the other logs at other times. Give only its lines after the change.";
}
