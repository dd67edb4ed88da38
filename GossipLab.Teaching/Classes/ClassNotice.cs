namespace GossipLab.Teaching.Classes;

/// <summary>Something that the teacher should know, and that stays on the screen until it is dismissed.</summary>
/// <param name="Kind">The cause.</param>
/// <param name="Text">What has happened, and what to do. It has no address and no path.</param>
public sealed record ClassNotice(NoticeKind Kind, string Text);

/// <summary>The causes of a notice.</summary>
public enum NoticeKind
{
    /// <summary>A student was refused because of others with the same IP address.</summary>
    SharedAddress,

    /// <summary>The class has no seat left.</summary>
    Full,

    /// <summary>The class has no room for another run of a student.</summary>
    Runs,

    /// <summary>A connection from the IP address of a student was refused.</summary>
    Connections,

    /// <summary>The file of the class could not be read in full.</summary>
    Damaged,
}
