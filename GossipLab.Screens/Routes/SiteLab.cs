using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Faults;
using GossipLab.Views.Home;
using GossipLab.Views.Links;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;
using GossipLab.Views.Why;

namespace GossipLab.Screens.Routes;

/// <summary>The small lab: a built-in scenario or a link, with faults, steps, rewinding and "Why?".</summary>
internal sealed class SiteLab : SiteScreen
{
    private static readonly double[] Speeds = [0.25, 1, 4, 16];

    private static readonly (StepKind Kind, string Label)[] Steps =
    [
        (StepKind.Event, UiText.Playback.Event), (StepKind.Round, UiText.Playback.Round),
        (StepKind.Belief, UiText.Playback.Belief),
    ];

    private static readonly Lazy<ChoiceOption[]> Scenarios = new(() =>
        [.. ScenarioMenu.Entries.Select(one => new ChoiceOption(one.Entry.Title, Request: null, AddressOf(one)))]);

    private readonly LabLink _link;
    private readonly WhyAnswer _why;
    private readonly int _scenario;
    private Lab _lab;
    private NodeId _target;
    private StepKind _lastStep = StepKind.Belief;
    private LaterActions? _later;
    private bool _hasActed;
    private (object Key, string? Address)? _shared;
    private (object Key, SiteRequest? Request)? _saved;

    public SiteLab(ScreenHost host, LabLink link)
        : base(host)
    {
        _link = link;
        _lab = Open(link.Scene, link.Start);
        _why = new WhyAnswer(host);
        _target = new NodeId(Math.Min(HomeSession.Suggested, link.Scenario.Nodes - 1));
        _scenario = ScenarioMenu.Entries.ToList().FindIndex(one => one.Entry.Scenario.Name == link.Scenario.Name
            && one.Entry.Scenario.Node.MembershipKind == link.Scenario.Node.MembershipKind
            && one.Entry.Scenario.Nodes == link.Scenario.Nodes);
    }

    protected override Lab Main => _lab;

    public override ValueTask DisposeAsync()
    {
        _why.Dispose();
        return base.DisposeAsync();
    }

    protected override async Task<SitePage> BuildAsync()
    {
        var restore = await SaveAsync();
        var view = _lab.View;
        var address = Share(view);
        return new SitePage(PageLayout.Lab, LibraryText.TitleOf(view.Scenario))
        {
            Address = _hasActed ? address : null,
            Restore = restore,
            Place = _why.Place,
            Run = Blocks.Of(
                RunBlocks.Stage(_lab) with { IsStill = _link.IsStill, ChoosesKeys = true },
                _why.IsOpen ? null : RunBlocks.Time(view)),
            Side = _why.IsOpen ? _why.Describe() : Blocks.Of(
            [
                .. Notices(view), Actions(view), KeyBlocks.Controls(view), .. Inspector(view), .. About(view),
                Links(view, address),
            ]),
            Footer = _why.IsOpen ? [WhyAnswer.CloseButton] : StepButtons(view),
        };
    }

    protected override async Task HandleAsync(SiteRequest request)
    {
        _hasActed |= request.Action is not (SiteAction.Begin or SiteAction.Hold or SiteAction.Play);
        if (CommandOf(request) is { } command)
        {
            await PostAsync(command);
        }
        else if (request.Action == SiteAction.Why)
        {
            await ToggleWhyAsync();
        }
        else if (request.Action == SiteAction.Restore && SavedLab.Read(request.Text ?? "") is { } saved)
        {
            await RestoreAsync(saved);
        }
        else if (PlaybackOf(request) is { } playback)
        {
            Warn((await _lab.SendAsync(playback)).Refusal);
        }
        else
        {
            await _why.HandleAsync(request);
            await base.HandleAsync(request);
        }
    }

    private static string AddressOf((string Key, LibraryScenario Entry) menu) => menu.Key == menu.Entry.Name
        ? PageRoutes.Scenario(menu.Key) : LabLinkWriter.Share(menu.Entry.Scenario, standAt: null) ?? PageRoutes.Lab;

    private static List<PageBlock> StepButtons(LabView view) =>
    [
        Blocks.Button(SiteTestIds.StepBack, SiteText.StepBack, SiteAction.StepBack) with
        {
            Description = SiteText.StepBackName,
            IsDisabled = view.Event == 0 && view.Now.Microseconds == 0,
            Repeats = true,
        },
        .. Steps.Select(step => new ButtonBlock(step.Label, new(SiteAction.Step) { Number = (int)step.Kind })
        {
            Id = SiteTestIds.StepPrefix + step.Kind.ToString().ToLowerInvariant(),
            Repeats = true,
        }),
    ];

