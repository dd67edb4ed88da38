using System.Globalization;
using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Simulation.Protocols.Manual;
using GossipLab.Views.Game;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Routes;

/// <summary>The game "You are the detector": its rules, what n0 knows while it runs, and then the scores.</summary>
internal sealed class SiteGame : SiteScreen
{
    private readonly ulong? _seed;
    private readonly bool _hasBadSeed;
    private Lab? _lab;
    private GameScore[] _scores = []; // That of the player, then those of the rivals.

    public SiteGame(ScreenHost host, Uri address)
        : base(host)
    {
        var text = LinkQuery.Read(address).GetValueOrDefault(LinkKeys.Seed, "");
        _seed = ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed : null;
        _hasBadSeed = _seed is null && text.Length > 0;
    }

    // The time of a running game cannot be moved.
    protected override Lab? Main => _scores.Length > 0 ? _lab : null;

    protected override async Task<SitePage> BuildAsync()
    {
        if (_lab is not { } lab)
        {
            return DescribeRules();
        }

        if (!GamePlay.HasEnded(lab.View))
        {
            return DescribeBoard(lab.View, await lab.ReadAsync(run => DetectorGame.ReadContacts(run.Cluster)));
        }

        if (_scores.Length == 0)
        {
            _scores = GamePlay.Score(lab.View.Scenario);
            await lab.SendAsync(new SetPace(GamePlay.ReplayPace));
        }

        return DescribeResult(lab);
    }

    protected override async Task HandleAsync(SiteRequest request)
    {
        var running = _lab is { } lab && !GamePlay.HasEnded(lab.View) ? lab : null;
        switch (request.Action, NodeOf(request))
        {
            case (SiteAction.Again, _) when running is null:
                await StartAsync();
                break;
            case (SiteAction.Restore, _) when _lab is null && _seed is { } seed:
                await RestoreAsync(seed, request);
                break;
            case (SiteAction.Toggle, _) when running is not null:
                await running.SendAsync(running.View.IsPlaying ? new Pause() : new Play());
                break;
            case (SiteAction.AskFriend, { } member) when running is not null:
                await running.PostAsync(DetectorGame.AskFriend(member));
                break;
            case (SiteAction.Declare, { } member) when running is not null:
                await running.PostAsync(DetectorGame.DeclareDead(member));
                break;
            case (SiteAction.OpenLab, _) when Main is { } ended:
                Host.Navigate(LabLinkWriter.Share(ended.View, tab: null));
                break;
            default:
                await base.HandleAsync(request);
                break;
        }
    }

    private static SitePage DescribeBoard(LabView view, IReadOnlyList<MemberContact> members) =>
        new(PageLayout.Text, GameText.Name)
        {
            Address = PageRoutes.GameOf(view.Scenario.Seed),
            Restore = GameMoves.Write(view.Scenario, view.Now),
            Place = $"board {view.Scenario.Seed}",
            Phase = "board",
            Side =
            [
                Blocks.Group("inline-row",
                    Blocks.Heading(GameText.TimeLeft(DetectorGame.End - view.Now)) with { Style = "grow" },
                    Blocks.Button(
                        GameTestIds.Pause, view.IsPlaying ? UiText.Playback.Pause : GameText.Continue,
                        SiteAction.Toggle)),
                new TextBlock(GameText.Prompt(members))
                {
                    Id = GameTestIds.Prompt,
                    Style = "semibold truncate",
                    IsStatus = true,
                },
                Blocks.Group("members", members.Select(Describe)) with
                {
                    Id = GameTestIds.Board,
                    Label = GameText.Members,
                },
            ],
        };

