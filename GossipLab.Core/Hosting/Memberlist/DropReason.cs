namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>Reason why a member refused or lost something that it could read.</summary>
public enum DropReason : byte
{
    /// <summary>A member has an invalid name, address or protocol version, or too many members are listed.</summary>
    MemberRefused,

    /// <summary>A listed name was announced at a second address.</summary>
    NameConflict,

    /// <summary>So many members have failed that the oldest ones are no longer asked to return.</summary>
    FailedMembersForgotten,

    /// <summary>Events did not arrive while they could still be told from duplicates.</summary>
    EventsMissed,

    /// <summary>A message of Serf is invalid or exceeds a limit.</summary>
    SerfMessageRefused,

    /// <summary>The tag filter of a query is not supported, so that the member does not answer.</summary>
    FilterRefused,

    /// <summary>More messages wait to be passed on than the queue holds.</summary>
    GossipQueueFull,

    /// <summary>Packets arrive faster than the member handles them.</summary>
    InputQueueFull,

    /// <summary>The program reads changes, events, queries or messages too slowly, or not at all.</summary>
    SlowReader,

    /// <summary>A connection was closed, because it was too slow or others needed its place or its memory.</summary>
    ConnectionClosed,

    /// <summary>A message was not sent, because its address is not allowed or the system refused it.</summary>
    SendFailed,

    /// <summary>A callback of the program threw an exception.</summary>
    CallbackFailed,
}
