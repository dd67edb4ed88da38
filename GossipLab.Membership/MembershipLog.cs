using System.Net;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;
using Microsoft.Extensions.Logging;

namespace GossipLab.Membership;

/// <summary>
/// Counts and logs each refusal and loss of a member. Others can cause them at any rate, so each reason is logged at
/// most once per <see cref="Pause"/>, with its total. Can be used by any thread.
/// </summary>
/// <param name="name">The name of the member.</param>
/// <param name="logger">The log.</param>
/// <param name="time">The clock.</param>
internal sealed partial class MembershipLog(string name, ILogger logger, TimeProvider time)
{
    /// <summary>Shortest time between two lines with the same reason.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private const int MaxDetailLength = 300;

    private readonly Lock _gate = new();
    private readonly Dictionary<Enum, (long Count, long LoggedAt)> _problems = [];
    private long _bytesSent;
    private long _bytesReceived;

    /// <summary>Size of all sent messages in bytes.</summary>
    public long BytesSent => Interlocked.Read(ref _bytesSent);

    /// <summary>Size of all received messages in bytes.</summary>
    public long BytesReceived => Interlocked.Read(ref _bytesReceived);

    /// <summary>Returns how often a <see cref="MemberlistError"/> or a <see cref="DropReason"/> occurred.</summary>
    public long CountOf(Enum reason)
    {
        lock (_gate)
        {
            return _problems.GetValueOrDefault(reason).Count;
        }
    }

    public void CountSent(int bytes) => Interlocked.Add(ref _bytesSent, bytes);

    public void CountReceived(int bytes, MemberlistError error, EndPoint? from)
    {
        Interlocked.Add(ref _bytesReceived, bytes);
        if (error != MemberlistError.None && Count(error) is { } total)
        {
            LogRefused(name, from, TextOf(error), error, total);
        }
    }

    public void Drop(DropReason reason, string detail)
    {
        if (Count(reason) is { } total)
        {
            LogDropped(name, reason, Clean(detail), total);
        }
    }

    /// <summary>Calls the program. Its error is logged, and does not end the member.</summary>
    public void Call(string callback, Action call)
    {
        try
        {
            call();
        }
#pragma warning disable CA1031 // The program can throw anything.
        catch (Exception error)
#pragma warning restore CA1031
        {
            Drop(DropReason.CallbackFailed, $"{callback} threw {error.GetType().Name}: {error.Message}");
        }
    }

    public void NoteStart(IPEndPoint address) => LogStart(name, address);

    public void NoteJoinProblem(string problem) => LogJoinProblem(name, problem);

    public void NoteError(Exception error) => LogError(error, name);

    public void NoteKeys(int count) => LogKeys(name, count);

    public void NoteUnstoredKeys(string problem) => LogUnstoredKeys(name, problem);

    public void NoteMemberFile(string problem) => LogMemberFile(name, problem);

    public void NoteAccusation(Accusation accusation) => LogAccused(
        name, accusation.State == Core.Protocol.MemberState.Dead ? "declared dead" : "suspected",
        Clean(accusation.Accuser ?? "the cluster"));

    public void NoteContact(bool isInContact) => LogContact(
        isInContact ? LogLevel.Information : LogLevel.Warning, name,
        isInContact ? "is in contact with the cluster again" : "has lost the contact with the cluster");

    private static string Clean(string text) =>
        string.Concat(text.Take(MaxDetailLength).Select(letter => char.IsControl(letter) ? ' ' : letter));

    private static string TextOf(MemberlistError error) => error switch
    {
        MemberlistError.KeyWrong => "none of its encryption keys decrypts it",
        MemberlistError.KeyMissing => "it is encrypted, and the member has no key",
        MemberlistError.Label => "it has another label",
        MemberlistError.TooLarge => "it is too large",
        _ => "it is damaged, encrypted or of another protocol",
    };

    // Returns the total if it is time for a line.
    private long? Count(Enum reason)
    {
        lock (_gate)
        {
            var (count, loggedAt) = _problems.GetValueOrDefault(reason);
            var isDue = count == 0 || time.GetElapsedTime(loggedAt) >= Pause;
            _problems[reason] = (count + 1, isDue ? time.GetTimestamp() : loggedAt);
            return isDue ? count + 1 : null;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Name} listens for gossip on {Address}")]
    private partial void LogStart(string name, IPEndPoint address);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Name} has not joined the cluster: {Problem}")]
    private partial void LogJoinProblem(string name, string problem);

    [LoggerMessage(Level = LogLevel.Critical, Message = "{Name} is no longer a member of the cluster after an error")]
    private partial void LogError(Exception error, string name);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "{Name} refused a message from {From}: {Problem} ({Reason}, {Total} so far)")]
    private partial void LogRefused(string name, EndPoint? from, string problem, MemberlistError reason, long total);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Name}: {Reason}: {Detail} ({Total} so far)")]
    private partial void LogDropped(string name, DropReason reason, string detail, long total);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Name} was {Accusation} by {Accuser}")]
    private partial void LogAccused(string name, string accusation, string accuser);

    [LoggerMessage(Message = "{Name} {Change}")]
    private partial void LogContact(LogLevel level, string name, string change);

    [LoggerMessage(Level = LogLevel.Information, Message = "The encryption keys of {Name} changed; it has {Count}")]
    private partial void LogKeys(string name, int count);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Name} will start with old encryption keys: {Problem}")]
    private partial void LogUnstoredKeys(string name, string problem);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The member file of {Name}: {Problem}")]
    private partial void LogMemberFile(string name, string problem);
}