    private static GroupBlock Describe(MemberContact contact)
    {
        var member = contact.Member;
        var isOpen = contact is { IsSilent: true, IsDeclaredDead: false };
        var silence = new TextPiece(GameText.Silence(contact), contact.IsSilent ? null : "muted");
        var ask = Blocks.Button(GameTestIds.AskPrefix + member, GameText.Ask, SiteAction.AskFriend, member);
        var declare = Blocks.Button(GameTestIds.DeclarePrefix + member, GameText.Declare, SiteAction.Declare, member);
        return Blocks.Group(isOpen ? "contact outlined open" : "contact outlined",
            new TextBlock([new($"{member} ", "semibold"), silence]),
            new TextBlock(GameText.Note(contact))
            {
                Style = contact.IsDeclaredDead ? "remark word-dead" : "remark",
                IsStatus = true,
            },
            new MeterBlock(GamePlay.ShareOf(contact.Silence)),
            isOpen ? ask with { Description = GameText.AskAbout(member) } : null,
            isOpen ? declare with { Description = GameText.DeclareOf(member) } : null) with
        {
            Id = GameTestIds.MemberPrefix + member,
        };
    }

    private static TextBlock Rule(string name, string text) => new([new($"{name}. ", "semibold"), new(text)]);

    private SitePage DescribeRules() => new(PageLayout.Text, GameText.Name)
    {
        Phase = "rules",
        Side = Blocks.Of(
            Blocks.Heading(GameText.Name), Blocks.Text(_hasBadSeed ? GameText.BadSeed : null, "callout warning"),
            Blocks.Text(GameText.Intro), Rule(GameText.Wait, GameText.WaitText), Rule(GameText.Ask, GameText.AskText),
            Rule(GameText.Declare, GameText.DeclareText), Blocks.Text(GameText.Rivals),
            Blocks.Button(GameTestIds.Start, GameText.Start, SiteAction.Again) with { Style = "main" },
            Blocks.Text(_seed is { } seed ? GameText.Seed(seed) : null, "note")),
    };

    private SitePage DescribeResult(Lab lab)
    {
        var own = _scores[0];
        var address = PageRoutes.GameOf(lab.View.Scenario.Seed);
        var rows = DetectorGame.Rivals.Select(GameText.NameOf).Prepend(GameText.You).Zip(_scores,
            (name, score) => (IReadOnlyList<string>)[name, $"{score.FalseDeaths}", GameText.DelayOf(score)]);
        var faults = own.Faults.Select(fault =>
            new TextBlock([new($"{GameText.Fault(fault)} ", "semibold"), new(GameText.Judgment(own, fault))]));
        return new SitePage(PageLayout.Course, GameText.Name)
        {
            Address = address,
            Restore = GameMoves.Write(lab.View.Scenario, DetectorGame.End),
            Place = $"result {address}",
            Phase = "result",
            Run = [RunBlocks.Stage(lab), RunBlocks.Time(lab.View)],
            Side =
            [
                Blocks.Heading(GameText.Result),
                new TableBlock([[GameText.Detector, GameText.FalseDeaths, GameText.Delay], .. rows])
                {
                    Id = GameTestIds.Result,
                },
                Blocks.Group("stack", faults) with { Id = GameTestIds.Faults, Label = GameText.Truth },
                new TextBlock(GameText.Method) { Style = "note" },
                new CopyBlock($"{GameText.CopyLink}, with the same faults", address) { Id = GameTestIds.Link },
            ],
            Footer =
            [
                Blocks.Button("game-in-lab", GameText.InLab, SiteAction.OpenLab),
                Blocks.Button(GameTestIds.NewGame, GameText.NewGame, SiteAction.Again) with { Style = "main" },
            ],
        };
    }

    // The game waits, so that no time passes before the player is ready.
    private async Task RestoreAsync(ulong seed, SiteRequest request)
    {
        var scene = GamePlay.SceneOf(seed);
        var lab = Open(scene with { Scenario = GameMoves.AddTo(scene.Scenario, request) }, LabStart.Paused);
        await lab.SendAsync(new JumpTo(MomentOf(request)));
        _lab = lab;
    }

    private async Task StartAsync()
    {
        var previous = _lab;
        var seed = previous is null ? _seed : null;
        _scores = [];
        _lab = Open(GamePlay.SceneOf(seed ?? GamePlay.DrawSeed()), new LabStart());
        if (previous is not null)
        {
            await CloseAsync(previous);
        }
    }
}