    private static List<PageBlock> Inspector(LabView view)
    {
        List<ChoiceOption> nodes =
        [
            new(SiteText.NoNode, new SiteRequest(SiteAction.Select)),
            .. view.NodeRows.Select(row =>
                new ChoiceOption(view.Names.Of(row.Id), new SiteRequest(SiteAction.Select) { Node = row.Id.Index })),
        ];
        var list = new ChoiceBlock(SiteText.Node, nodes, (view.Selected?.Id.Index ?? -1) + 1) { Id = SiteTestIds.Node };
        var state = view.Selected is { } node ? $"{NodeText.Of(node)}." : SiteText.ChooseNode;
        return Blocks.Of(
            new TextBlock(state) { Id = SiteTestIds.NodeState, Style = "muted" },
            Blocks.Group("row", NodeButtons(view)) with { Id = "node-buttons" },
            view.NodeRows.Count > 0 ? list : null);
    }

    private static IEnumerable<PageBlock> NodeButtons(LabView view)
    {
        if (view.Selected is { IsUp: true } node)
        {
            yield return node.Process == ProcessState.Paused
                ? Blocks.Button(SiteTestIds.Pause, $"{FaultText.Resume} {node.Id}", SiteAction.Resume, node.Id)
                : Blocks.Button(SiteTestIds.Pause, $"{FaultText.Pause} {node.Id}", SiteAction.Pause, node.Id);
            yield return Blocks.Button(SiteTestIds.CutOff, SiteText.CutOff(node.Id), SiteAction.Partition, node.Id) with
            {
                IsDisabled = view.Nodes < 2 || view.Partitions.Any(one => one.Side is [var only] && only == node.Id),
            };
        }

        if (view.Membership.DetectsFailures && (view.Lens ?? view.Selected?.Id) is { } observer)
        {
            var label = StageText.AsSeenByNode(view.Names.Of(observer));
            NodeId? next = view.Lens is null ? observer : null;
            yield return Blocks.Button(SiteTestIds.Lens, label, SiteAction.Lens, next) with
            {
                IsPressed = view.Lens is not null,
            };
        }
    }

    private static ChoiceBlock SpeedOf(LabView view)
    {
        List<Pace> paces = [Pace.Watchable, .. Speeds.Select(Pace.At).Append(view.Pace).Except([Pace.Watchable])];
        var options = paces.Select(pace => new ChoiceOption(PlaybackText.NameOf(pace),
            new SiteRequest(SiteAction.Speed) { Number = pace == Pace.Watchable ? 0 : pace.Speed }));
        return new(UiText.Playback.Speed, [.. options], paces.IndexOf(view.Pace)) { Id = SiteTestIds.Speed };
    }

    private static ChoiceBlock? BranchesOf(LabView view)
    {
        var branches = view.Timeline.Branches.ToList();
        var options = branches.Select(one => new ChoiceOption(one.Name, new(SiteAction.Branch) { Number = one.Id }));
        var chosen = branches.FindIndex(one => one.Id == view.Timeline.Branch.Id);
        return branches.Count < 2 ? null : new(SiteText.Branch, [.. options], chosen) { Id = SiteTestIds.Branch };
    }

    private static GroupBlock Links(LabView view, string? address)
    {
        List<PageBlock> links = (address, view.IsPlaying) switch
        {
            (null, _) => [new TextBlock(SiteText.TooLong)],
            (_, true) => [new TextBlock(SiteText.PauseForLink)],
            _ =>
            [
                new CopyBlock(SiteText.LinkHere, address) { Id = ScenarioTestIds.ShareLink },
                new CopyBlock(SiteText.EmbedRun, PageRoutes.Embed + address[PageRoutes.Lab.Length..])
                {
                    FrameTitle = LibraryText.TitleOf(view.Scenario),
                },
                Blocks.ToDashboard(address), new TextBlock(SiteText.DashboardHas) { Style = "note" },
                new LinkBlock(SiteText.GetDashboard, Blocks.GetDashboard),
            ],
        };
        var paste = new PasteBlock(SiteText.Paste, PageRoutes.Lab) { Id = SiteTestIds.Paste };
        return Blocks.Fold(SiteTestIds.Links, SiteText.Share, [.. links, paste]);
    }

    // While time runs, the address stays at the moment at which it began to run, or of the last command.
    private static object KeyOf(LabView view) => (view.Timeline.Branch.Id, view.Scenario.Commands.Count,
        view.IsPlaying ? null : (object)view.Now, view.IsPlaying ? 0 : view.Event, view.Lens, view.Selected?.Id);

