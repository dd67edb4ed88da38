using GossipLab.Labs.Visitors;

namespace GossipLab.Web.Parts;

/// <summary>Content that a presenter steps through: a story, a lesson, or a lab in its current state.</summary>
public interface IPresentable
{
    /// <summary>The title of the content.</summary>
    string Title { get; }

    /// <summary>The current position as text; empty if it is shown elsewhere.</summary>
    string Position { get; }

    /// <summary>A short label for the next step.</summary>
    string NextLabel { get; }

    /// <summary>Names the next step, so that it is taken only once; empty if every press counts.</summary>
    string NextId { get; }

    /// <summary>The speaker notes for the current position.</summary>
    IReadOnlyList<SpeakerNote> Notes { get; }

    /// <summary>The titles of the parts to which the presenter can jump. The first one is the start.</summary>
    IReadOnlyList<string> Chapters { get; }

    /// <summary>The index of the current chapter, from 0.</summary>
    int Chapter { get; }

    /// <summary>Goes to the start of a chapter.</summary>
    /// <param name="chapter">The index of the chapter; it is limited to the existing ones.</param>
    Task GoToAsync(int chapter);

    /// <summary>Plays or pauses the run. It never plays past the end of a step.</summary>
    Task TogglePlayAsync();

    /// <summary>Goes to the next step.</summary>
    /// <param name="id">The <see cref="NextId"/> that the presenter saw.</param>
    Task NextAsync(string id);

    /// <summary>Goes back one step.</summary>
    Task BackAsync();

    /// <summary>Updates the content after time has advanced in the lab.</summary>
    Task UpdateAsync();

    /// <summary>Calls a page when the lab or the content has changed, until the result is disposed.</summary>
    IDisposable Subscribe(Func<Task> changed, Visitor visitor);
}

/// <summary>A speaker note.</summary>
/// <param name="Heading">The heading of the note.</param>
/// <param name="Text">The text of the note.</param>
public sealed record SpeakerNote(string Heading, string Text);
