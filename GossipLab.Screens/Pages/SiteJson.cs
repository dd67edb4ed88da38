using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Classes;

namespace GossipLab.Screens.Pages;

/// <summary>The JSON between the page and the engine. The trimmed engine cannot derive it by reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    Converters =
    [
        typeof(CamelCaseNames<PageLayout>), typeof(CamelCaseNames<SiteAction>), typeof(CamelCaseNames<Tone>),
        typeof(CamelCaseNames<AnswerKind>), typeof(CamelCaseNames<LabStatus>),
    ])]
[JsonSerializable(typeof(SitePage))]
[JsonSerializable(typeof(SiteRequest))]
[JsonSerializable(typeof(SiteLesson))]
[JsonSerializable(typeof(IReadOnlyList<SitePauses>), TypeInfoPropertyName = "Pauses")]
public sealed partial class SiteJson : JsonSerializerContext;

/// <summary>Writes the members of an enum as the pages of students get them.</summary>
internal sealed class CamelCaseNames<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase)
    where T : struct, Enum;
