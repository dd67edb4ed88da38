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
[JsonSerializable(typeof(GroupBlock))]
[JsonSerializable(typeof(TextBlock))]
[JsonSerializable(typeof(ButtonBlock))]
[JsonSerializable(typeof(LinkBlock))]
[JsonSerializable(typeof(ChoiceBlock))]
[JsonSerializable(typeof(CopyBlock))]
[JsonSerializable(typeof(PasteBlock))]
[JsonSerializable(typeof(TableBlock))]
[JsonSerializable(typeof(MeterBlock))]
[JsonSerializable(typeof(StageBlock))]
[JsonSerializable(typeof(PlacesBlock))]
[JsonSerializable(typeof(LegendBlock))]
[JsonSerializable(typeof(TimeBlock))]
[JsonSerializable(typeof(RuleBlock))]
[JsonSerializable(typeof(QuestionBlock))]
[JsonSerializable(typeof(CurveBlock))]
[JsonSerializable(typeof(BeliefsBlock))]
[JsonSerializable(typeof(PauseBlock))]
public sealed partial class SiteJson : JsonSerializerContext;

/// <summary>
/// Writes a block as its own type. Unlike <see cref="JsonDerivedTypeAttribute"/>, it prepares only the types that a
/// page has, which shortens the start of the engine.
/// </summary>
internal sealed class BlockWriter : JsonConverter<PageBlock>
{
    public override PageBlock Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        throw new NotSupportedException("Only the page reads blocks.");

    public override void Write(Utf8JsonWriter writer, PageBlock value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, options.GetTypeInfo(value.GetType()));
}

/// <summary>Writes the members of an enum as the pages of students get them.</summary>
internal sealed class CamelCaseNames<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase)
    where T : struct, Enum;
