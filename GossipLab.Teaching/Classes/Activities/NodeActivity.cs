using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>
/// Each student owns a node of the teacher's lab. Their actions are commands of its scenario. Nicknames are not: the
/// lab only shows them, so they can be hidden or removed at any time.
/// </summary>
internal sealed class NodeActivity(ActivityHost host) : ClassActivity(host)
{
    private const int MinNodes = 4;

    // The cluster of the first story, with the tie-break that lets it agree when two students set a value at once.
    private const string Cluster = """
        {
          "gossiplab": 1, "name": "be-a-node", "value": { "tieBreak": "highest-writer" },
          "dissemination": { "mode": "push", "fanOut": 2, "intervalMs": 2000 },
          "membership": { "kind": "swim", "preset": "lan", "rejoin": true }
        }
        """;

    private static readonly TimeSpan BetweenActions = TimeSpan.FromMilliseconds(500);

    private LabView? _read;
    private IReadOnlyList<NodePage> _nodes = [];
    private List<string> _names = [];
    private (Lab?, int Epoch) _named; // The run that shows the names.

    private bool IsAtPresent => Own.View is { Timeline.IsAtEdge: true, Status: not LabStatus.Moving };

    public override async Task OpenAsync()
    {
        if (Restore(Saved.NodeRun) is null)
        {
            await RepeatAsync();
        }
    }

    public override Task RepeatAsync()
    {
        _ = ScenarioJson.TryRead(Cluster, out var cluster, out _);
        var scenario = cluster! with { Nodes = Math.Max(MinNodes, Saved.Students.Count) }; // The text is valid.
        Begin(new Scene(scenario) { Pace = Pace.At(1) }, new LabStart());
        Saved.NodeOwners.Clear();
        return Task.CompletedTask;
    }

    public override async Task<ClassView> DescribeAsync()
    {
        await SeatStudentsAsync();
        if (Own.View is var view && !ReferenceEquals(view, _read))
        {
            _read = view;
            _nodes = await Own.ReadAsync(
                run => Enumerable.Range(0, run.Cluster.NodeCount).Select(index => Read(run, index)).ToList());
            foreach (var seat in Host.Roster.Seats)
            {
                seat.IsStale = true;
            }
        }

        var page = new ClassPage(ActivityKind.Nodes, ClassText.Nodes, ClassText.NodesTitle, ClassText.NodesText)
        {
            Names = _names,
        };
        return new ClassView(page) { Lab = Own };
    }

    public override StudentPage PageOf(Seat seat) => new()
    {
        Node = FindNode(seat) is not { } node ? null : node with
        {
            Actions = ActionsOf(node),
            Note = Own.View switch
            {
                _ when !IsAtPresent => ClassText.InThePast,
                { IsPlaying: false } => ClassText.TimeStands,
                _ => "",
            },
        },
    };

    public override async Task<Refusal?> ActAsync(Seat seat, StudentRequest request)
    {
        var node = new NodeId(Saved.NodeOwners.IndexOf(seat.Student.Number));
        if (node.Index < 0 || StudentRun.CommandOf(request, node) is not { } command)
        {
            return await base.ActAsync(seat, request);
        }

        var time = Host.Server.Time;
        var refusal = request.Action switch
        {
            var action when !IsAllowed(action) => ClassRefusals.NotAllowed,
            _ when !IsAtPresent => ClassRefusals.InThePast,
            _ when seat.ActedAt is { } last && time.GetElapsedTime(last) < BetweenActions => ClassRefusals.TooFast,
            _ => await Own.PostAsync(command),
        };
        if (refusal is null)
        {
            seat.ActedAt = time.GetTimestamp();
            await SaveAsync();
        }

        return refusal;
    }

    public override async Task<bool> SaveAsync()
    {
        var text = Held is null ? null : await Held.SaveChangesAsync();
        Saved.NodeRun = text ?? Saved.NodeRun;
        return text is not null;
    }

    private static NodePage Read(LabRun run, int index)
    {
        var id = new NodeId(index);
        var condition = run.Cluster.Condition(id);
        var value = run.Cluster.Node(id).Store.Current;
        if (!condition.IsUp)
        {
            return new NodePage(index, 'd');
        }

        return new NodePage(index, condition.IsPaused ? 'p' : 'r')
        {
            Value = FormattableString.Invariant($"{value.Value}"),
            Generation = value.Generation.Number,
            From = run.Narrator.Trees.OfValue(id).Sender is > 0 and var sender ? sender - 1 : null,
            Beliefs = string.Create(run.Cluster.NodeCount, (run, id), static (letters, own) =>
            {
                for (var other = 0; other < letters.Length; other++)
                {
                    letters[other] = LetterOf(NodeMark.Believed(own.run, own.id, new NodeId(other)));
                }
            }),
        };
    }

    private static char LetterOf(MemberState? state) => state switch
    {
        null => '-',
        MemberState.Alive => 'a',
        MemberState.Suspect => 's',
        MemberState.Dead => 'd',
        _ => 'l',
    };

    // A student who comes later gets a node without an owner, or a new one, which joins like any other.
    private async Task SeatStudentsAsync()
    {
        var owners = Saved.NodeOwners;
        var students = Saved.Students.ToDictionary(student => student.Number);
        foreach (var number in students.Keys.Except(owners).ToList())
        {
            if (owners.FindIndex(owner => !students.ContainsKey(owner)) is >= 0 and var free)
            {
                owners[free] = number;
            }
            else
            {
                owners.Add(number);
            }
        }

        while (Own.View.Nodes < owners.Count && IsAtPresent && Own.View.FirstAwake is { } contact
            && await Own.PostAsync(new AddNode(contact)) is null)
        {
            // Each command adds one node at once.
        }

        List<string> names = [.. owners.Select(
            owner => students.TryGetValue(owner, out var student) ? Host.Roster.NameOf(student) : "")];
        if (!names.SequenceEqual(_names) || _named != (Own, Own.View.Epoch))
        {
            _names = names;
            _named = (Own, Own.View.Epoch);
            await Own.SendAsync(new ShowNames(names));
        }
    }

    private NodePage? FindNode(Seat seat) => _nodes.ElementAtOrDefault(Saved.NodeOwners.IndexOf(seat.Student.Number));

    private List<StudentAction> ActionsOf(NodePage node)
    {
        StudentAction[] possible = node.State switch
        {
            'r' => [StudentAction.Set, StudentAction.Pause, StudentAction.Crash],
            'p' => [StudentAction.Resume, StudentAction.Crash],
            _ => [StudentAction.Restart],
        };
        return [.. possible.Where(action => IsAtPresent && IsAllowed(action))];
    }

    private bool IsAllowed(StudentAction action) => Saved.Settings.Allowed.HasFlag(action switch
    {
        StudentAction.Set => NodePermissions.Set,
        StudentAction.Crash => NodePermissions.Crash,
        StudentAction.Pause => NodePermissions.Pause,
        StudentAction.Restart => NodePermissions.Restart,
        _ => NodePermissions.None,
    });
}
