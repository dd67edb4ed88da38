namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>
/// The files of a program whose arguments are not known. It reads what its last command or a variable names.
/// </summary>
/// <param name="usualImage">The image of its makers; null (default) for none.</param>
/// <param name="usualFile">The file that this image reads.</param>
internal sealed class NamedFiles(string? usualImage = null, string usualFile = "") : FileRules
{
    public override IReadOnlyList<string> Images => usualImage is null ? [] : [usualImage];

    public override string Advice => "Mount their file, and name its path in the command";

    public override bool KnowsArguments => false;

    public override List<string> Complete(string image, List<string> words) => words;

    public override List<string> PathsOf(string image, List<string> arguments) =>
    [
        .. DefaultsOf(image),
        .. arguments.SelectMany(word => word.Split(' ', '\n', '=', ':', ',', '"')).Where(word => word is ['/', _, ..]),
    ];

    public override IEnumerable<string> PathsTo(string file, List<string> arguments) => [file, FolderOf(file)];

    public override List<string> DefaultsOf(string image) => image == usualImage ? [usualFile] : [];
}
