using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Simulation.Scenarios;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Features.Sweep;

/// <summary>
/// Reads the fields of a sweep from an address, such as /sweep?x=fanOut&amp;from=1&amp;to=6&amp;metric=messages.
/// Invalid fields keep their default, and the first one is reported.
/// </summary>
internal static class SweepLink
{
    private const int MaxNumber = 3_600_000;

    /// <summary>Reads the fields of an address.</summary>
    /// <param name="address">The address.</param>
    /// <param name="error">The first invalid field with its allowed values; null if all are valid.</param>
    public static SweepDraft Read(Uri address, out string? error)
    {
        ArgumentNullException.ThrowIfNull(address);
        var draft = new SweepDraft();
        error = null;
        foreach (var (key, values) in QueryHelpers.ParseQuery(address.Query))
        {
            error ??= Take(draft, key, values.ToString());
        }

        return draft;
    }

    private static string? Take(SweepDraft draft, string key, string text) => key switch
    {
        "s" when text == SweepDraft.Plain || ScenarioLibrary.Find(text) is not null => Set(() => draft.Scenario = text),
        "s" => SweepText.LinkError(key, [SweepDraft.Plain, .. ScenarioLibrary.All.Select(entry => entry.Name)]),
        "x" => Choose(key, text, SweepAxis.Parameters, chosen => draft.First = $"{chosen}"),
        "y" => Choose(key, text, SweepAxis.Parameters, chosen => draft.Second = $"{chosen}"),
        "metric" => Choose(key, text, Enum.GetValues<RunMetric>(), chosen => draft.Metric = chosen),
        "from" => Count(key, text, number => draft.FirstRange.From = number),
        "to" => Count(key, text, number => draft.FirstRange.To = number),
        "step" => Count(key, text, number => draft.FirstRange.Step = number),
        "yfrom" => Count(key, text, number => draft.SecondRange.From = number),
        "yto" => Count(key, text, number => draft.SecondRange.To = number),
        "ystep" => Count(key, text, number => draft.SecondRange.Step = number),
        "seeds" => Count(key, text, number => draft.Seeds = number),
        _ => null,
    };

    private static string? Set(Action set)
    {
        set();
        return null;
    }

    private static string? Choose<T>(string key, string text, IReadOnlyList<T> values, Action<T> set)
        where T : notnull
    {
        foreach (var value in values)
        {
            if (SweepJson.NameOf(value).Equals(text, StringComparison.OrdinalIgnoreCase))
            {
                set(value);
                return null;
            }
        }

        return SweepText.LinkError(key, values.Select(value => SweepJson.NameOf(value)));
    }

    private static string? Count(string key, string text, Action<int> set)
    {
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) || number > MaxNumber)
        {
            return SweepText.LinkNumber(key, MaxNumber);
        }

        set(number);
        return null;
    }
}
