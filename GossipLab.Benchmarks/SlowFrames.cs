using Microsoft.Playwright;

namespace GossipLab.Benchmarks;

/// <summary>
/// Gives pages few frames per second, like a slow device. Without a graphics card, a running lab takes 0.4 cores at 60.
/// </summary>
public static class SlowFrames
{
    private const string Script = """
        {
          const request = requestAnimationFrame, waiting = new Map();
          let last = 0, nextAt = 0, isPlanned = false;
          const draw = now => {
            [isPlanned, nextAt] = [false, now + intervalMs];
            for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(now);
          };
          window.cancelAnimationFrame = id => waiting.delete(id);
          window.requestAnimationFrame = callback => {
            if (!isPlanned) setTimeout(() => request(draw), nextAt - performance.now());
            isPlanned = true;
            waiting.set(++last, callback);
            return last;
          };
        }
        """;

    /// <summary>Slows down all later pages of a browser profile.</summary>
    /// <param name="context">The profile.</param>
    /// <param name="perSecond">Frames per second, 1 to 60. Default 8.</param>
    public static Task AddToAsync(IBrowserContext context, int perSecond = 8) =>
        context.AddInitScriptAsync($"{{ const intervalMs = {1_000 / perSecond}; {Script} }}");
}
