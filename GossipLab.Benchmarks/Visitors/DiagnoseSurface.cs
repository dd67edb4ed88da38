using System.Text;
using GossipLab.Views.Links;
using static System.FormattableString;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six tabs open a log of thousands of failing members again and again, and a visitor a real one.</summary>
internal sealed class DiagnoseSurface() : Surface("/diagnose", PageRoutes.Diagnose)
{
    private const int Members = 5_000, Lines = 200_000, Diagnoses = 3;

    private readonly string _real = Path.GetFullPath(Path.Combine(RecordedLog.Folder, "starved-member.log"));
    private string _large = "";
    private Tab? _tab;

    internal override async Task<Target> PrepareAsync(Venue venue)
    {
        var log = new StringBuilder();
        for (var line = 0; line < Lines; line++)
        {
            var time = new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddSeconds(line / 100);
            var member = Random.Shared.Next(Members);
            var text = line % 2 == 0
                ? $"memberlist: Suspect n{member} has failed, no acks received"
                : $"serf: EventMemberFailed: n{member} 10.0.{member / 250}.{member % 250}";
            log.AppendLine(Invariant($"n{line % Members} | {time:yyyy/MM/dd HH:mm:ss} [INFO] {text}"));
        }

        _large = Path.GetTempFileName();
        venue.AtEnd(() => File.Delete(_large));
        await File.WriteAllTextAsync(_large, log.ToString());
        return venue.Dashboard;
    }

    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        while (tabs.Count < Tabs)
        {
            tabs.Add(await hostile.OpenAsync(PageRoutes.Diagnose));
        }

        tabs.ForEach(tab => hostile.Repeat(() => DiagnoseAsync(tab, _large, "")));
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        _tab ??= await honest.OpenAsync(PageRoutes.Diagnose);
        return await Tab.TimeAsync(async () =>
        {
            for (var count = 0; count < Diagnoses; count++)
            {
                await DiagnoseAsync(_tab, _real, "n4 is overloaded");
            }
        });
    }

    private static async Task DiagnoseAsync(Tab tab, string path, string answer)
    {
        var field = tab.Page.GetByTestId("diagnose-files");
        await tab.SeeAsync($"{Tab.Id("diagnose-files")}:enabled");
        await tab.RenewAsync(() => field.SetInputFilesAsync(path), Tab.Id("diagnose-answer"), answer);
    }
}
