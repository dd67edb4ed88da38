using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>How a program finds its files in the images that are known.</summary>
internal abstract class FileRules
{
    /// <summary>The names of these images, without a tag.</summary>
    public abstract IReadOnlyList<string> Images { get; }

    /// <summary>Says how to make the program read a file.</summary>
    public abstract string Advice { get; }

    /// <summary>Whether <see cref="PathsOf"/> knows the flags of the program. Default true.</summary>
    public virtual bool KnowsArguments => true;

    /// <summary>The folder at which relative paths begin.</summary>
    public virtual string WorkingFolder => "/";

    /// <summary>The file in which the entrypoint saves settings from a variable; null (default) for none.</summary>
    public virtual string? VariableFile => null;

    /// <summary>Whether a file can name further ones, whose lines override the earlier ones.</summary>
    public virtual bool CanInclude => false;

    /// <summary>Whether the program reads all files at its paths, and a later one overrides earlier ones.</summary>
    public virtual bool MergesFiles => false;

    /// <summary>Programs that prepare files for it, and write no gossip settings.</summary>
    public virtual IReadOnlyList<string> Preparers => [];

    /// <summary>Variables that change the paths of the images. In a text with one of them, no image is known.</summary>
    public virtual IReadOnlyList<string> Overrides => [];

    /// <summary>The other programs of these images, which are no members.</summary>
    public virtual IReadOnlyList<string> Tools => [];

    /// <summary>Returns the arguments of an entrypoint with those that its image adds.</summary>
    public abstract List<string> Complete(string image, List<string> words);

    /// <summary>Returns the files and folders that the program reads; null if they are not known.</summary>
    /// <param name="image">One of <see cref="Images"/>, or empty for another.</param>
    /// <param name="arguments">The arguments of the program.</param>
    public abstract List<string>? PathsOf(string image, List<string> arguments);

    /// <summary>Returns whether the entrypoint of one of <see cref="Images"/> takes settings from variables.</summary>
    public virtual bool TakesVariables(string image) => VariableFile is not null;

    /// <summary>Returns whether the flags in a variable of such an image reach the program.</summary>
    /// <param name="image">One of <see cref="Images"/>.</param>
    /// <param name="words">The command line of the container.</param>
    public virtual bool PassesFlags(string image, List<string> words) => TakesVariables(image);

    /// <summary>Returns whether a variable can add flags, which override the files.</summary>
    /// <param name="image">One of <see cref="Images"/>, or empty for another.</param>
    /// <param name="arguments">The arguments of the program.</param>
    /// <param name="hasUnseenVariables">Whether the container gets variables that the text does not have.</param>
    public virtual bool MayGetFlags(string image, List<string> arguments, bool hasUnseenVariables) => false;

    /// <summary>Returns each path that makes the program read a file.</summary>
    public virtual IEnumerable<string> PathsTo(string file, List<string> arguments) => [file];

    /// <summary>Says why the program does not get to the flag with its file; null if nothing shows that.</summary>
    /// <param name="arguments">The arguments of the program.</param>
    public virtual string? FindStray(List<string> arguments) => null;

    /// <summary>Says why Go's package "flag" stops before a later flag; null if nothing shows that.</summary>
    /// <param name="arguments">The arguments of the program.</param>
    protected static string? FindSeparateBoolean(List<string> arguments) =>
        arguments.SkipWhile(word => word is not ("true" or "false")).Any(word => word.StartsWith('-'))
            ? "the program reads no flag after a separate true or false. Write it as -flag=true" : null;

    /// <summary>Says why the program does not start with a configuration at a path; null if it does.</summary>
    /// <param name="file">The path of a file that it reads.</param>
    /// <param name="syntax">The language of that file.</param>
    /// <param name="arguments">The arguments of the program.</param>
    public virtual string? FindError(string file, ConfigurationSyntax syntax, List<string> arguments) => null;

    /// <summary>Returns the paths that an image reads by itself. It has no gossip settings there.</summary>
    public virtual List<string> DefaultsOf(string image) => [];

    /// <summary>Returns the paths of the files that a file includes.</summary>
    public virtual IEnumerable<string> IncludesOf(string text) => [];

    /// <summary>Returns whether a process is known not to join a cluster.</summary>
    /// <param name="image">One of <see cref="Images"/>, or empty for another.</param>
    /// <param name="arguments">The arguments of the program.</param>
    /// <param name="texts">All its files and variables; null if some are not known.</param>
    public virtual bool IsOutside(string image, List<string> arguments, List<string>? texts) => false;

    /// <summary>Names a setting that can keep a process out of its cluster, whatever others say; or null.</summary>
    /// <param name="arguments">The arguments of the program.</param>
    /// <param name="texts">The parts of its files. An included file stands before the one that names it.</param>
    public virtual string? FindClusterOff(List<string> arguments, List<string> texts) => null;

    /// <summary>Returns the folder of a file with a normalized path.</summary>
    protected static string FolderOf(string file) => file[..Math.Max(0, file.LastIndexOf('/'))];
}
