namespace GossipLab.Web.Features.Playback;

/// <summary>The texts of the playback controls.</summary>
internal static class PlaybackText
{
    public const string Controls = "Playback";
    public const string PlayHint = "Play or pause (Space)";
    public const string Step = "Step";
    public const string Period = "Period";
    public const string EventHint = "Go to the next event (.)";
    public const string RoundHint = "Run until every running node has gossiped once more (r)";
    public const string PeriodHint = "Run until the selected node's next probe (p)";
    public const string BeliefHint = "Run until a node changes its value or a belief (b)";
    public const string RunUntil = "Run until all informed";
    public const string RunUntilShort = "All informed";
    public const string RunUntilHint = "Run until every running node holds the newest value";
    public const string Cancel = "Stop";
    public const string SpeedHint = "Virtual seconds per real second (- and =)";
    public const string Max = "Max";
    public const string MaxHint = "As fast as this server allows";
    public const string Watchable = "Watchable";
    public const string WatchableHint = "A message is visible for about a second; quiet periods pass quickly (0)";
    public const string Paused = "paused";
    public const string Manual = "steps only";
    public const string TimeLabel = "Virtual time";

    public const string AttachStop = "Stop watching";

    public static string EventNumber(string number) => $"event {number}";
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
    public const string SpeedLabel = "speed-label";
    public const string Watchable = "watchable";
    public const string MaxSpeed = "max-speed";
    public const string Time = "time";
    public const string RealStop = "real-stop";
    public const string RealSetValue = "real-set-value";
    public const string RealKillOne = "real-kill-one";
    public const string RealStartAll = "real-start-all";
}
