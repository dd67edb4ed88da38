using System.Globalization;

namespace GossipLab.Benchmarks.Trust;

/// <summary>
/// Opens many browsers, each with its own lab, and counts the frames per browser. All runs are playing, which is more
/// load than learners cause who also read. The dashboard is a separate process on the same machine.
/// </summary>
internal sealed class ManyLabsCheck : ITrustCheck
{
    private const double MinFrames = 15;

    private static readonly string[] Pages = ["/lab?s=hello", "/lab?s=crash-detection", "/lab?s=push-pull-64"];

    public string Name => "200 simultaneous small labs get 15 frames a second each";

    public async Task<TrustResult> RunAsync(TrustScale scale)
    {
        var labs = scale.Of(full: 200, quick: 3);
        using var dashboard = await DashboardProcess.StartAsync();
        await using var crowd = await LabCrowd.OpenAsync(dashboard.Address, labs, index => Pages[index % Pages.Length]);
        await Task.Delay(TimeSpan.FromSeconds(scale.Of(full: 20, quick: 1)));
        var time = TimeSpan.FromSeconds(scale.Of(full: 30, quick: 2));
        var figures = await LabFigures.MeasureAsync(dashboard, crowd.Frames, time);
        var isFast = scale.IsQuick || figures.Slowest >= MinFrames;
        return new TrustResult(
            isFast && crowd.Labs == labs && figures.Errors.Count + crowd.Errors.Count == 0,
            string.Create(
                CultureInfo.InvariantCulture, $"{crowd.Labs} labs, {figures} {string.Join("; ", crowd.Errors)}"));
    }
}
