using System.Runtime.CompilerServices;
using GossipLab.Node.Security;
using GossipLab.Teaching.Classes;
using Microsoft.AspNetCore.SignalR;

namespace GossipLab.Web.Standalone;

/// <summary>
/// Streams the pages of a class and the frames of its stage to a student. It takes no commands, and closes a connection
/// that shows no valid token in time.
/// </summary>
public sealed class StudentHub(ClassDirectory classes, StudentEntrance entrance, TimeProvider time) : Hub
{
    private ITimer? Deadline => Context.Items.TryGetValue(nameof(Deadline), out var timer) ? (ITimer?)timer : null;

    /// <inheritdoc/>
    public override Task OnConnectedAsync()
    {
        var connection = Context;
        connection.Items[nameof(Deadline)] =
            time.CreateTimer(_ => connection.Abort(), null, ConnectionGuard.MaxSilence, Timeout.InfiniteTimeSpan);
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public override Task OnDisconnectedAsync(Exception? exception)
    {
        Deadline?.Dispose();
        return Task.CompletedTask;
    }

    /// <summary>Streams what a student sees, starting with the present page and a snapshot.</summary>
    /// <param name="key">The code of the class and the token of the student, with a dot between them.</param>
    /// <param name="cancel">Ends the stream.</param>
    public async IAsyncEnumerable<byte[]> Frames(string? key, [EnumeratorCancellation] CancellationToken cancel)
    {
        var (code, token) = key?.Split('.') is [var left, var right] ? (left, right) : ("", "");
        IAsyncEnumerable<byte[]>? Find() => classes.Find(code, entrance.IsLocalNetwork)?.FollowAsync(token, cancel);

        var messages = Find();
        if (messages is not null)
        {
            Deadline?.Dispose();
        }

        await foreach (var message in messages ?? AsyncEnumerable.Empty<byte[]>())
        {
            yield return message;
        }

        if (Find() is null)
        {
            yield return Seat.Gone;
        }
    }
}