    // The stage is about the value, so the question is about a node that lacks it, or else about one that has it.
    private static CauseQuestion? QuestionOfValue(LabView view)
    {
        var running = view.NodeRows.Where(row => row.IsUp).ToList();
        var node = running.Find(row => row.StaleKeys is { } stale ? stale > 0 : !row.IsInformed)
            ?? running.LastOrDefault();
        return node is null ? null : WhyQuestion.Of(view, node.Id);
    }

    // The most useful question about a node is why another one does not believe it alive.
    private static CauseQuestion? FindDoubt(LabRun run, NodeId member) =>
        (from index in Enumerable.Range(0, run.Cluster.NodeCount)
         let observer = new NodeId(index)
         where observer != member && run.Cluster.Condition(observer).IsUp
         let belief = MemberBeliefs.StateOf(run.Cluster.Node(observer), member)
         where belief is MemberState.Suspect or MemberState.Dead
         orderby belief descending
         select CauseQuestion.OfBelief(observer, member)).FirstOrDefault();

    private List<PageBlock> Notices(LabView view)
    {
        var version = ScenarioJson.FindVersionWarning(view.InitialScenario);
        var speed = view is { IsCpuLimited: true, IsPlaying: true } ? PlaybackText.Times(view.CurrentSpeed) : null;
        var errors = $"{ScenarioText.LinkTitle}: {string.Join(' ', _link.Errors)}";
        var later = _later?.IsAheadIn(view) is true ? _later : null;
        return Blocks.Of(
            _link.Errors.Count == 0 ? null : new TextBlock(errors)
            {
                Id = ScenarioTestIds.LinkErrors,
                Style = "callout warning",
            },
            Blocks.Text(version is null ? null : UiSentence.Of($"this scenario was {version}"), "callout warning"),
            view.Status != LabStatus.Moving ? null : Blocks.Group("row callout last",
                new TextBlock(SiteText.Moving(view.Timeline.Progress)),
                Blocks.Button(PlaybackTestIds.CancelRun, PlaybackText.Cancel, SiteAction.Cancel)) with
            {
                Id = "moving",
            },
            later is null ? null : Blocks.Group("row callout", new TextBlock(later.Text) { IsStatus = true },
                Blocks.Button("remove-later", FaultText.RemoveLater, SiteAction.RemoveLater)),
            Blocks.Text(speed is null ? null : SiteText.Slower(speed), "note last"));
    }

    private GroupBlock Actions(LabView view)
    {
        var target = view.Selected?.Id ?? _target;
        var setter = view.Selected is { Process: ProcessState.Running } selected ? selected.Id : view.FirstAwake;
        var set = CaptionText.SetValue(view, view.ProposedValue, $"{setter ?? target}");
        var isSplit = view.Partitions.Count > 0 || view.LinksChanged > 0;
        var button = Blocks.Button(SiteTestIds.Set, set, SiteAction.Set, setter) with { IsDisabled = setter is null };
        return Blocks.Group("actions",
            view is { Estimates: not null, Capabilities.HasInputs: false } ? null : button,
            Blocks.Button(SiteTestIds.Kill, HomeText.KillOrRestart(view, target),
                view.IsUp(target) ? SiteAction.Kill : SiteAction.Restart, target),
            isSplit
                ? Blocks.Button(SiteTestIds.Split, FaultText.Heal, SiteAction.Heal)
                : Blocks.Button(SiteTestIds.Split, FaultText.PartitionHalf, SiteAction.Partition),
            Blocks.Button(SiteTestIds.Why, UiText.Why.Ask, SiteAction.Why)) with
        {
            Id = "actions",
            Label = FaultText.QuickActions,
        };
    }

    private List<PageBlock> About(LabView view)
    {
        var title = _scenario < 0 ? LibraryText.TitleOf(view.Scenario) : ScenarioMenu.Entries[_scenario].Entry.Title;
        var text = _scenario < 0 || _hasActed ? null : LibraryText.FindDescription(view.InitialScenario);
        ChoiceOption[] options = _scenario < 0 ? [new(title, Request: null), .. Scenarios.Value] : Scenarios.Value;
        return Blocks.Of(
            new TextBlock(title) { Level = 1, Style = "spoken" }, BranchesOf(view), SpeedOf(view),
            new ChoiceBlock(SiteText.Scenario, options, Math.Max(0, _scenario)) { Id = ScenarioTestIds.Menu },
            Blocks.Text(text, "note"), RunBlocks.Rule(view));
    }

    // An address has one branch up to one moment. Other branches, and what was played beyond that moment, are saved.
    private async Task<SiteRequest?> SaveAsync()
    {
        var view = _lab.View;
        if (view.Timeline is { Branches.Count: < 2, IsAtEdge: true })
        {
            return null;
        }

        var key = KeyOf(view);
        if (!key.Equals(_saved?.Key) && await _lab.SaveAsync() is { } saved)
        {
            var text = saved.Write();
            _saved = (key, text is null ? null : new SiteRequest(SiteAction.Restore) { Text = text });
        }

        return _saved?.Request;
    }

