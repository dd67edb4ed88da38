using System.Text;
using GossipLab.Labs.Scheduling;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>
/// Lessons that the visitor has opened from files. The files stay in the browser. An invalid file is not opened; its
/// errors are listed by line.
/// </summary>
public sealed partial class OwnLessons(LessonCatalog catalog, VisitorRuns runs, LessonFiles files) : IDisposable
{
    private const int MaxFiles = 10;

    private readonly PageLifetime _lifetime = new();
    private readonly List<Lesson> _lessons = [];
    private IReadOnlyList<LessonError> _errors = [];
    private string _name = "";
    private bool _isBusy;
    private bool _isRefused; // Whether the list has a lesson that the browser has not stored.
    private bool _isReady; // A file selected before the component is ready would be lost.

    /// <summary>The steps that the visitor has answered.</summary>
    [Parameter]
    public LessonPath Path { get; set; } = LessonPath.New;

    public void Dispose() => _lifetime.Dispose();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            foreach (var text in await files.ReadAsync())
            {
                // A file that was valid may be rejected by a newer server. Such a lesson is not shown.
                if (await ImportAsync(text) is { Lesson: { } lesson })
                {
                    Put(lesson);
                }
            }

            _isReady = true;
            StateHasChanged();
        }
    }

    private async Task ReadAsync(InputFileChangeEventArgs chosen)
    {
        _isBusy = true;
        _name = chosen.File.Name;
        _errors = [];
        try
        {
            if (chosen.File.Size > ImportedLessons.MaxBytes)
            {
                _errors = [ImportedLessons.TooLarge(chosen.File.Size)];
                return;
            }

            await using var stream = chosen.File.OpenReadStream(ImportedLessons.MaxBytes);
            using var reader = new StreamReader(stream, Encoding.UTF8);
            var text = await reader.ReadToEndAsync();
            (_errors, var lesson) = await ImportAsync(text);
            if (lesson is not null)
            {
                // The file is stored before it is shown, because the visitor may close the page as soon as the lesson
                // is visible.
                _isRefused |= await files.SaveAsync(text, FormerOf(lesson)?.File);
                Put(lesson);
            }
        }
        catch (Exception gone) when (gone is IOException or JSException)
        {
            _errors = [new LessonError(1, LessonText.Own.Unreadable)];
        }
        finally
        {
            _isBusy = false;
        }
    }

    private async Task<(IReadOnlyList<LessonError> Errors, Lesson? Lesson)> ImportAsync(string text)
    {
        var (errors, lesson) = await runs.AnswerAsync(
            _ => (catalog.Imported.Import(text, out var read), read), _lifetime.Closed);
        return lesson is null || FormerOf(lesson) is not null || _lessons.Count < MaxFiles
            ? (errors, lesson) : ([new LessonError(1, LessonText.Own.TooMany(MaxFiles))], null);
    }

    // An author opens a lesson many times; each version replaces the previous one.
    private Lesson? FormerOf(Lesson lesson) => _lessons.Find(other => other.FileSlug == lesson.FileSlug);

    private void Put(Lesson lesson)
    {
        if (FormerOf(lesson) is { } former)
        {
            _lessons[_lessons.IndexOf(former)] = lesson;
        }
        else
        {
            _lessons.Add(lesson);
        }
    }

    private async Task ForgetAsync()
    {
        await files.DeleteAllAsync();
        _lessons.Clear();
        _isRefused = false;
    }
}
