using System.Runtime.CompilerServices;
using GossipLab.Teaching.Classes;
using Microsoft.AspNetCore.SignalR;

namespace GossipLab.Web.Standalone;

/// <summary>Streams the pages of a class and the frames of its stage to a student. It takes no commands.</summary>
public sealed class StudentHub(ClassDirectory classes, StudentEntrance entrance) : Hub
{
    /// <summary>Streams what a student sees, starting with the present page and a snapshot.</summary>
    /// <param name="key">The code of the class and the token of the student, with a dot between them.</param>
    /// <param name="cancel">Ends the stream.</param>
    public async IAsyncEnumerable<byte[]> Frames(string? key, [EnumeratorCancellation] CancellationToken cancel)
    {
        var (code, token) = key?.Split('.') is [var left, var right] ? (left, right) : ("", "");
        IAsyncEnumerable<byte[]>? Find() => classes.Find(code, entrance.IsLocalNetwork)?.FollowAsync(token, cancel);

        await foreach (var message in Find() ?? AsyncEnumerable.Empty<byte[]>())
        {
            yield return message;
        }

        if (Find() is null)
        {
            yield return Seat.Gone;
        }
    }
}
