using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Views.Links;
using GossipLab.Views.Race;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Routes;

/// <summary>Clusters with different failure detectors get the same fault. The chart of pauses follows.</summary>
internal sealed class SiteRace(ScreenHost host, IReadOnlyList<SitePauses> pauses) : SiteScreen(host)
{
    private static readonly double[] Speeds = [1, 4];

    private DetectorChoice _wanted = DetectorChoice.Default;
    private Heat _heat = null!; // Set when the screen is opened.
    private string _errors = "";
    private bool _isOpening;
    private bool _isClosed;

    private bool TakesBets => !_wanted.ShowsResults && !_heat.HasStarted;

    public static async Task<SiteScreen> OpenAsync(ScreenHost host, Uri address)
    {
        var query = LinkQuery.Read(address);
        var (choice, errors) = DetectorChoice.Read(
            query.GetValueOrDefault("clusters"), query.GetValueOrDefault("pause"), query.GetValueOrDefault("seed"));
        var pauses = await host.ReadAsync(SitePauses.FileName, SiteJson.Default.Pauses);
        var screen = new SiteRace(host, pauses ?? []) { _wanted = choice, _errors = errors };
        screen._heat = await screen.PrepareAsync(choice, speed: 1);
        return screen;
    }

    public override ValueTask DisposeAsync()
    {
        _isClosed = true;
        _heat.Group.Dispose();
        return base.DisposeAsync();
    }

    protected override Task<SitePage> BuildAsync()
    {
        var (_, race, group) = _heat;
        _heat.HasStarted |= group.IsPlaying || group.Now > group.From;
        _heat.HasEnded |= group.Now >= group.Until;
        var elapsed = group.Now - race.FaultAt;
        var clock = DetectorText.Stopwatch(elapsed);
        var since = DetectorText.SinceFault(elapsed, race.Pause);
        var verdict = TakesBets ? DetectorText.AskForBet : DetectorText.Verdict(race.WinnerAt(group.Now), _heat.Bet);
        var share = (group.Now - group.From) / (group.Until - group.From);
        return Task.FromResult(new SitePage(PageLayout.Race, DetectorText.Title)
        {
            Address = _wanted == DetectorChoice.Default ? null : _wanted.Link,
            Restore = _heat.Restore,
            Place = $"{_wanted.ShowsResults}",
            Run = Blocks.Of(
            [
                new TextBlock(DetectorText.Title) { Level = 1 },
                Blocks.Text(_errors, "callout warning"),
                new TextBlock([new($"{clock} ", "stopwatch"), new(since, "muted")]) { Id = DetectorTestIds.Stopwatch },
                .. group.Labs.Zip(race.Entries, Describe),
                new LegendBlock([.. DetectorRace.Legend.Select(LegendSymbol.Of)]) { Id = "symbols" },
                new TextBlock(_isOpening ? SiteText.Simulating : verdict)
                {
                    Id = DetectorTestIds.Verdict,
                    Style = "race-verdict semibold",
                    IsStatus = true,
                },
                new TimeBlock(group.IsPlaying, share, Clock: "", clock, []) { Id = SiteTestIds.Time },
                Blocks.Group("actions", Controls(group)) with { Id = "actions" },
            ]),
            Side = _wanted.ShowsResults || _heat.HasEnded ? DescribeResults() : [],
        });
    }

    protected override async Task HandleAsync(SiteRequest request)
    {
        var group = _heat.Group;
        var detector = ComparedDetector.All.FirstOrDefault(one => one.Key == request.Text);
        switch (request.Action)
        {
            case SiteAction.Bet when TakesBets && detector is not null:
                _heat.Bet = detector;
                _heat.HasStarted = true;
                await group.ToggleAsync();
                break;
            case SiteAction.Restore:
                _heat.Bet = detector;
                _heat.HasStarted = true;
                await group.JumpAsync(MomentOf(request));
                break;
            case SiteAction.Toggle:
                await group.ToggleAsync();
                break;
            case SiteAction.Slide:
                await group.JumpAsync(group.From + (group.Until - group.From) * request.Number / MomentTrack.Steps);
                break;
            case SiteAction.Speed:
                await group.SetSpeedAsync(request.Number);
                break;
            case SiteAction.ShowResults:
                _wanted = _wanted with { ShowsResults = true };
                break;
            case SiteAction.Again:
                await ChooseAsync(_wanted with { Seed = unchecked(_wanted.Seed + 1) });
                break;
            case SiteAction.ChooseFault:
                var place = Math.Clamp((int)request.Number, 0, PauseCurve.Lengths.Count);
                await ChooseAsync(_wanted with { Place = place, ShowsResults = true });
                break;
            case SiteAction.ToggleDetector when detector is not null:
                await ChooseAsync(_wanted.Toggle(detector) with { ShowsResults = true });
                break;
        }
    }

    private static IEnumerable<PageBlock> Controls(LabGroup group) =>
    [
        .. Speeds.Select(speed => new ButtonBlock(PlaybackText.Times(speed), new(SiteAction.Speed) { Number = speed })
        {
            Description = PlaybackText.NameOf(Pace.At(speed)),
            IsPressed = group.Speed == speed,
        }),
        Blocks.Button("race-seed", SiteText.NewSeed, SiteAction.Again),
        Blocks.Button(DetectorTestIds.SeeChart, DetectorText.SeeChart, SiteAction.ShowResults),
    ];

