using System.Globalization;

namespace GossipLab.Views.Texts;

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
        public const string CloseToTruth = "within 1 % of the truth";

        public static string UpToDateOf(string running) => $"of {running} up to date";

        public static string OfRunning(string running) => $"of {running} informed";

        public static string BelievedDead(string observers, string running) =>
            $"believed dead by {observers} of {running}";

        public static string AreBelievedDead(string nodes) => $"of {nodes} nodes believed dead by others";

        public static string AreForgotten(string nodes) => $"of {nodes} nodes forgotten by others";

        public static string BelievedAlive(string nodes) => $"of {nodes} nodes believed alive by all";

        public static string AreRunning(string nodes) => $"of {nodes} nodes running";

        public static string Values(int count) => $"{count} values:";
    }

    public static class Rule
    {
        public const string Document = "Protocol";
        public const string Hint = "Read this rule in the description of the protocol";

        public static string Title(string node) => $"Latest rule, run by {node}";
    }

    public static class Labels
    {
        public const string Model = "model";
        public const string Table = "Table";
        public const string Time = "Time";
        public const string Close = "Close";
        public const string JumpToEvent = "Jump to event";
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
        public const string Build = "Write a node";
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
        public const string Event = "Next event";
        public const string Round = "Next round";
        public const string Belief = "Next change";
        public const string Speed = "Speed";
        public const string PlayOrPause = "Play or pause";
    }

    public static class Real
    {
        public const string ReadOnly = "Read-only. The cluster does not list GossipLab.";
        public const string Address = "Address";
        public const string Cancel = "Cancel";

        public static string SecondsAgo(long seconds) => FormattableString.Invariant($"{seconds} s ago");
    }

    public static class Server
    {
        public const string Stuck = "A run has kept its thread for more than 2 minutes. Restart the server.";
        public const string TooManyDownloads = "Your address waits for too many files. Try again in a minute.";
        public const string ForeignOrigin = "This server does not accept requests from pages of other sites.";

        public static string UnknownHost(string host) =>
            $"This server does not know the host name \"{host}\". Start it with --hosts {host} if that is its name.";
    }

    public static class Why
    {
        public const string Ask = "Why?";
        public const string AskHint = "Show the cause (w)";
    }
}
