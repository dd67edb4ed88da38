using System.Diagnostics;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Measures one surface: the honest task alone, beside the hostile visitor, and alone again.</summary>
/// <param name="surface">The surface.</param>
/// <param name="venue">The dashboard and the browser.</param>
internal sealed class SurfaceTrial(Surface surface, Venue venue)
{
    /// <summary>The time in which a server must come to rest.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    // The median of three rounds of a short task varies by a factor of 2.
    private const int Rounds = 7;

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    private int _round;
    private string? _refusal;

    public async Task<SurfaceResult> RunAsync()
    {
        var target = await surface.PrepareAsync(venue);
        var honest = venue.Invite(target);
        honest.PrefersStillPages = true;
        var before = await MeasureAsync(honest);

        var hostile = venue.InviteHostile(target);
        await surface.AttackAsync(hostile);
        var busy = await CountCoresAsync(target);
        var beside = await MeasureAsync(honest);
        await Task.WhenAll(hostile.DisposeAsync().AsTask(), Task.Delay(Grace));
        var result = new SurfaceResult(surface.Name) { BusyCores = busy, IdleCores = await CountCoresAsync(target) };

        // The first rounds also compile the code, which would make the ratio look better than it is.
        var after = result.IsIdle ? await MeasureAsync(honest) : null;
        return result with { Alone = after < before ? after : before, Beside = beside, Refusal = _refusal };
    }

    // A new server goes on optimizing its code for a while, which is no work of a visitor.
    private static async Task<double> CountCoresAsync(Target target)
    {
        var before = ProcessFamily.ProcessorTimeOf(target.ProcessId);
        var compiledBefore = ProcessFamily.CompilerTimeOf(target.ProcessId);
        var began = Stopwatch.GetTimestamp();
        await Task.Delay(Window);
        var used = ProcessFamily.ProcessorTimeOf(target.ProcessId) - before;
        var compiled = ProcessFamily.CompilerTimeOf(target.ProcessId) - compiledBefore;
        return Math.Max(0, used.Ticks - Math.Max(0, compiled.Ticks)) / (double)Stopwatch.GetElapsedTime(began).Ticks;
    }

    // Returns the median; null after a refusal.
    private async Task<TimeSpan?> MeasureAsync(Guest honest)
    {
        var times = new List<TimeSpan>();
        while (times.Count < Rounds && _refusal is null)
        {
            try
            {
                _round++;
                times.Add(await surface.VisitAsync(honest, _round));
            }
            catch (Exception error) when (Guest.IsRefusal(error))
            {
                _refusal = error.Message.Split('\n')[0].Trim();
            }
        }

        return _refusal is null ? times.Order().ElementAt(Rounds / 2) : null;
    }
}