    private static GroupBlock DescribeOutcome(RaceEntry entry, string? address) => Blocks.Group("stack divider-top",
        new TextBlock(entry.Detector.Name) { Level = 3 },
        new TextBlock(DetectorText.Outcome(entry.Outcome, entry.Trial))
        {
            Id = DetectorTestIds.OutcomePrefix + entry.Detector.Key,
        },
        Blocks.Text(DetectorText.Source(entry.Detector), "note"),
        address is null ? null : Blocks.ToScreen(Teaching.Lessons.LessonText.InLab, address) with { Style = "button" });

    private GroupBlock Describe(Lab lab, RaceEntry entry)
    {
        var detector = entry.Detector;
        var (status, tone) = entry.StatusAt(_heat.Group.Now);
        var bet = new ButtonBlock(DetectorText.Bet, new(SiteAction.Bet) { Text = detector.Key })
        {
            Id = DetectorTestIds.BetPrefix + detector.Key,
            Description = DetectorText.BetOn(detector),
            Style = "bet",
        };
        var isBet = _heat.Bet == detector;
        return Blocks.Group(isBet ? "entry outlined chosen" : "entry outlined",
            new TextBlock([new(detector.Name), new(isBet ? $" · {DetectorText.YourBet}" : "", "note")]) { Level = 2 },
            new TextBlock([new(status, ToneClass.WordOf(tone))])
            {
                Id = DetectorTestIds.StatusPrefix + detector.Key,
                Style = "status",
            },
            RunBlocks.Stage(lab) with { Label = detector.Name, IsRow = true, Legend = [], Nodes = [] },
            TakesBets ? bet : null) with
        {
            Id = DetectorTestIds.EntryPrefix + detector.Key,
        };
    }

    private List<PageBlock> DescribeResults()
    {
        var chosen = _wanted.Detectors;
        var lines = pauses.Select(one => one.Line).Where(line => chosen.Any(detector => detector.Key == line.Key));
        var fault = DetectorText.Fault(_wanted.Pause);
        return
        [
            new TextBlock(DetectorText.Results) { Level = 2, TakesFocus = true },
            new TextBlock(DetectorText.TradeOff),
            new TextBlock($"{DetectorText.Axis}; {DetectorText.Runs(PauseCurve.Seeds)}. ● {DetectorText.Dots}.")
            {
                Style = "note",
            },
            new PauseBlock([.. lines], _wanted.Place, DetectorText.Slider, fault) { Id = DetectorTestIds.Chart },
            new TextBlock([new(fault), new($" · {DetectorText.Limit}", "note")]) { Level = 3 },
            .. from detector in ComparedDetector.All
               join stored in pauses on detector.Key equals stored.Line.Key
               select DescribeReading(detector, chosen.Contains(detector), stored.Readings[_wanted.Place]),
            .. _isOpening ? [] : _heat.Race.Entries.Zip(_heat.Links, DescribeOutcome),
        ];
    }

    private static GroupBlock DescribeReading(ComparedDetector detector, bool isChosen, string reading) => Blocks.Group(
        "reading-row",
        new ButtonBlock(detector.Name, new(SiteAction.ToggleDetector) { Text = detector.Key })
        {
            Id = DetectorTestIds.ChoicePrefix + detector.Key,
            IsPressed = isChosen,
            Style = $"pill key {detector.Key}",
        },
        new TextBlock(reading) { Id = DetectorTestIds.ReadingPrefix + detector.Key, Style = "note" });

    // Of several quick choices, only the first and the latest are simulated.
    private async Task ChooseAsync(DetectorChoice choice)
    {
        _wanted = choice;
        _errors = "";
        if (_isOpening)
        {
            return;
        }

        _isOpening = true;
        while (_heat.Choice != _wanted with { ShowsResults = _heat.Choice.ShowsResults } && !_isClosed)
        {
            Host.Changed();
            var previous = _heat.Group;
            _heat = await PrepareAsync(_wanted, previous.Speed);
            previous.Dispose();
            foreach (var lab in _isClosed ? [.. previous.Labs, .. _heat.Group.Labs] : previous.Labs)
            {
                await CloseAsync(lab);
            }
        }

        _isOpening = false;
    }

    private async Task<Heat> PrepareAsync(DetectorChoice choice, double speed)
    {
        var race = await Host.Runs.AnswerAsync(_ => DetectorRace.Run(choice), CancellationToken.None);
        List<Lab> labs = [.. race.Entries.Select(entry => Open(race.SceneOf(entry), LabStart.Paused))];
        var group = new LabGroup(labs, race.End)
        {
            From = race.Start,
            PlaysAtOnce = choice.ShowsResults && !Host.PrefersStill,
        };
        await group.SetSpeedAsync(speed);
        Warn(await group.PrepareAsync());
        return new Heat(choice, race, group);
    }

    // One race, from the bet to its end.
    private sealed record Heat(DetectorChoice Choice, DetectorRace Race, LabGroup Group)
    {
        public ComparedDetector? Bet { get; set; }

        public bool HasStarted { get; set; }

        public bool HasEnded { get; set; }

        public SiteRequest? Restore => Bet is null ? null
            : new(SiteAction.Restore) { Text = Bet.Key, Number = Group.Now.Milliseconds };

        public IReadOnlyList<string?> Links =>
            field ??= [.. Race.Entries.Select(entry => DetectorRace.LinkTo(entry.Trial))];
    }
}
