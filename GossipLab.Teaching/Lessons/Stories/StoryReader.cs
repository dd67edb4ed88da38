using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Teaching.Lessons.Stories;

/// <summary>Reads the chapters of a lesson file.</summary>
/// <param name="reader">The reader of the file, which collects the errors.</param>
/// <param name="scenario">The scenario of the file.</param>
internal sealed class StoryReader(LessonReader reader, YamlPart scenario)
{
    private const int MaxChapters = 8;
    private const int MaxSteps = 40;
    private const int MaxCommands = 8;
    private const int MaxHoldSeconds = 60;

    // Real nodes can carry out these commands, too.
    private static readonly string[] OfOneNode =
        ["set-value", "kill-node", "restart-node", "pause-node", "resume-node", "leave-node"];

    private static readonly string[] Verbs = [.. OfOneNode, "add-node", "create-partition", "heal-network"];

    private static readonly Dictionary<string, StoryGoal> Goals =
        Enum.GetValues<StoryGoal>().ToDictionary(goal => goal.ToString().ToLowerInvariant());

    private readonly List<StoryStep> _steps = [];

    /// <summary>Reads a story. The result must not be used if the reader has errors.</summary>
    public Story Read(YamlPart root)
    {
        var titles = new List<string>();
        var chapters = reader.ReadList(root, "chapters");
        if (chapters.Count is < 1 or > MaxChapters)
        {
            reader.AddError(root["chapters"] ?? root, $"chapters: a story must have 1 to {MaxChapters}");
        }

        foreach (var chapter in chapters.Take(MaxChapters).Where(part => reader.HasOnlyKeys(part, "title", "steps")))
        {
            ReadChapter(chapter, titles.Count);
            titles.Add(reader.ReadText(chapter, "title"));
        }

        var story = new Story(titles, _steps)
        {
            Source = root["source"] is null ? "" : reader.ReadText(root, "source"),
        };
        foreach (var (index, step) in _steps.Index())
        {
            if (step.NewCluster?.Nodes + story.CountAddedFrom(index) > Story.MaxNodes)
            {
                reader.AddError(new YamlPart(step.Line), $"nodes: a story can have at most {Story.MaxNodes}");
            }
        }

        return story;
    }

    private void ReadChapter(YamlPart chapter, int index)
    {
        var steps = reader.ReadList(chapter, "steps");
        if (steps.Count == 0 || _steps.Count + steps.Count > MaxSteps)
        {
            reader.AddError(chapter, $"steps: a chapter must have at least 1, and a story at most {MaxSteps}");
            return;
        }

        _steps.AddRange(steps.Where(part => reader.HasOnlyKeys(part, "title", "text", "button", "optional", "node",
            "change", "do", "until", "hold", "read", "result")).Select(part => ReadStep(part, index)));
    }

    private StoryStep ReadStep(YamlPart part, int chapter)
    {
        var step = new StoryStep
        {
            Line = part.Line,
            Chapter = chapter,
            Title = reader.ReadText(part, "title"),
            Text = ReadText(part, "text"),
            Result = part["result"] is null ? "" : ReadText(part, "result"),
            Button = part["button"] is null ? null : ReadText(part, "button"),
            IsOptional = reader.ReadFlag(part, "optional") ?? false,
            SuggestedNode = part["node"] is null
                ? null : new NodeId((int)reader.ReadInteger(part, "node", 0, Story.MaxNodes - 1)),
            NewCluster = part["change"] is null && _steps.Count > 0 ? null : ReadCluster(part),
            Commands = part["do"] is null ? [] : ReadCommands(part),
            Goal = part["until"] is { } goal ? ReadGoal(goal) : StoryGoal.Done,
            Hold = TimeSpan.FromSeconds(part["hold"] is null ? 0 : reader.ReadInteger(part, "hold", 0, MaxHoldSeconds)),
            Reads = reader.ReadFlag(part, "read") ?? false,
        };
        if (step.IsOptional && (step.Button is null || step.NewCluster is not null))
        {
            reader.AddError(part, "an optional step needs a button, and cannot start a cluster");
        }

        return step;
    }

    private Scenario? ReadCluster(YamlPart step)
    {
        var part = step["change"] is { } change ? ScenarioPatch.Merge(scenario, change) : scenario;
        var cluster = reader.ReadScenario(part, step);
        if (cluster is { Commands.Count: > 0 } or { Branches.Count: > 0 })
        {
            reader.AddError(part["commands"] ?? step, "the scenario of a story has no commands; give them in \"do\"");
        }

        return cluster;
    }

    private StoryGoal ReadGoal(YamlPart part)
    {
        if (!Goals.TryGetValue(part.Text ?? "", out var goal))
        {
            reader.AddError(part, $"until must be one of {string.Join(", ", Goals.Keys)}");
        }

        return goal;
    }

    private List<StoryCommand> ReadCommands(YamlPart step)
    {
        var items = reader.ReadList(step, "do");
        if (items.Count > MaxCommands)
        {
            reader.AddError(step["do"] ?? step, $"do: enter at most {MaxCommands} commands");
        }

        return [.. items.Take(MaxCommands).Select(ReadCommand).OfType<StoryCommand>()];
    }

    // A command is written as in a scenario file, but without its time, and its node may be left out.
    private StoryCommand? ReadCommand(YamlPart item)
    {
        if (item["do"]?.Text is not { } verb || !Verbs.Contains(verb) || item["durationMs"] is not null)
        {
            reader.AddError(item, $"do: use one of {string.Join(", ", Verbs)}, without a duration");
            return null;
        }

        YamlPart Number(int number) => new(item.Line) { Text = FormattableString.Invariant($"{number}") };
        var defaults = new YamlPart(item.Line) { Map = [("atMs", Number(0))] };
        if (OfOneNode.Contains(verb))
        {
            defaults.Map.Add(("node", Number(0)));
        }
        else if (verb == "add-node")
        {
            defaults.Map.Add(("contact", Number(0)));
        }

        var commands = new YamlPart(item.Line) { List = [ScenarioPatch.Merge(defaults, item)] };
        var file = new YamlPart(item.Line) { Map = [("nodes", Number(Story.MaxNodes)), ("commands", commands)] };
        return reader.ReadScenario(file, item) is { Commands: [var timed] }
            ? new StoryCommand(timed.Command, item["node"] is null) : null;
    }

    private string ReadText(YamlPart part, string key)
    {
        var text = reader.ReadText(part, key);
        var rest = StoryState.Placeholders.Aggregate(
            text, (left, placeholder) => left.Replace(placeholder, "x", StringComparison.Ordinal));
        if (rest.Contains('{', StringComparison.Ordinal))
        {
            reader.AddError(part[key] ?? part, $"{key}: a story knows {string.Join(", ", StoryState.Placeholders)}");
        }

        if (rest.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length > LessonReader.MaxWords)
        {
            reader.AddError(part[key] ?? part, $"{key} can have at most {LessonReader.MaxWords} words");
        }

        return text;
    }
}