    private string? Share(LabView view)
    {
        var scenario = view.Scenario;
        var key = KeyOf(view);
        if (_shared is not { } known || !known.Key.Equals(key))
        {
            var link = new LabLink
            {
                Scenario = scenario with { Branches = [] },
                StandAt = view.Now,
                StandAtEvent = view.Event,
                PlaysOn = view.IsPlaying,
                Lens = view.Lens,
                Selected = view.Selected?.Id,
            };
            known = (key, LabLinkWriter.Share(link));
            _shared = known;
        }

        return known.Address;
    }

    private ClusterCommand? CommandOf(SiteRequest request)
    {
        var view = _lab.View;
        return (request.Action, NodeOf(request)) switch
        {
            (SiteAction.Set, { } node) => new SetValue(node, view.ProposedValue),
            (SiteAction.Kill, { } node) => new KillNode(node),
            (SiteAction.Restart, { } node) => new RestartNode(node, KeepDisk: true),
            (SiteAction.Pause, { } node) => new PauseNode(node, null),
            (SiteAction.Resume, { } node) => new ResumeNode(node),
            (SiteAction.Partition, { } node) => new PartitionDraft().Toggle(node).ToCommand(view.Partitions),
            (SiteAction.Partition, null) => PartitionDraft.Half(view.Nodes).ToCommand(view.Partitions),
            (SiteAction.Heal, _) => new HealNetwork(),
            _ => null,
        };
    }

    private PlaybackRequest[]? PlaybackOf(SiteRequest request)
    {
        switch (request.Action)
        {
            case SiteAction.Step:
                _lastStep = (StepKind)request.Number;
                return [new StepForward(_lastStep)];
            case SiteAction.StepBack:
                return [new StepBack(_lastStep)];
            case SiteAction.Speed:
                return [new SetPace(request.Number > 0 ? Pace.At(request.Number) : Pace.Watchable)];
            case SiteAction.Branch:
                return [new JumpToBranch((int)request.Number)];
            case SiteAction.Lens:
                return [new SetLens(NodeOf(request))];
            case SiteAction.Key:
                return [new SetSubject(request.Number < 0 ? null : StageSubject.OfKey((int)request.Number))];
            case SiteAction.Exchange:
                return [new ShowExchange(request.Number > 0)];
            case SiteAction.RemoveLater when _later is { } later:
                _later = null;
                return later.Removal;
            default:
                return null;
        }
    }

    private async Task PostAsync(ClusterCommand command)
    {
        var branch = _lab.View.Timeline.Branch.Id;
        Warn(await _lab.PostAsync(command));
        if (command is KillNode kill)
        {
            _target = kill.Node;
        }

        _later = LaterActions.Find(_lab.View, branch);
    }

    private async Task RestoreAsync(SavedLab saved)
    {
        var opened = _lab;
        _lab = Open(new Scene(saved.Initial), _link.Start with { Saved = saved });
        await CloseAsync(opened);
        await _lab.SendAsync();
        _later = LaterActions.Find(_lab.View, _lab.View.Timeline.Branch.Id);
    }

    private async Task ToggleWhyAsync()
    {
        if (_why.IsOpen)
        {
            _why.Dispose();
            return;
        }

        await _lab.SendAsync(new Pause());
        var view = _lab.View;
        if (view is { Selected: null, Subject.Member: null, Lens: null } && (view.IsWritten || view.Items is not null)
            && QuestionOfValue(view) is { } ofValue)
        {
            await _why.AskAsync(view, ofValue);
            return;
        }

        var node = view.Selected?.Id ?? view.Subject.Member ?? _target;
        var observer = view.NodeRows.FirstOrDefault(row => row.IsUp && row.Id != node)?.Id ?? view.FirstAwake;
        var doubt = await _lab.ReadAsync(run => FindDoubt(run, node));
        if (doubt is null && !view.IsUp(node) && view.Membership.DetectsFailures && observer is { } other)
        {
            doubt = CauseQuestion.OfNotDead(other, node);
        }

        // The stage is about a member that is cleared.
        if (doubt is null && view is { Selected: null, Subject.Member: not null } && observer is { } believer)
        {
            doubt = CauseQuestion.OfBelief(believer, node);
        }

        CauseQuestion?[] questions = view.Lens is null
            ? [doubt, WhyQuestion.Of(view, node)] : [WhyQuestion.Of(view, node), doubt];
        await _why.AskAsync(view, [.. questions.OfType<CauseQuestion>()]);
    }
}
