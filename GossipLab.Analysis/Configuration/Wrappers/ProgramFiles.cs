using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Compares the paths that the program of each container reads with those at which it gets the settings. What the text
/// does not show, such as the work of a script or of an unknown image, is trusted.
/// </summary>
/// <param name="syntax">How the program reads its arguments.</param>
/// <param name="rules">How it finds its files.</param>
/// <param name="hasInclude">Whether a file in the text names a further one.</param>
internal sealed partial class ProgramFiles(CommandSyntax syntax, FileRules rules, bool hasInclude)
{
    // Each path is compared with each mount. A container with more of either is not checked.
    private const int MaxPaths = 100;

    /// <summary>Returns the first container whose program reads no file with the settings; null for none.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    /// <returns>The number of its line, and what to say about it after that.</returns>
    public static (int Line, string Warning)? FindUnread(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        List<FoundConfiguration> files =
            [.. members.Where(member => !member.Text.IsWhole && member.Syntax != ConfigurationSyntax.Flags)];
        if (files is [] || files[0].Format.CommandLine is not { Files: { } rules } syntax || rules.Overrides.Any(Has))
        {
            return null;
        }

        var check = new ProgramFiles(syntax, rules, rules.Include is { } include && Has(include));
        var byLine = Container.FindAll(whole.Text.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n'))
            .SelectMany(container => container.Lines.Select(line => (Number: line.Index + 1, Container: container)))
            .ToLookup(line => line.Number, line => line.Container);
        foreach (var found in ComposeConfigs.MountsOf(files).Concat(Manifests.MountsOf(files)).Where(IsShown))
        {
            var image = whole.PlaceOf(found.Offset + found.Entry.Named("image").Last().KeyAt).Line;
            var mounts = check.WithVariable(found, files);
            if (mounts.ExpectsFile && byLine[image].Any(container => check.Misses(container, mounts)))
            {
                return (whole.PlaceOf(found.Offset + found.Entry.KeyAt).Line,
                    $"the program of the container does not read the settings. {rules.Advice}");
            }
        }

        return null;

        bool Has(string word) => plain.Contains(word, StringComparison.Ordinal);
    }

    // Only an entry in braces has a length. Its keys can share their lines with those of other containers.
    private static bool IsShown(ContainerMounts found) => found.Entry.Length == 0 && found.Entry.Named("image").Any()
        && !found.Entry.Entries.Any(entry => entry.Key is "build" or "extends" or "volumes_from")
        && found.Mounts.Count <= MaxPaths && !found.Mounts.Exists(mount => mount.Files.Exists(IsUnknown));

    private static bool IsUnknown(string path) => path.Contains(ConfigurationScanner.Unknown);

    private static int EndOf(ConfigurationEntry entry) => entry.Entries is [.., var last] ? EndOf(last) : entry.End;

    private ContainerMounts WithVariable(ContainerMounts found, List<FoundConfiguration> files)
    {
        var places = files.Where(file => file.Text.IsJsonOnly).Select(file => file.Place - found.Offset);
        return rules.VariableFile is { } path && places.Any(at => at > found.Entry.KeyAt && at < EndOf(found.Entry))
            ? found with { ExpectsFile = true, Mounts = [.. found.Mounts, new(path, [path])] } : found;
    }

    private bool Misses(Container container, ContainerMounts found)
    {
        var image = container.ImageName;
        if (!rules.Images.Contains(image) || container.Words.Exists(Script().IsMatch))
        {
            return false;
        }

        var words = container.HasEntrypoint ? container.Words : rules.Complete(image, container.Words);
        var starts = ProgramArguments.StartsOf(container, words, syntax, out var runsMore)
            .Select(arguments => rules.PathsOf(image, arguments)).OfType<List<string>>().ToList();

        // A further command can copy the file, but that is of no use to a program that reads none.
        return runsMore ? starts.Count > 0 && starts.TrueForAll(paths => paths is [])
            : starts.Exists(paths => !MayRead(paths, found));
    }

    private bool MayRead(List<string> named, ContainerMounts found)
    {
        var folder = found.Entry.ValueOf("workingDir") ?? found.Entry.ValueOf("working_dir") ?? rules.WorkingFolder;
        var paths = named.Take(MaxPaths).Select(path => path is ['/', ..] ? path : $"{folder}/{path}")
            .Select(Mount.Normalize).ToHashSet();
        var files = found.Mounts.SelectMany(mount => mount.Files).Select(Mount.Normalize);
        if (named.Count > MaxPaths || paths.Any(IsUnknown) || paths.Overlaps(files.SelectMany(rules.PathsTo)))
        {
            return true;
        }

        // Another volume can have a copy of the file, or a file that includes it.
        var others = found.Mounts.Where(mount => mount.Files is []).Select(mount => Mount.Normalize(mount.Path));
        var readsOther = others.Any(other =>
            paths.Any(path => IsUnknown(other) || Mount.IsWithin(path, other) || Mount.IsWithin(other, path)));
        return (hasInclude && paths.Count > 0) || (readsOther && (found.SharesFile || rules.Include is not null));
    }

    [GeneratedRegex(@"\.sh\b", RegexOptions.NonBacktracking)]
    private static partial Regex Script();
}
