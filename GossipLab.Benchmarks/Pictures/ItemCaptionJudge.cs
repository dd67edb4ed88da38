using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>The part of <see cref="CaptionJudge"/> that knows the sentences about the keys of a payload.</summary>
internal sealed class ItemCaptionJudge
{
    private const string Node = @"n(?<node>\d+)";
    private const string Key = @"(?<key>k\d+|[a-z])\b";
    private const string Count = @"(?<count>-?\d+(?:,\d{3})*)";
    private const string Values = @"(?<values>-?\d+(?: \| -?\d+)*)";
    private const string Entries = $"{Count} entr(?:y|ies)";
    private const string Share = @"(?:All (?<whole>[\d,]+)|(?<word>Both|The only)|(?<part>[\d,]+) of (?<whole>[\d,]+))"
        + " (?<running>running )?nodes?";

    // The present tense is false after this time.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(3.5);

    private readonly LabRun _run;
    private readonly List<(Regex Words, Func<Match, bool> Holds)> _claims = [];
    private ItemWitness _seen;

    public ItemCaptionJudge(LabRun run)
    {
        _run = run;
        _seen = ItemWitness.Of(run);
        AddCommands();
        AddStates();
        AddEvents();
        AddExchanges();
    }

    private IEnumerable<ClusterCommand> Recent =>
        _seen.Commands.Where(timed => _run.Cluster.Now - timed.At <= MaxAge).Select(timed => timed.Command);

    // A sentence about an exchange must be about the one on the stage.
    private List<(Flight Flight, ItemMessage Body, int Bytes, int Held)> Shown =>
        _seen.Sent.FindAll(sent => sent.Body.Exchange == _run.Narration.ShownExchange);

    /// <summary>Returns the first claim that is false now, or null.</summary>
    /// <param name="caption">The caption.</param>
    /// <param name="rest">The words that are not about keys.</param>
    public string? FindFalse(string caption, out string rest)
    {
        _seen = ItemWitness.Of(_run, _seen);
        rest = caption;
        foreach (var (words, holds) in _claims)
        {
            if (words.Matches(rest).FirstOrDefault(claim => !holds(claim)) is { } wrong)
            {
                return wrong.Value;
            }

            rest = words.Replace(rest, "");
        }

        return null;
    }

    private static long NumberOf(Match claim, string name, int place = 0) =>
        long.Parse(claim.Groups[name].Captures[place].Value, NumberStyles.Number, CultureInfo.InvariantCulture);

    private static int NodeOf(Match claim, int place = 0) => (int)NumberOf(claim, "node", place);

    private static int KeyOf(Match claim) => ItemNames.Find(claim.Groups["key"].Value) ?? -1;

    private static string TextOf(ItemVersion[] values) => string.Join(" | ", ItemHolding.ValuesOf(values));

    private static bool Has(Match claim, string name) => claim.Groups[name].Success;

    private void Add(string words, Func<Match, bool> holds) => _claims.Add((new Regex(words), holds));

    private bool IsShare(Match claim, Func<int, bool> meets)
    {
        var whole = claim.Groups["word"].Value switch
        {
            "Both" => 2,
            "The only" => 1,
            _ => NumberOf(claim, "whole"),
        };
        var part = Has(claim, "part") ? NumberOf(claim, "part") : whole;
        return whole == _seen.Up.Count() && part == _seen.Up.Count(meets)
            && (Has(claim, "running") || whole == _seen.Nodes.Count());
    }

    private void AddCommands()
    {
        const string Start = "(?:^A client |^Clients |(?<=^|[,.]) ?(?:and )?| and )";
        Add($"{Start}puts? {Key} = {Count} at {Node}",
            claim => Recent.Contains(new PutKey(new(NodeOf(claim)), KeyOf(claim), NumberOf(claim, "count"))));
        Add($"{Start}deletes? {Key} at {Node}",
            claim => Recent.Contains(new DeleteKey(new(NodeOf(claim)), KeyOf(claim))));
        Add($"{Start}adds? {Count} to {Key} at {Node}",
            claim => Recent.Contains(new AddToKey(new(NodeOf(claim)), KeyOf(claim), NumberOf(claim, "count"))));
        Add($@"^Clients make {Count} writes? in (?<span>.*)\.", claim => Recent.OfType<ApplyLoad>().Any(load =>
            load.Writes == NumberOf(claim, "count") && CommandText.Span(load.Duration) == claim.Groups["span"].Value));
        Add($"^Clients make {Count} writes", claim => _seen.Writes.Count >= NumberOf(claim, "count")
            && Recent.Any(command => command is KeyCommand));
        Add($@"^The clock of {Node} is set (?<offset>.*)\.$", claim => claim.Groups["offset"].Value
            == CommandText.OffsetOf(_run.Cluster.ClockOffsetOf(new NodeId(NodeOf(claim)))));
    }

