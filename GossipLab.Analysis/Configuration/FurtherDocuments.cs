using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// A program reads only the first document of its own file in YAML, or refuses a file with several. Tools that deploy
/// read all of them.
/// </summary>
internal static class FurtherDocuments
{
    /// <summary>What to say about a line in such a document.</summary>
    public const string Warning = "is in a second document of YAML, which the program ignores or refuses";

    /// <summary>Returns the number of the first line of a second document in a program's own file; or null.</summary>
    /// <param name="found">A configuration in a text.</param>
    public static int? Find(FoundConfiguration found)
    {
        if (found is not { Syntax: ConfigurationSyntax.Yaml or ConfigurationSyntax.Lines, Root.Key: "" })
        {
            return null;
        }

        var end = YamlReader.EndOfFirstDocument(found.Text.Text);
        if (found.Root.Entries.FirstOrDefault(entry => entry.KeyAt > end) is not { } later)
        {
            return null;
        }

        var isOwnFile = !found.Text.IsWhole || found.Format.FindProof([found]) == SettingsProof.OwnFile;
        return isOwnFile ? found.Text.PlaceOf(later.KeyAt).Line : null;
    }
}
