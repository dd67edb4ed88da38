namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>How a program finds its files in the images that are known.</summary>
internal abstract class FileRules
{
    /// <summary>The names of these images, without a tag.</summary>
    public abstract IReadOnlyList<string> Images { get; }

    /// <summary>Says how to make the program read a file.</summary>
    public abstract string Advice { get; }

    /// <summary>The folder at which relative paths begin.</summary>
    public virtual string WorkingFolder => "/";

    /// <summary>The file in which the entrypoint saves settings from a variable; null (default) for none.</summary>
    public virtual string? VariableFile => null;

    /// <summary>The word with which a file names a further one; null (default) for none.</summary>
    public virtual string? Include => null;

    /// <summary>Flags and variables that change these rules. A text with one of them is not checked.</summary>
    public virtual IReadOnlyList<string> Overrides => [];

    /// <summary>Returns the arguments of an entrypoint with those that its image adds.</summary>
    public abstract List<string> Complete(string image, List<string> words);

    /// <summary>Returns the files and folders that the program reads; null if unknown, or if it is no member.</summary>
    public abstract List<string>? PathsOf(string image, List<string> arguments);

    /// <summary>Returns each path that makes the program read a file.</summary>
    public virtual IEnumerable<string> PathsTo(string file) => [file];
}
