using GossipLab.Analysis.Sweeps;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The input for a range of values.</summary>
public sealed class RangeDraft
{
    private IReadOnlyList<int> _taken = [];
    private (int From, int To, int Step) _takenAs;

    /// <summary>The first value.</summary>
    public int From { get; set; } = 1;

    /// <summary>The upper bound; it is included if a step reaches it.</summary>
    public int To { get; set; } = 6;

    /// <summary>The distance between two values.</summary>
    public int Step { get; set; } = 1;

    /// <summary>The indexes of the choices to leave out, of a parameter with words.</summary>
    public HashSet<int> Omitted { get; } = [];

    /// <summary>Copies the values of a plan; in a sweep file they can have any spacing.</summary>
    /// <param name="values">At least one value, in ascending order.</param>
    public void CopyFrom(IReadOnlyList<int> values)
    {
        ArgumentNullException.ThrowIfNull(values);
        _taken = values;
        From = values[0];
        To = values[^1];
        Step = values.Count > 1 ? values[1] - values[0] : 1;
        _takenAs = (From, To, Step);
    }

    /// <summary>Returns the values; null if the range is invalid.</summary>
    public IReadOnlyList<int>? Values()
    {
        if (_taken.Count > 0 && _takenAs == (From, To, Step))
        {
            return _taken;
        }

        if (Step < 1 || From > To)
        {
            return null;
        }

        // At most one value more than allowed: enough for the axis to report the error, without a huge list.
        var count = (int)Math.Min(((long)To - From) / Step + 1, SweepAxis.MaxValues + 1);
        return [.. Enumerable.Range(0, count).Select(index => From + index * Step)];
    }
}
