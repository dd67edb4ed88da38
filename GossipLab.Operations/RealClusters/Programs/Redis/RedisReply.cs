using System.Globalization;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>A reply of a Redis server.</summary>
/// <param name="Text">The text, the number, or the elements of an array in lines.</param>
/// <param name="IsError">Whether the server refused the command.</param>
internal readonly record struct RedisReply(string Text, bool IsError)
{
    /// <summary>Reads all replies that a server sent; an incomplete or unknown one ends the list.</summary>
    public static IReadOnlyList<RedisReply> ReadAll(string bytes)
    {
        var replies = new List<RedisReply>();
        var place = 0;
        while (TryRead(bytes, ref place) is { } reply)
        {
            replies.Add(reply);
        }

        return replies;
    }

    private static RedisReply? TryRead(string bytes, ref int place)
    {
        var end = bytes.IndexOf("\r\n", place, StringComparison.Ordinal);
        if (end <= place)
        {
            return null;
        }

        var kind = bytes[place];
        var text = bytes[(place + 1)..end];
        place = end + 2;
        if (kind is '+' or ':' or '-')
        {
            return new RedisReply(text, kind == '-');
        }

        if (kind is not ('$' or '*') || !int.TryParse(text, CultureInfo.InvariantCulture, out var length) || length < 0)
        {
            return null;
        }

        return kind == '$' ? TryReadText(bytes, ref place, length) : TryReadItems(bytes, ref place, length);
    }

    private static RedisReply? TryReadText(string bytes, ref int place, int length)
    {
        if (length > bytes.Length - place - 2)
        {
            return null;
        }

        place += length + 2;
        return new RedisReply(bytes[(place - length - 2)..(place - 2)], IsError: false);
    }

    // Arrays within arrays are not needed.
    private static RedisReply? TryReadItems(string bytes, ref int place, int count)
    {
        var items = new List<string>();
        while (items.Count < count)
        {
            if (place >= bytes.Length || bytes[place] == '*' || TryRead(bytes, ref place) is not { } item)
            {
                return null;
            }

            items.Add(item.Text);
        }

        return new RedisReply(string.Join('\n', items), IsError: false);
    }
}
