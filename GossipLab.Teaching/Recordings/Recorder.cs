using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Engine;

namespace GossipLab.Teaching.Recordings;

/// <summary>
/// Plays runs as a lab does, but with a clock of its own, and keeps the frames and sentences that a stage would get.
/// </summary>
/// <param name="isCancelled">Returns whether the recording is no longer needed.</param>
/// <param name="maxBytes">Maximum size of all frames before compression. Default 32 MB.</param>
public sealed class Recorder(Func<bool> isCancelled, int maxBytes = 32 << 20)
{
    /// <summary>Wall-clock time between two frames: 100 ms. The stage moves smoothly between them.</summary>
    public static readonly TimeSpan FrameInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Maximum number of frames of a part: 3 minutes. A longer part is played at a higher speed.</summary>
    public const int MaxFrames = 1_800;

    /// <summary>Maximum number of events in all parts together.</summary>
    public const int MaxEvents = 5_000_000;

    private const int MinFrames = 20;

    // A frame that takes longer to simulate covers less time, so that limits and cancellation are checked.
    private static readonly TimeSpan FrameBudget = TimeSpan.FromSeconds(1);

    private long _bytes;
    private long _events;

    /// <summary>Records all parts of a plan. At a limit the recording ends early, and says so.</summary>
    public Recording Record(RecordingPlan plan)
    {
        var parts = new List<RecordedPart>();
        foreach (var part in plan.Parts)
        {
            var before = _bytes;
            var recorded = Record(part, part.Scene.Pace, epoch: parts.Count + 1);
            while (recorded is { IsComplete: false, Frames.Count: > MinFrames } && !isCancelled()
                && _events < MaxEvents)
            {
                // Half of the frames that fitted, because each of them will have more messages.
                var wall = FrameInterval * (recorded.Frames.Count / 2);
                var pace = new Pace(PaceKind.Fixed, part.Scene.Length.GetValueOrDefault() / wall);
                _bytes = before;
                recorded = Record(part, pace, epoch: parts.Count + 1);
            }

            parts.Add(recorded);
            if (!recorded.IsComplete)
            {
                break;
            }
        }

        return new Recording(plan.Title, plan.KeyPoint, FrameInterval.TotalMilliseconds, parts);
    }

    /// <summary>Returns the frame with which a scene begins.</summary>
    public RecordedFrame RecordStart(Scene scene) => RecordStart(scene, maxFrames: 1)[0];

    /// <summary>Returns the first frames of a scene; fewer if it ends before.</summary>
    public IReadOnlyList<RecordedFrame> RecordStart(Scene scene, int maxFrames) =>
        Record(new RecordingPart("", "", scene), scene.Pace, epoch: 1, maxFrames).Frames;

