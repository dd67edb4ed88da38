using System.Globalization;
using GossipLab.Core.Experiments;
using GossipLab.Core.Simulation;

namespace GossipLab.Web.Resources;

/// <summary>Texts that several features or layers share. All other texts are in their features.</summary>
internal static class UiText
{
    public const string Product = "GossipLab";
    public const string Tagline = "Watch a cluster spread a value and detect failures, message by message";

    /// <summary>Returns the title that the browser tab shows for a page.</summary>
    public static string Title(string page) => $"{page} · {Product}";

    public static class Belief
    {
        public const string Alive = "alive";
        public const string Suspect = "suspect";
        public const string Dead = "dead";
        public const string Left = "left";
        public const string Absent = "not listed";
        public const string Unknown = "unknown";
    }

    public static class Caption
    {
        public static string OfRunning(string running) => $"of {running} informed";

        public static string BelievedDead(string observers, string running) =>
            $"believed dead by {observers} of {running}";

        public static string AreBelievedDead(string nodes) => $"of {nodes} nodes believed dead by others";

        public static string AreForgotten(string nodes) => $"of {nodes} nodes forgotten by others";

        public static string BelievedAlive(string nodes) => $"of {nodes} nodes believed alive";

        public static string AreRunning(string nodes) => $"of {nodes} nodes running";

        public static string Values(int count) => $"{count} values:";

        public static string Hold(string holders, string value) => $"{holders} hold {value}";
    }

    public static class Jobs
    {
        public const string Cancel = "Cancel";
        public const string KeepsRunning = "Keep running when I leave";
        public const string OfAnother = "Started by another visitor";
        public const string Running = "running";

        public static string Waiting(int position) => string.Create(
            CultureInfo.InvariantCulture, $"waiting, position {position:N0} in the queue");

        public static string Left(TimeSpan? left) => left switch
        {
            null => "",
            { TotalMinutes: < 2 } => string.Create(
                CultureInfo.InvariantCulture, $", about {Math.Ceiling(left.Value.TotalSeconds):0} s left"),
            { TotalHours: < 2 } => string.Create(
                CultureInfo.InvariantCulture, $", about {Math.Ceiling(left.Value.TotalMinutes):0} min left"),
            _ => string.Create(
                CultureInfo.InvariantCulture, $", about {Math.Ceiling(left.Value.TotalHours):N0} h left"),
        };

        public static string CancelOf(string name) => $"Cancel {name}";

        public static string TooManyOfVisitor(int count) => string.Create(CultureInfo.InvariantCulture,
            $"You have {count:N0} unfinished sweeps and searches. Cancel one, or wait until one has finished.");

        public static string TooManyOfAddress(int count) => string.Create(CultureInfo.InvariantCulture,
            $"Visitors with your IP address have {count:N0} unfinished sweeps and searches. Try again later.");

        public static string TooManyOfServer(int count) => string.Create(CultureInfo.InvariantCulture,
            $"This server has {count:N0} unfinished sweeps and searches, its maximum. Try again in a few minutes.");

        public static string TooMuchEffort(long most) => string.Create(CultureInfo.InvariantCulture,
            $"Effort: this server allows at most {most:N0} runs times nodes. Choose fewer runs.");
    }

    public static class Labels
    {
        public const string Model = "model";
        public const string Table = "Table";
        public const string Time = "Time";
        public const string Close = "Close";
        public const string GoToEvent = "Go to event";
        public const string Track = "Displayed moment";
        public const string Nothing = "nothing";

        public static string Now(string time, string summary) => $"At {time}: {summary}.";
    }

    public static class Machines
    {
        public const string Title = "Machines";
        public const string Machine = "Machine";
        public const string Cores = "Cores";
        public const string Share = "Share of runs";
        public const string Speed = "Runs/s";
        public const string LastHeard = "Last heard of";
        public const string GivenBack = "Runs given back";
        public const string Lost = "Lost";

        public static string NameOf(int index) => string.Create(
            CultureInfo.InvariantCulture, $"{Machine} {index + 1}");

        public static string ShareOf(long runs, long all) => string.Create(
            CultureInfo.InvariantCulture, $"{100.0 * runs / Math.Max(1, all):0} %");

        public static string SpeedOf(double runsPerSecond) => runsPerSecond.ToString(
            runsPerSecond < 10 ? "0.##" : "N0", CultureInfo.InvariantCulture);

        public static string Ago(TimeSpan age) => age.TotalSeconds < 2 ? "now" : string.Create(
            CultureInfo.InvariantCulture, $"{age.TotalSeconds:N0} s ago");
    }

