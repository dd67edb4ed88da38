using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback.Rules;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>Everything that is needed to open a lab again where it was. A browser keeps it, or a class.</summary>
/// <param name="Initial">The scenario as the run was started.</param>
/// <param name="Played">The same scenario with the commands and branches that visitors have added.</param>
/// <param name="Playback">The position and the settings of the player.</param>
public sealed record SavedLab(Scenario Initial, Scenario Played, SavedPlayback Playback)
{
    /// <summary>Maximum size of the text of a saved lab, in bytes: two scenario files and the playback.</summary>
    public const int MaxBytes = 3 * ScenarioJson.MaxBytes;

    /// <summary>Returns the state of a player that does not replay its history at present.</summary>
    public static SavedLab Of(LabPlayer player)
    {
        var run = player.Run;
        var history = run.History;
        return new SavedLab(run.Options, history.ToScenario(), new SavedPlayback(
            [.. history.Branches.Select(branch => SavedPosition.Of(branch.Edge))],
            history.Branches.TakeWhile(branch => branch != history.Branch).Count(), SavedPosition.Of(history.Position),
            player.IsPlaying, player.Pace, run.Selected?.Index, run.Lens?.Index, run.Rules.CustomConditions,
            run.Rules.PausesOnViolation));
    }

    /// <summary>Returns both scenarios as JSON; null if one is too large to be read again.</summary>
    public string? WriteRun()
    {
        var files = new ScenarioFiles(ScenarioJson.Write(Initial), ScenarioJson.Write(Played));
        return Math.Max(files.Initial.Length, files.Played.Length) <= ScenarioJson.MaxBytes
            ? JsonSerializer.Serialize(files, SavedLabJson.Default.ScenarioFiles) : null;
    }

    /// <summary>Returns the playback as JSON. It changes all the time, and the scenarios seldom.</summary>
    public string WritePlayback() => JsonSerializer.Serialize(Playback, SavedLabJson.Default.SavedPlayback);

    /// <summary>Returns the text that <see cref="Read"/> takes; null if the run is too large.</summary>
    public string? Write() => WriteRun() is { } run ? $$"""{"run":{{run}},"playback":{{WritePlayback()}}}""" : null;

    /// <summary>Returns whether another saved lab has the same scenarios.</summary>
    public bool HasRunOf(SavedLab? other) => ReferenceEquals(Initial, other?.Initial)
        && Played.Commands.SequenceEqual(other.Played.Commands)
        && Played.Branches.Count == other.Played.Branches.Count
        && Played.Branches.Zip(other.Played.Branches).All(pair => pair.First.Commands.SequenceEqual(
            pair.Second.Commands) && pair.First with { Commands = pair.Second.Commands } == pair.Second);

    /// <summary>Reads a saved lab; null if the text has any error.</summary>
    /// <param name="text">
    /// <c>{"run": …, "playback": …}</c> with the results of <see cref="WriteRun"/> and <see cref="WritePlayback"/>. It
    /// comes from a browser and is not trusted.
    /// </param>
    public static SavedLab? Read(string text)
    {
        StoredLab? stored = null;
        var error = ParserGuard.FindError(
            () => stored = JsonSerializer.Deserialize(text, SavedLabJson.Default.StoredLab));
        if (error is not null || stored is null || !ScenarioJson.TryRead(stored.Run.Initial, out var initial, out _)
            || !ScenarioJson.TryRead(stored.Run.Played, out var read, out _))
        {
            return null;
        }

        var played = initial with { Commands = read.Commands, Branches = read.Branches };
        return ScenarioValidator.Validate(played).Count == 0 && stored.Playback.IsValid()
            ? new SavedLab(initial, played, stored.Playback) : null;
    }

    internal sealed record ScenarioFiles(string Initial, string Played);

    internal sealed record StoredLab(ScenarioFiles Run, SavedPlayback Playback);
}

/// <summary>The JSON of a saved lab. The trimmed engine of the static site cannot derive it by reflection.</summary>
[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web, RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(SavedLab.StoredLab))]
internal sealed partial class SavedLabJson : JsonSerializerContext;

/// <summary>The position and the settings of a lab's player.</summary>
/// <param name="Edges">The end of each open branch, in the order of the scenario; the first branch first.</param>
/// <param name="Branch">Index of the current branch in <paramref name="Edges"/>.</param>
/// <param name="Position">The position in the current branch.</param>
/// <param name="IsPlaying">Whether time runs.</param>
/// <param name="Pace">The requested pace.</param>
/// <param name="Selected">Index of the selected node, or null.</param>
/// <param name="Lens">Index of the node whose view is shown, or null.</param>
/// <param name="Rules">The conditions of the visitor's own rules.</param>
/// <param name="PausesOnViolation">Whether the run pauses when a rule is violated for the first time.</param>
public sealed record SavedPlayback(
    IReadOnlyList<SavedPosition> Edges, int Branch, SavedPosition Position, bool IsPlaying, Pace Pace, int? Selected,
    int? Lens, IReadOnlyList<string> Rules, bool PausesOnViolation)
{
    private const long MaxMicroseconds = 3_650 * TimeSpan.MicrosecondsPerDay;

    /// <summary>Returns whether all values are within their ranges.</summary>
    public bool IsValid() => Edges.Count <= RunHistory.MaxBranches && Branch >= 0 && Branch < Edges.Count
        && Edges.Append(Position).All(at => at is { Step: >= 0, Microseconds: >= 0 and <= MaxMicroseconds })
        && Enum.IsDefined(Pace.Kind) && Pace.Speed is >= Pace.Slowest and <= Pace.Fastest
        && Selected is null or >= 0 && Lens is null or >= 0
        && Rules.Count <= RuleWatch.MaxCustom && Rules.All(rule => rule is not null);

    /// <summary>Applies the settings to a new run, and begins the jump through its branches to the position.</summary>
    internal Jump RestoreIn(LabRun run)
    {
        run.Selected = Selected is { } selected ? new NodeId(selected) : null;
        run.Lens = Lens is { } lens ? new NodeId(lens) : null;
        run.Rules.PausesOnViolation = PausesOnViolation;
        foreach (var rule in Rules)
        {
            run.Rules.Add(rule);
        }

        // A branch of a scenario opens when its parent passes the fork, and parents come first.
        var stops = Edges.Index().Append((Index: Branch, Item: Position));
        return Jump.Through(
            run.History, new Instant(Position.Microseconds), stops.Select(stop => ReplayTo(stop.Index, stop.Item)));

        Action ReplayTo(int number, SavedPosition position) => () =>
        {
            if (run.History.Branches.FirstOrDefault(branch => branch.ScenarioNumber == number) is { } branch)
            {
                run.History.BeginJump(branch, position.ToDestination());
            }
        };
    }
}

/// <summary>A position in a branch, as plain numbers.</summary>
/// <param name="Step">Number of messages, timers and commands handled since the start.</param>
/// <param name="Microseconds">Virtual time since the start.</param>
public readonly record struct SavedPosition(long Step, long Microseconds)
{
    /// <summary>Returns the numbers of a position.</summary>
    public static SavedPosition Of(RunPosition position) => new(position.Step, position.At.Microseconds);

    /// <summary>Returns the destination of a jump to this position.</summary>
    public Destination ToDestination() => Destination.To(new RunPosition(Step, new Instant(Microseconds)));
}
