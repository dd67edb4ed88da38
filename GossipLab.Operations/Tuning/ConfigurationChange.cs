using DiffPlex.DiffBuilder;
using DiffPlex.DiffBuilder.Model;
using GossipLab.Analysis.Configuration;
using GossipLab.Core.Membership;

namespace GossipLab.Operations.Tuning;

/// <summary>The change of a configuration to other settings.</summary>
/// <param name="Options">The other settings.</param>
/// <param name="Settings">The settings that differ, with the names of the configuration.</param>
/// <param name="Text">The whole new text; null if it cannot be written safely.</param>
/// <param name="Diff">
/// The changed lines with two lines around them. Each begins with "+", "-" or a space, as in a unified diff;
/// <see cref="Gap"/> stands for lines between two changes.
/// </param>
public sealed record ConfigurationChange(
    MembershipOptions Options, IReadOnlyList<SettingChange> Settings, string? Text, IReadOnlyList<string> Diff)
{
    /// <summary>The line of a diff that stands for unchanged lines.</summary>
    public const string Gap = " ...";

    private const int Context = 2;

    /// <summary>The first sign that members run with other settings than were judged; null if there is none.</summary>
    public ConfigurationNote? Unread { get; init; }

    /// <summary>What the text proves about the settings in effect; null if the answer is not about a text.</summary>
    public SettingsProof? Proof { get; init; }

    /// <summary>Returns the change of a valid configuration.</summary>
    /// <param name="configuration">The configuration.</param>
    /// <param name="options">The other settings.</param>
    public static ConfigurationChange Of(GossipConfiguration configuration, MembershipOptions options)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var text = configuration.Write(options);
        var diff = text is null ? [] : Compare(configuration.Text, text);
        return new(options, configuration.ChangesTo(options), text, diff)
        {
            Unread = configuration.Unread is [var first, ..] ? first : null,
            Proof = configuration.Proof,
        };
    }

    /// <summary>Returns the changed lines of a text in the form of <see cref="Diff"/>; empty if none differs.</summary>
    /// <param name="before">The old text.</param>
    /// <param name="after">The new text.</param>
    public static IReadOnlyList<string> Compare(string before, string after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        var lines = InlineDiffBuilder.Diff(before.TrimEnd(), after.TrimEnd(), ignoreWhiteSpace: false).Lines;
        var shown = Enumerable.Range(0, lines.Count).Where(index => lines[index].Type != ChangeType.Unchanged)
            .SelectMany(index => Enumerable.Range(index - Context, 2 * Context + 1))
            .Where(index => index >= 0 && index < lines.Count).Distinct().Order().ToList();
        var diff = new List<string>();
        foreach (var (place, index) in shown.Index())
        {
            if (place > 0 && shown[place - 1] < index - 1)
            {
                diff.Add(Gap);
            }

            var sign = lines[index].Type switch { ChangeType.Inserted => '+', ChangeType.Deleted => '-', _ => ' ' };
            diff.Add(sign + lines[index].Text);
        }

        return diff;
    }
}