    private void AddStates()
    {
        bool LacksTombstones(int key) => _seen.NewestValues(key).Length == 0
            && _seen.Nodes.All(node => !_seen.HeldBy(node, key).Any(version => version.IsTombstone));
        Add("^No node runs", _ => !_seen.Up.Any());
        Add($"^{Count} of {Count} up to date$", claim => NumberOf(claim, "count") == _seen.Up.Count(_seen.IsUpToDate)
            && NumberOf(claim, "count", 1) == _seen.Up.Count());
        Add($"^{Share} (?:is|are) up to date", claim => IsShare(claim, _seen.IsUpToDate));
        Add("Not all have the newest versions? of (?<keys>.*)\\.", claim => claim.Groups["keys"].Value == string.Join(
            ", ", _seen.Keys.Where(key => !_seen.Up.All(node => _seen.IsUpToDate(node, key))).Select(ItemNames.Of)));
        Add($"{Key} is deleted, but no tombstone is left", claim => LacksTombstones(KeyOf(claim)));
        Add($@"^{Share} (?:still )?holds? the deleted key {Key}\.(?<back> It is back)?"
            + "(?<free>, and no tombstone is left to stop it)?",
            claim => _seen.NewestValues(KeyOf(claim)).Length == 0
                && IsShare(claim, node => _seen.ValuesAt(node, KeyOf(claim)).Length > 0)
                && (!Has(claim, "back") || _seen.Up.Any(node => _seen.HasReturned(node, KeyOf(claim))))
                && (!Has(claim, "free") || LacksTombstones(KeyOf(claim))));
        Add($"^{Share} (?:has|have) {Key} = {Values}", claim => IsShare(
            claim, node => TextOf(_seen.ValuesAt(node, KeyOf(claim))) == claim.Groups["values"].Value));
        Add("Not all tombstones are purged", _ => _seen.Up.Any(
            node => _seen.Keys.Any(key => _seen.HeldBy(node, key).Any(version => version.IsTombstone))));
        Add($"^No running node has a value for {Key}",
            claim => _seen.Up.All(node => _seen.ValuesAt(node, KeyOf(claim)).Length == 0));
        Add($"^{Share} holds? (?:(?<none>no)|the same|(?:the same )?{Count}) keys?"
            + @"(?:, (?<span>.*) after (?<event>.*)\.)?",
            claim => IsShare(claim, _seen.IsUpToDate) && IsKeyCount(claim)
                && (!Has(claim, "span") || IsTimeSince(claim)));
    }

    private bool IsKeyCount(Match claim)
    {
        var withoutNumber = Has(claim, "none") ? 0 : 1;
        var said = Has(claim, "count") ? NumberOf(claim, "count") : withoutNumber;
        return _seen.Up.All(node => _seen.Keys.Count(key => _seen.ValuesAt(node, key).Length > 0) == said);
    }

    private bool IsTimeSince(Match claim)
    {
        var start = _seen.Commands.FindLast(timed => claim.Groups["event"].Value switch
        {
            "the last write" => timed.Command is KeyCommand,
            "the network healed" => timed.Command is HealNetwork or RemovePartition,
            _ => false,
        });
        return start?.At is { } at
            && _seen.ChangeTimes.Exists(end => Quantity.Of(end - at) == claim.Groups["span"].Value);
    }

