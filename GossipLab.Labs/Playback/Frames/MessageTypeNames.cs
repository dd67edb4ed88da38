using GossipLab.Simulation.UserNodes;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>Numbers the labels of the messages of user nodes, so that a frame needs no texts.</summary>
public sealed class MessageTypeNames
{
    /// <summary>Maximum number of labels. Messages of further types are labeled as a request or a reply.</summary>
    public const int MaxCount = 100;

    private const int MaxLength = 24;

    private readonly Dictionary<string, int> _places = [];

    /// <summary>The labels in the order of their numbers. The list is replaced when it grows.</summary>
    public IReadOnlyList<string> All { get; private set; } = [];

    /// <summary>Returns the number of the label of a message; null if it has no type, or there are too many.</summary>
    /// <param name="message">The message.</param>
    public int? PlaceOf(UserNodeMessage message)
    {
        var type = NodeLine.Shorten(message.Line.Type, MaxLength);
        var label = message.NewestAnswer is null ? type : $"{type} (old state)";
        if (label.Length > 0 && _places.Count < MaxCount && _places.TryAdd(label, _places.Count))
        {
            All = [.. All, label];
        }

        return _places.TryGetValue(label, out var place) ? place : null;
    }
}
