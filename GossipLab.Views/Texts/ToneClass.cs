using GossipLab.Labs.Clusters;

namespace GossipLab.Views.Texts;

/// <summary>The classes of marks.css that give words the colors of the marks on the stage.</summary>
internal static class ToneClass
{
    /// <summary>Returns the class for a tone; null for plain words.</summary>
    public static string? WordOf(Tone tone) => tone switch
    {
        Tone.Value => "word-value",
        Tone.SecondValue => "word-second-value",
        Tone.ThirdValue => "word-third-value",
        Tone.Alive => "word-alive",
        Tone.Suspect => "word-suspect",
        Tone.Dead => "word-dead",
        _ => null,
    };
}