    private void AddEvents()
    {
        Add($@"^{Node} keeps {Key} = {Values}\. The writes were concurrent, so they stay as siblings", claim =>
            TextOf(_seen.ValuesAt(NodeOf(claim), KeyOf(claim))) == claim.Groups["values"].Value);
        Add($"^{Node} purges the tombstone of {Key}: its grace time is over", claim =>
            _seen.HasPurged(NodeOf(claim), KeyOf(claim)) && _seen.HeldBy(NodeOf(claim), KeyOf(claim)).Length == 0);
        Add($@"^The deleted key {Key} returns to {Node}\. {Node} held an old value, "
            + $"and {Node} had purged its tombstone",
            claim => _seen.HasReturned(NodeOf(claim), KeyOf(claim)) && _seen.NewestValues(KeyOf(claim)).Length == 0
                && _seen.Sent.Exists(sent => sent.Flight.From.Index == NodeOf(claim, 1)
                    && sent.Flight.To.Index == NodeOf(claim) && sent.Body.Carries(KeyOf(claim))));
        Add($@"^The write {Key} = {Count} at {Node} is lost\. (?:No disk holds it any more"
            + $"|The (?:deletion|write of {Count}) at {Node} wins(?<early>, although it came earlier)?)",
            claim => _seen.Writes.Any(lost => IsLoss(claim, lost)));
        Add($"^{Node} cannot send its digest: {Count} writers do not fit into a packet", claim => _seen.Reports.Exists(
            report => report.Stamp.Node.Index == NodeOf(claim) && report.What.Number == NumberOf(claim, "count")
                && _run.Cluster.Now - report.Stamp.At <= 2 * MaxAge));
    }

    private bool IsLoss(Match claim, ItemVersion lost)
    {
        var key = KeyOf(claim);
        if ((lost.Item, lost.Value, lost.Write.Node.Index) != (key, NumberOf(claim, "count"), NodeOf(claim))
            || _seen.Up.Any(node => _seen.HeldBy(node, key).Contains(lost)))
        {
            return false;
        }

        if (claim.Groups["node"].Captures.Count == 1)
        {
            return _seen.Nodes.All(node => !_seen.HeldBy(node, key).Contains(lost));
        }

        long? value = claim.Groups["count"].Captures.Count > 1 ? NumberOf(claim, "count", 1) : null;
        return _seen.Newest(key).Any(winner => winner.Supersedes(lost) && winner.Write.Node.Index == NodeOf(claim, 1)
            && (winner.IsTombstone ? value is null : winner.Value == value)
            && winner.Write.At < lost.Write.At == Has(claim, "early"));
    }

    private bool HasSent(int node, long count, long? held = null) => Shown.Exists(
        sent => sent.Flight.From.Index == node && sent.Body.Versions.Count == count
            && sent.Held == (held ?? sent.Held));

    private void AddExchanges()
    {
        Add($@"^{Node} sent {Count} of its {Entries}\.(?: The hashes of the other {Count} were equal)?", claim =>
            HasSent(NodeOf(claim), NumberOf(claim, "count"), NumberOf(claim, "count", 1))
            && (claim.Groups["count"].Captures.Count == 2
                || NumberOf(claim, "count", 2) == NumberOf(claim, "count", 1) - NumberOf(claim, "count")));
        Add($"^{Node} sent {Entries}, and {Node} sent {Count}", claim =>
            HasSent(NodeOf(claim), NumberOf(claim, "count")) && HasSent(NodeOf(claim, 1), NumberOf(claim, "count", 1)));
        Add($@"^{Node} sent its whole state: {Entries}\.(?: A delta could not mend the difference)?",
            claim => HasSent(NodeOf(claim), NumberOf(claim, "count"), NumberOf(claim, "count")));
        Add($"{Node} answered with {Count} that {Node} lacked",
            claim => HasSent(NodeOf(claim), NumberOf(claim, "count")));
        Add($"{Node} had nothing to add", claim => Shown is [var only] && only.Flight.To.Index == NodeOf(claim));
        Add($"{Count} more did not fit", claim => NumberOf(claim, "count") == CountLeftOut());
        Add("The digests showed what was missing", _ => CountLeftOut() == 0);
        Add(@"^The root hashes were equal\. Nothing else was sent", _ => Shown.Count == 1);
        Add(@"^The last hashes were equal\. No entry was sent|^The digests led to no delta",
            _ => Shown.Count > 1 && Shown.TrueForAll(sent => sent.Body.Versions.Count == 0));
        Add($@"^{Node} could not send its digest\. It needs {Count} B, and a packet holds {Count} B", claim =>
            NumberOf(claim, "count") > NumberOf(claim, "count", 1)
            && _seen.Reports.Exists(report => report.Stamp.Node.Index == NodeOf(claim)
                && report.Rule.EndsWith("TooLarge", StringComparison.Ordinal)));
    }

    private int CountLeftOut()
    {
        var initial = _seen.Keys.Select(key => _run.Cluster.Items?.FindVersion(key, 0)).OfType<ItemVersion>();
        return Shown.Where(sent => sent.Body.Label is null).DistinctBy(sent => sent.Flight.From)
            .Sum(sent => _seen.Writes.Concat(initial).Count(sent.Body.LeavesOut));
    }
}
