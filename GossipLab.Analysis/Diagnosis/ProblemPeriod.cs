namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Problems with no long pause between them. Logs of hours or weeks have many such periods, and the lines of one are no
/// evidence about another. So each gets its own search for causes.
/// </summary>
/// <param name="Problems">The problems, in the order of time.</param>
/// <param name="Outages">The outages that begin in it, in the order of their start.</param>
/// <param name="Times">Its times with the calm around them, in order. Other periods can lie between them.</param>
internal sealed record ProblemPeriod(
    List<LogEvent> Problems, IReadOnlyList<LogOutage> Outages, IReadOnlyList<(TimeSpan From, TimeSpan To)> Times)
{
    /// <summary>The pause that ends a period. Kubernetes waits for up to 5 minutes within a crash loop.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromMinutes(10);

    // This one is enough if the problems after it are about another member.
    private static readonly TimeSpan ShortPause = TimeSpan.FromMinutes(2);

    // A lasting fault can leave a line only now and then: a periodic warning, or a blocked port in a large cluster.
    private static readonly TimeSpan PauseOfSparse = TimeSpan.FromHours(6);
    private const int MaxSparse = 8;

    private static readonly TimeSpan Margin = ShortPause / 2;

    /// <summary>Divides the problems of a log into periods. The one with the latest problem comes first.</summary>
    public static List<ProblemPeriod> Find(LogFacts facts)
    {
        if (facts.Problems.Count == 0)
        {
            return [];
        }

        var runs = new Runs(LogFacts.Split(facts.Problems, ShortPause));
        runs.LinkRepetitions();
        runs.LinkReturns(facts);
        return [.. runs.ToPeriods(facts.Outages).OrderByDescending(period => period.Problems[^1].At)];
    }

    // The problems between two short pauses. Those that belong together are linked, as in a union-find.
    private sealed class Runs(List<List<LogEvent>> runs)
    {
        private readonly List<TimeSpan> _starts = runs.ConvertAll(run => run[0].At - Margin);
        private readonly DisjointSets _linked = new(runs.Count);

        public void LinkRepetitions()
        {
            int? lastSparse = null;
            var lastAbout = new Dictionary<int, int>(); // The latest run that is mostly about a member.
            foreach (var (index, run) in runs.Index())
            {
                if (IsSparse(run))
                {
                    LinkWithin(PauseOfSparse, lastSparse ?? index, index);
                    lastSparse = index;
                }
                else
                {
                    var member = run.CountBy(found => found.Subject).MaxBy(one => one.Value).Key;
                    LinkWithin(Pause, lastAbout.GetValueOrDefault(member, index), index);
                    lastAbout[member] = index;
                }

                // Some reports are repeated only every few minutes.
                if (index > 0 && !IsOfAnyFault(run[0]) && runs[index - 1].Exists(found => found.Kind == run[0].Kind))
                {
                    LinkWithin(Pause, index - 1, index);
                }
            }
        }

        // Nobody probes a failed member. So its return belongs to its failure, also after a long pause.
        public void LinkReturns(LogFacts facts)
        {
            var restarts = new EventIndex(facts.Log with { Events = facts.Restarts }, found => found.Author);
            var reports = new EventIndex(facts.Log with { Events = facts.Problems }, found => found.Author,
                found => found.Subject == found.Author);
            foreach (var outage in facts.Outages.Where(outage => outage.IsFailed))
            {
                var until = outage.IsOpen ? TimeSpan.MaxValue : outage.End;
                var restart = restarts.Of(outage.Member, outage.From, until).FirstOrNull();
                var report = reports.Of(outage.Member, outage.To, until).FirstOrNull();
                TimeSpan[] signs = [outage.To, outage.End, restart?.At ?? outage.End, report?.At ?? outage.End];
                foreach (var sign in signs.Where(at => at <= runs[RunAt(at)][^1].At + Margin))
                {
                    _linked.Unite(RunAt(outage.From), RunAt(sign));
                }
            }
        }

        public IEnumerable<ProblemPeriod> ToPeriods(IEnumerable<LogOutage> all)
        {
            var outages = all.ToLookup(outage => _linked.RootOf(RunAt(outage.From)));
            return Enumerable.Range(0, runs.Count).GroupBy(_linked.RootOf).Select(same => new ProblemPeriod(
                [.. same.SelectMany(run => runs[run])], [.. outages[same.Key]], TimesOf(same)));
        }

        private static bool IsSparse(List<LogEvent> run) =>
            run.Count <= MaxSparse + (run[^1].At - run[0].At).TotalMinutes
            && !run.Exists(found => found.IsFailure || found.Kind == LogEventKind.Started);

        private static bool IsOfAnyFault(LogEvent found) =>
            found.IsFailure || found.Kind is LogEventKind.FailedPing or LogEventKind.Suspicion;

        private List<(TimeSpan From, TimeSpan To)> TimesOf(IEnumerable<int> linked)
        {
            var times = new List<(TimeSpan From, TimeSpan To)>();
            foreach (var run in linked)
            {
                var from = run == 0 ? TimeSpan.MinValue : runs[run - 1][^1].At + Margin;
                var to = run == runs.Count - 1 ? TimeSpan.MaxValue : _starts[run + 1];
                if (times is [.., var last] && last.To >= from)
                {
                    times[^1] = (last.From, to);
                }
                else
                {
                    times.Add((from, to));
                }
            }

            return times;
        }

        private int RunAt(TimeSpan time)
        {
            var place = _starts.BinarySearch(time);
            return place >= 0 ? place : Math.Max(0, ~place - 1);
        }

        private void LinkWithin(TimeSpan maxPause, int earlier, int later)
        {
            if (runs[later][0].At - runs[earlier][^1].At <= maxPause)
            {
                _linked.Unite(earlier, later);
            }
        }
    }
}
