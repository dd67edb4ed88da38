namespace GossipLab.Web.Features.Lessons;

/// <summary>A link to a step of a lesson or to a chapter of a story.</summary>
/// <param name="Title">The title of the step.</param>
/// <param name="Address">The address of the step.</param>
/// <param name="Description">The name of the link for screen readers.</param>
public sealed record StepLink(string Title, string Address, string Description)
{
    /// <summary>Whether the learner has finished the step, with a right or a wrong answer.</summary>
    public bool IsDone { get; init; }

    /// <summary>The test id; null for none.</summary>
    public string? TestId { get; init; }
}
