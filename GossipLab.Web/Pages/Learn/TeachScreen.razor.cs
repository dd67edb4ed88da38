using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Recordings;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Classes;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Features.Stage;
using GossipLab.Web.Parts;
using GossipLab.Web.Standalone;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Learn;

/// <summary>
/// The screen of a teacher, made for a projector. All state is in the class, so a reload loses nothing.
/// </summary>
public sealed partial class TeachScreen(
    Visitor visitor, LessonCatalog catalog, NavigationManager navigation, TimeProvider time, IJSRuntime js)
        : IDisposable
{
    // Hundreds of answers arrive within seconds, and each changes the view.
    private static readonly TimeSpan BetweenRenders = TimeSpan.FromMilliseconds(100);

    private static readonly RemoteAction[] RemoteActions = [RemoteAction.Next, RemoteAction.Back];

    private ClassView? _view;
    private IDisposable? _subscription;
    private IReadOnlyList<NodeId>? _marked;
    private IReadOnlyList<Uri> _networkAddresses = [];
    private long? _addressesAt;
    private Board _board;
    private string? _error;
    private bool _hearsKeys;

    private enum Board
    {
        Run,
        Join,
        Students,
        Figure,
    }

    [Parameter, EditorRequired]
    public LiveClass Live { get; set; } = null!;

    /// <summary>Raised when the class has ended, or the visitor may no longer teach.</summary>
    [Parameter]
    public EventCallback Closed { get; set; }

    [Inject]
    private ClassNetwork Network { get; set; } = null!;

    [Inject]
    private ClassLimits Limits { get; set; } = null!;

    private bool IsOnLaptop => new Uri(navigation.BaseUri).IsLoopback;

    // The students get the address of the dashboard itself, and no sign-in stands between them and a teacher's rights.
    private bool IsOpenToAll => !IsOnLaptop && !visitor.IsSignedIn;

    private string Deleted => TeacherText.Deleted(Live.EndsAt - time.GetUtcNow());

    private string? NetworkError =>
        Live.Settings.IsOnNetwork && Network.Error is { } error ? TeacherText.PortError(Limits.Port, error) : null;

    private EventCallback NetworkWanted =>
        IsOnLaptop && !Live.Settings.IsOnNetwork ? EventCallback.Factory.Create(this, OpenNetworkAsync) : default;

    // A laptop may change its network while the page is open.
    private IReadOnlyList<Uri> Addresses
    {
        get
        {
            if (!IsOnLaptop || !Live.Settings.IsOnNetwork || Network.Port is not { } port)
            {
                return IsOnLaptop ? [] : [navigation.ToAbsoluteUri(PageRoutes.Join)];
            }

            if (_addressesAt is not { } at || time.GetElapsedTime(at) > TimeSpan.FromSeconds(1))
            {
                _addressesAt = time.GetTimestamp();
                _networkAddresses = [.. ClassNetwork.FindAddresses().Select(own => new Uri($"http://{own}:{port}"))];
            }

            return _networkAddresses;
        }
    }

    public void Dispose() => _subscription?.Dispose();

    /// <summary>Returns whether the run on the projector has no steps, so that the teacher controls its time.</summary>
    internal static bool IsFree(ClassView view) =>
        view.Projected is not null || view.Content.Kind is ActivityKind.Lab or ActivityKind.Nodes;

    protected override async Task OnInitializedAsync()
    {
        if (RendererInfo.IsInteractive)
        {
            _subscription = Live.Subscribe(FollowAsync, visitor);
            await Live.RefreshAsync();
            TakeView();
        }
    }

    private static string KeyOf(ClassContent content) => $"{content.Kind} {content.Slug}".TrimEnd();

    private static bool IsChartLarge(ClassView view) =>
        view is { Projected: null, Page: { Phase: ClassPhase.Answers, Question.Kind: not AnswerKind.Node } };

    private static IEnumerable<SelectOption<int>> StepsOf(ClassView view) =>
        view.Steps.Select((title, index) => new SelectOption<int>(index, TeacherText.Numbered(index + 1, title)));

    private static List<StageTag> TagsOf(ClassView view) =>
        view is { Projected: null, Page.Phase: ClassPhase.Answers }
            ? [.. view.Votes.Select(vote => new StageTag(vote.Key, TeacherText.Votes(vote.Value)))] : [];

    // A run without steps stays the run of the class, so that the students follow what is done in the lab.
    private static string LabAddress(ClassView view, Lab lab) =>
        view.Slide?.Scene is { } scene
            ? LabLinkWriter.Share(scene.Scenario, scene.Start) ?? PageRoutes.Lab
            : $"{PageRoutes.Lab}?{LinkKeys.Lab}={lab.Id}";

    // A class without students opens with its code.
    private void TakeView()
    {
        var view = Live.View;
        if (_view is null && view is { Students.Count: 0 })
        {
            _board = Board.Join;
        }

        _view = view;
    }

    private async Task FollowAsync()
    {
        await InvokeAsync(async () =>
        {
            TakeView();
            StateHasChanged();
            if (Live.IsClosed || !visitor.IsTeacher)
            {
                await Closed.InvokeAsync();
            }
        });
        await Task.Delay(BetweenRenders, time);
    }

    private async Task LeadAsync(Task<Refusal?> command)
    {
        _board = Board.Run;
        _error = (await command)?.Text;
        _view = Live.View;
        StateHasChanged();
    }

    // An exercise has no steps, so no slip of the thumb ends it and tells everybody the answers.
    private async Task PressAsync(ClassView view, RemoteAction pressed)
    {
        var step = view.Content.Step;
        if (_board != Board.Run)
        {
            _board = Board.Run;
        }
        else if (pressed == RemoteAction.Back && view.Steps.Count > 0 && step > 0)
        {
            await LeadAsync(Live.GoToAsync(step - 1));
        }
        else if (pressed == RemoteAction.Next && view is { Steps.Count: > 0, Action: { } action })
        {
            await LeadAsync(Live.AdvanceAsync(action.Id));
        }
        else if (pressed == RemoteAction.Next && step + 1 < view.Steps.Count)
        {
            await LeadAsync(Live.GoToAsync(step + 1));
        }
    }

    private IEnumerable<(ClassContent Content, string Text, string? Group)> Contents(ClassView view)
    {
        var isImported = view.Content is { File: not null, Question: null };
        var own = isImported && LessonOf(view) is { } shown ? [shown] : Array.Empty<Lesson>();
        var lessons = catalog.All.Concat(own.Where(lesson => lesson.Story is null)).ToList();
        return
        [
            .. catalog.Stories.Concat(own.Where(lesson => lesson.Story is not null))
                .Select(story => (ClassContent.Of(story), story.Title, (string?)null)),
            (new(ActivityKind.Nodes), ClassText.Nodes, null),
            (new(ActivityKind.Lab), view.HasLabRun ? TeacherText.YourLab : ClassText.Lab, null),
            .. view.Questions.Select(asked => (asked, asked.Question ?? "", TeacherText.YourQuestions)),
            .. lessons.Select(lesson =>
                (ClassContent.Of(lesson), TeacherText.Numbered(lesson.Number, lesson.Title), TeacherText.Lessons)),
            .. lessons.Select(lesson => (ClassContent.Of(lesson) with { Kind = ActivityKind.Exercise },
                TeacherText.ExerciseOf(lesson.Number, lesson.Title), TeacherText.Exercises)),
        ];
    }

    private IEnumerable<SelectOption<string>> Activities(ClassView view) =>
        Contents(view).Select(one => new SelectOption<string>(KeyOf(one.Content), one.Text, one.Group));

    private Choice<Board>[] Boards(ClassView view) =>
    [
        new(Board.Run, TeacherText.Run, ClassTestIds.ShowRun),
        new(Board.Join, TeacherText.Join(Live.Code), ClassTestIds.ShowJoin),
        new(Board.Students, TeacherText.Students(view.Students.Count), ClassTestIds.ShowStudents),
    ];

    private async Task ShowAsync(string key)
    {
        if (_view is { } view && key != KeyOf(view.Content))
        {
            await LeadAsync(Live.ShowAsync(
                view.Earlier.Concat(Contents(view).Select(one => one.Content)).First(one => KeyOf(one) == key)));
        }
    }

    private Lesson? LessonOf(ClassView view) => catalog.Find(view.Content.Slug);

    private static RecordingPlan PlanOf(ClassView view, Lab lab) =>
        view.Slide is { } slide ? RecordingPlan.Of(slide.Lesson, view.Content.Choices) : RecordingPlan.Of(lab.View);

    // The stage marks a node again only if it gets another list.
    private IReadOnlyList<NodeId>? MarkOf(int? chosen)
    {
        if (chosen is not { } index)
        {
            _marked = null;
        }
        else if (_marked is not [var same] || same.Index != index)
        {
            _marked = [new NodeId(index)];
        }

        return _marked;
    }

    private Task ChooseAsync(ClassView view, Lab lab, NodeId node) =>
        view.Chosen is null ? lab.SelectAsync(node).AsTask() : LeadAsync(Live.ChooseAsync(node));

    private async Task OpenNetworkAsync()
    {
        _error = (await Live.ChangeAsync(settings => settings with { IsOnNetwork = true }))?.Text;
        await Network.UpdateAsync();
    }

    private async Task LetInAsync()
    {
        Live.Dismiss(NoticeKind.SharedAddress);
        _error = (await Live.ChangeAsync(settings => settings with { SharesAddress = true }))?.Text;
    }

    private Task SaveQuestionsAsync(ClassView view) => js.SaveAsync("my-questions.yaml",
        MomentQuestions.Join(view.Questions.Select(asked => asked.File).OfType<string>()), "application/yaml");

    private async Task SaveScenarioAsync(Lab lab)
    {
        var scenario = await lab.ToScenarioAsync();
        await js.SaveAsync($"{scenario.Name}.gossiplab.json", ScenarioJson.Write(scenario));
    }
}