    private RecordedPart Record(RecordingPart part, Pace pace, int epoch, int maxFrames = MaxFrames)
    {
        var player = new LabPlayer(part.Scene with { Pace = pace }, new LabStart());
        var run = player.Run;
        var start = part.Scene.Start ?? Instant.Zero;
        while (player.IsMoving && GoesOn(run))
        {
            player.Continue(WorkBudget.Of(FrameBudget));
        }

        var captions = new CaptionWriter();
        var pausedCaptions = new CaptionWriter();
        var builder = new FrameBuilder();
        var frames = new List<RecordedFrame>();
        captions.Skip(run.Narrator);
        var span = new FrameSpan(run.Cluster.Now, run.Cluster.Now, 0, IsPlaying: true, IsJump: true);
        StageScene? shown = null;
        while (true)
        {
            var wall = FrameInterval * frames.Count;
            var scene = StageScene.Of(run, epoch);
            var sentence = captions.Sentence;
            var pausedSentence = pausedCaptions.Sentence;
            captions.Update(run.Narrator, wall, isPaused: !player.IsPlaying);
            pausedCaptions.Update(run.Narrator, wall, isPaused: true);
            var frame = Capture(run, builder, span) with
            {
                Scene = scene.Equals(shown) ? null : SceneText.Of(scene),
                Sentence = ChangeOf(sentence, captions),
                PausedSentence = ChangeOf(pausedSentence, pausedCaptions),
            };
            shown = scene;
            frames.Add(frame);
            YieldPoint.Pass(); // A frame can cost more than the events in it.
            _bytes += frame.Delta.Length + frame.Snapshot.Length + (frame.Scene?.Length ?? 0);
            if (!player.IsPlaying || frames.Count == maxFrames || !GoesOn(run))
            {
                break;
            }

            player.Caption = captions.StateAt(run.Narrator, wall);
            span = player.Advance(FrameInterval, WorkBudget.Of(FrameBudget));
        }

        _events += run.Cluster.EventCount;
        var moments = run.Narration.Moments.Where(moment => moment.At >= start && !moment.IsMinor).Select(moment =>
            new RecordedMoment(frames.FindIndex(one => one.Ms >= moment.At.Milliseconds), run.Names.In(moment.Label)));
        return new RecordedPart(
            part.Title, part.Text, part.Result, part.Places, !player.IsPlaying, [.. moments], frames)
        {
            ContinuesStep = part.ContinuesStep,
        };

        PlainSentence? ChangeOf(StageSentence before, CaptionWriter writer) =>
            frames.Count > 0 && writer.Sentence.Text == before.Text
                ? null : PlainSentence.Of(writer.Sentence.With(run.Names));
    }

    private bool GoesOn(LabRun run) =>
        _bytes < maxBytes && _events + run.Cluster.EventCount < MaxEvents && !isCancelled();

    private static RecordedFrame Capture(LabRun run, FrameBuilder builder, in FrameSpan span)
    {
        var delta = builder.BuildDelta(run, span);
        var snapshot = builder.BuildSnapshot(run, new FrameSpan(span.To, span.To, 0, IsPlaying: false, IsJump: true));
        builder.EndFrame(run, span, isMissed: false);
        run.Flights.Clear();
        return new RecordedFrame(span.To.Milliseconds, delta, snapshot);
    }
}

/// <summary>Runs as a stage shows them, for a player that has no server.</summary>
/// <param name="Title">The heading.</param>
/// <param name="KeyPoint">The summary that follows the last part; empty for none.</param>
/// <param name="FrameMs">Wall-clock time between two frames.</param>
/// <param name="Parts">The parts; at least one.</param>
public sealed record Recording(string Title, string KeyPoint, double FrameMs, IReadOnlyList<RecordedPart> Parts);

/// <summary>The texts of a <see cref="RecordingPart"/> with its frames; not complete if it reached a limit.</summary>
public sealed record RecordedPart(
    string Title, string Text, string Result, int Places, bool IsComplete, IReadOnlyList<RecordedMoment> Moments,
    IReadOnlyList<RecordedFrame> Frames)
{
    /// <inheritdoc cref="RecordingPart.ContinuesStep"/>
    public bool ContinuesStep { get; init; }
}

/// <summary>A named moment and the index of the first frame that shows it.</summary>
public sealed record RecordedMoment(int Frame, string Label);

/// <summary>One moment of a recording, in the frame format of the stage.</summary>
/// <param name="Ms">The virtual time.</param>
/// <param name="Delta">The changes since the previous frame, for playing.</param>
/// <param name="Snapshot">The whole state, for a jump.</param>
public sealed record RecordedFrame(double Ms, ReadOnlyMemory<byte> Delta, ReadOnlyMemory<byte> Snapshot)
{
    /// <summary>The scene as JSON; null if it has not changed.</summary>
    public string? Scene { get; init; }

    /// <summary>The sentence of the narrator; null if it has not changed.</summary>
    public PlainSentence? Sentence { get; init; }

    /// <summary>The sentence about this very moment, for a pause or a jump; null if it has not changed.</summary>
    public PlainSentence? PausedSentence { get; init; }
}