    public static class Nodes
    {
        public const string Running = "running";
        public const string Down = "not running";
        public const string HasLeft = "has left";
        public const string Paused = "paused";
        public const string NotStarted = "not started";
        public const string Starting = "starting";
        public const string NotHeardYet = "no reports";

        public static string SuspectedBy(int count) => $"suspected by {count}";

        public static string BelievedDeadBy(int count) => $"believed dead by {count}";

        public static string ForgottenBy(int count) => $"forgotten by {count}";

        public static string SlowBy(string span) => $"slow: {span} per message";
    }

    public static class PageNames
    {
        public const string Compare = "Compare";
        public const string Design = "Draw";
        public const string Diagnose = "Diagnose";
        public const string Real = "Real cluster";
        public const string Sweep = "Sweep";
        public const string Tune = "Tune";
    }

    public static class Playback
    {
        public const string Play = "Play";
        public const string Pause = "Pause";
        public const string Event = "Event";
        public const string Round = "Round";
        public const string Belief = "Change";
        public const string Speed = "Speed";
        public const string PlayOrPause = "Play or pause";
    }

    public static class Real
    {
        public const string ReadOnly = "Read-only. The cluster does not list GossipLab.";
        public const string Address = "Address";
        public const string Cancel = "Cancel";
        public const string Watched = "watched";
        public const string Processes = "Processes";
        public const string InProcess = "In this process";

        public static string SecondsAgo(long seconds) => FormattableString.Invariant($"{seconds} s ago");
    }

    public static class Server
    {
        public const string ForeignOrigin = "This server does not accept requests from pages of other sites.";

        public static string UnknownHost(string host) =>
            $"This server does not know the host name \"{host}\". Start it with --hosts {host} if that is its name.";
    }

    public static class Sweep
    {
        public const string HeatKey = "Cells show the median. Darker cells are higher.";
        public const string Never = "not reached";
        public const string Median = "median";
        public const string BandKey = "p5 to p95";
        public const string BytesKey = "bytes per second and node, uncompressed (right)";

        public static string TooMuch(int most) => string.Create(CultureInfo.InvariantCulture,
            $"This server allows at most {most:N0} runs per sweep; the command line has no such limit.");

        public static string TooLarge(int most) => string.Create(CultureInfo.InvariantCulture,
            $"Sweeps in the browser can have at most {most:N0} nodes; the command line has no such limit.");

        public static string Played(SweepPlan plan, string engine)
        {
            var isTurned = plan.X.Parameter == RunSettings.Nodes || plan.Y?.Parameter == RunSettings.Nodes;
            var nodes = isTurned ? "" : $", {plan.Scenario.Nodes} nodes";
            return string.Create(CultureInfo.InvariantCulture,
                $"{plan.Scenario.Name}{nodes}, {plan.Seeds:N0} runs per point, seeds from {plan.Scenario.Seed}; ")
                + $"GossipLab, engine {engine}";
        }

        public static string Point(string name, string median, string low, string high, int runs) =>
            string.Create(CultureInfo.InvariantCulture,
                $"{name}: median {median}, 90 % between {low} and {high}, {runs} runs; opens the median run");

        public static string MetricName(RunMetric metric) => metric switch
        {
            RunMetric.SecondsToHalf => "Seconds until half informed",
            RunMetric.SecondsToMost => "Seconds until 99 % informed",
            RunMetric.SecondsToAll => "Seconds until all informed",
            RunMetric.RoundsToHalf => "Gossip intervals until half informed",
            RunMetric.RoundsToMost => "Gossip intervals until 99 % informed",
            RunMetric.RoundsToAll => "Gossip intervals until all informed",
            RunMetric.Messages => "Messages",
            RunMetric.BytesPerNodeSecond => "Bytes per second and node, uncompressed",
            RunMetric.WastedShare => "Share of redundant messages",
            RunMetric.FalseSuspicionsPerNodeHour => "False suspicions per node-hour",
            RunMetric.FalseDeathsPerNodeHour => "False deaths per node-hour",
            RunMetric.SecondsToFirstDetection => "Seconds until first node detects the crash",
            RunMetric.SecondsToAllDetections => "Seconds until all nodes detect the crash",
            RunMetric.Refutations => "Refutations",
            RunMetric.Disagreement => "Disagreement at the end",
            _ => "Share of nodes never informed",
        };
    }

    public static class Why
    {
        public const string Ask = "Why?";
        public const string AskHint = "Show the cause (w)";

        public static string AskOf(string what) => $"Why? {what}";
    }
}
