using System.Globalization;
using GossipLab.Labs.Playback;

namespace GossipLab.Views.Stage;

/// <summary>The texts of the playback controls.</summary>
internal static class PlaybackText
{
    public const string Controls = "Playback";
    public const string PlayHint = "Play or pause (Space)";
    public const string Step = "Step";
    public const string Period = "Next probe";
    public const string EventHint = "Go to the next event (.)";
    public const string RoundHint = "Run until every running node has gossiped once more (r)";
    public const string PeriodHint = "Run until the selected node's next probe (p)";
    public const string BeliefHint = "Run until a node changes its value or a belief, for at most 1 minute (b)";
    public const string RunUntil = "Run until all informed";
    public const string RunUntilHint = "Run until every running node holds the newest value";
    public const string Cancel = "Stop";
    public const string SpeedHint = "Virtual seconds per real second (- and =)";
    public const string Max = "Max speed";
    public const string MaxHint = "as fast as this server allows";
    public const string Watchable = "Auto speed";
    public const string WatchableHint = "slow for messages, fast in between (0)";
    public const string Paused = "paused";
    public const string Manual = "steps only";
    public const string TimeLabel = "Virtual time";

    public const string AttachStop = "Stop watching";

    public static string NameOf(Pace pace) => pace.Kind switch
    {
        PaceKind.Watchable => Watchable,
        PaceKind.Max => Max,
        _ => $"Speed {Times(pace.Speed)}",
    };

    public static string HintOf(Pace pace) => pace.Kind switch
    {
        PaceKind.Watchable => WatchableHint,
        PaceKind.Max => MaxHint,
        _ => Relation(pace.Speed),
    };

    public static string EventNumber(string number) => $"event {number}";

    /// <summary>
    /// Returns the speed, for example <c>1 s of protocol = 2.3 s here</c> or <c>limited by CPU, 3.1x</c>.
    /// </summary>
    public static string SpeedOf(LabView view)
    {
        if (view.IsManual)
        {
            return Manual;
        }

        if (view.Status is LabStatus.Paused or LabStatus.Parked)
        {
            return Paused;
        }

        return view.IsCpuLimited ? $"limited by CPU, {Times(view.CurrentSpeed)}" : Relation(view.CurrentSpeed);
    }

    /// <summary>Returns a speed as a factor, for example <c>0.25x</c>.</summary>
    public static string Times(double speed) => $"{TwoDigits(speed)}x";

    /// <summary>
    /// Returns the relation between simulated and real time, for example <c>1 s of protocol = 4 s here</c>.
    /// </summary>
    public static string Relation(double speed) => speed switch
    {
        <= 0 => Paused,
        < 0.0001 => "time stands still", // For a caption to be read.
        <= 1 => $"1 s of protocol = {TwoDigits(1 / speed)} s here",
        _ => $"{TwoDigits(speed)} s of protocol = 1 s here",
    };

    private static string TwoDigits(double number)
    {
        if (number <= 0)
        {
            return "0";
        }

        var digits = Math.Clamp(1 - (int)Math.Floor(Math.Log10(number)), 0, 6);
        var rounded = number >= 100 ? Math.Round(number / 10) * 10 : Math.Round(number, digits);
        return rounded.ToString("0.######", CultureInfo.InvariantCulture);
    }
}

/// <summary>The texts of the controls of a real cluster.</summary>
internal static class RealBarText
{
    public const string Unit = "real time";
    public const string SetValue = "Set value";
    public const string SetValueShort = "Set";
    public const string KillRandom = "Kill random node";
    public const string KillRandomShort = "Kill";
    public const string KillRandomHint = "Kills a random running node; the other nodes have to detect it";
    public const string RestartStopped = "Restart stopped nodes";
    public const string RestartStoppedShort = "Restart";
    public const string Stop = "Stop cluster";
    public const string StopShort = "Stop";
}

/// <summary>The test ids of the playback controls.</summary>
internal static class PlaybackTestIds
{
    public const string Play = "play";
    public const string StepEvent = "step-event";
    public const string StepRound = "step-round";
    public const string StepPeriod = "step-period";
    public const string StepBelief = "step-belief";
    public const string RunUntil = "run-until";
    public const string CancelRun = "cancel-run";
    public const string Speed = "speed";
    public const string SpeedMenu = "speed-menu";
    public const string SpeedLabel = "speed-label";
    public const string Watchable = "watchable";
    public const string MaxSpeed = "max-speed";
    public const string Time = "time";
    public const string RealStop = "real-stop";
    public const string RealSetValue = "real-set-value";
    public const string RealKillOne = "real-kill-one";
    public const string RealStartAll = "real-start-all";
}
