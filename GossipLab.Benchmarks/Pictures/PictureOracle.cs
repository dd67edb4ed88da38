using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>
/// Compares the pixels of a stage with its run on the server: who runs, who holds which value, and who believes what.
/// It asks the simulated nodes themselves, not the frames that were made of them.
/// </summary>
/// <param name="labs">The labs of the server that the pages come from.</param>
/// <param name="patience">How long the picture may need to catch up with a paused run.</param>
public sealed class PictureOracle(LabDirectory labs, TimeSpan patience)
{
    private const string Nothing = "nothing";
    private const string SummaryPrefix = "stage-summary-";

    // A smaller disc shows its value only as a color, and a larger value is abbreviated.
    private const double MinRadiusWithNumber = 10;
    private const long MaxExactValue = 99_999;

    private static readonly string Reader = ReadScript();

    /// <summary>Returns the disagreements between the stage of a page and its run, each as a sentence.</summary>
    /// <param name="page">A page with one stage of a simulated run that stays paused.</param>
    public async Task<IReadOnlyList<string>> FindDisagreementsAsync(IPage page)
    {
        ArgumentNullException.ThrowIfNull(page);
        var frame = page.Locator("[data-shown]");
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var summary = await frame.GetAttributeAsync("aria-describedby") ?? SummaryPrefix;
            var lab = labs.FindWatched(summary[SummaryPrefix.Length..])
                ?? throw new InvalidOperationException($"{page.Url} shows no lab of this server");
            var found = await CompareAsync(frame.GetByTestId("stage"), lab);
            if (found.Count == 0 || Stopwatch.GetElapsedTime(started) > patience)
            {
                var place = $"{page.Url} at {page.ViewportSize?.Width} px and {lab.View.Now.Milliseconds:0} ms";
                return [.. found.Select(problem => $"{place}: {problem}")];
            }
        }
    }

    private static async Task<List<string>> CompareAsync(ILocator stage, Lab lab)
    {
        var view = lab.View;
        var json = await stage.EvaluateAsync<string>(Reader, view.Nodes);
        var picture = JsonSerializer.Deserialize<StageReading>(json, JsonSerializerOptions.Web)!; // It is an object.
        return view.Status == LabStatus.Paused
            ? await lab.ReadAsync(run => Compare(picture, run).ToList()) : ["the run is not paused"];
    }

    private static IEnumerable<string> Compare(StageReading picture, LabRun run)
    {
        if (picture.Nodes.Count != run.Cluster.NodeCount)
        {
            yield return $"{picture.Nodes.Count} of {run.Cluster.NodeCount} nodes are drawn";
            yield break;
        }

        foreach (var (index, drawn) in picture.Nodes.Index())
        {
            var id = new NodeId(index);
            var expected = drawn with
            {
                Fill = FillOf(run.Cluster, id),
                Number = picture.HasLabels ? NumberOf(run, id, drawn) : "",
                Belief = picture.HasLabels ? BadgeOf(run, id) : DotOf(run, id),
                Ring = picture.HasLabels ? RingOf(run, id) ?? drawn.Ring : Nothing,
            };
            if (drawn != expected)
            {
                yield return $"{id} is drawn as ({drawn}), but is ({expected})";
            }
        }
    }

    private static string FillOf(SimulatedCluster cluster, NodeId id)
    {
        var store = cluster.Node(id).Store;
        return cluster.Condition(id) switch
        {
            { IsUp: false, HasLeft: true } => "left",
            { IsUp: false } => "killed",
            { IsPaused: true } => "paused",
            _ when cluster.Census.SlotOf(store) is > 0 and var slot => $"value {slot}",
            _ => store.IsWritten ? "older value" : "plain",
        };
    }

    private static string NumberOf(LabRun run, NodeId id, NodeReading drawn)
    {
        var condition = run.Cluster.Condition(id);
        var store = run.Cluster.Node(id).Store;
        if (!condition.IsUp || (run.Options.Protocol is not null && !store.IsWritten))
        {
            return "";
        }

        // The word "paused" takes the room of the value, unless both fit.
        var mayOmit = drawn.Radius < MinRadiusWithNumber || condition.IsPaused;
        if ((mayOmit && drawn.Number.Length == 0) || store.Current.Value is < 0 or > MaxExactValue)
        {
            return drawn.Number;
        }

        return store.Current.Value.ToString(CultureInfo.InvariantCulture);
    }

    private static string BadgeOf(LabRun run, NodeId id) =>
        SubjectOf(run, id) is { } member ? NameOf(MemberBeliefs.StateOf(run.Cluster.Node(id), member)) : Nothing;

    private static string DotOf(LabRun run, NodeId id)
    {
        var state = SubjectOf(run, id) is { } member ? MemberBeliefs.StateOf(run.Cluster.Node(id), member) : null;
        return state switch
        {
            MemberState.Suspect => "suspect",
            MemberState.Dead or MemberState.Left => "gone",
            _ => Nothing,
        };
    }

    // The belief of the node whose view is shown. Null where it is not compared: a countdown replaces the ring of a
    // suspicion, and without such a node a ring sums up many beliefs.
    private static string? RingOf(LabRun run, NodeId id)
    {
        if (run.Lens == id && NodeMark.Believed(run, id, id) == MemberState.Alive)
        {
            return Nothing; // That it is alive in its own view is not drawn.
        }

        if (run.Lens is not { } observer || !run.Options.Node.MembershipKind.DetectsFailures)
        {
            return null;
        }

        return MemberBeliefs.StateOf(run.Cluster.Node(observer), id) switch
        {
            MemberState.Alive => "alive",
            MemberState.Dead => "dead",
            MemberState.Suspect => null,
            _ => Nothing,
        };
    }

    // The member about which a node shows its belief, or null.
    private static NodeId? SubjectOf(LabRun run, NodeId id)
    {
        var hasBeliefs = run.Options.Node.MembershipKind.DetectsFailures && run.Cluster.Condition(id).IsUp;
        var member = run.Narrator.Subject.Member;
        return hasBeliefs && run.Lens is null && member != id ? member : null;
    }

    private static string NameOf(MemberState? state) => state switch
    {
        MemberState.Alive => "alive",
        MemberState.Suspect => "suspect",
        MemberState.Dead => "dead",
        _ => "not a member",
    };

    private static string ReadScript()
    {
        using var script = typeof(PictureOracle).Assembly.GetManifestResourceStream("picture-reader.mjs")!; // Embedded.
        using var reader = new StreamReader(script);
        return reader.ReadToEnd();
    }
}

/// <summary>What picture-reader.mjs has read from a stage.</summary>
/// <param name="HasLabels">Whether the nodes are labeled discs, and not a cloud or a grid.</param>
/// <param name="Nodes">The nodes by index.</param>
public sealed record StageReading(bool HasLabels, IReadOnlyList<NodeReading> Nodes);

/// <summary>What the pixels of a node say.</summary>
/// <param name="Radius">The radius in CSS pixels.</param>
/// <param name="Fill">The meaning of the color of the disc.</param>
/// <param name="Number">The number in the disc; may be empty.</param>
/// <param name="Belief">The meaning of the color of the badge or dot.</param>
/// <param name="Ring">The meaning of the color of the ring.</param>
public sealed record NodeReading(double Radius, string Fill, string Number, string Belief, string Ring)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Fill}, number \"{Number}\", belief: {Belief}, ring: {Ring}";
}
