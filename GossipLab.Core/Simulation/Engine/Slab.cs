using System.Runtime.CompilerServices;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// A pool of values at fixed indexes. The index freed last is reused first, because it is still in the cache. A
/// reference stays readable until its index is returned, even if the slab grows in the meantime.
/// </summary>
internal sealed class Slab<T>
    where T : struct
{
    private T[] _values = new T[64];
    private int[] _free = new int[64];
    private int _freeCount;
    private int _used;

    public ref T this[int place] => ref _values[place];

    public int Rent()
    {
        if (_freeCount > 0)
        {
            return _free[--_freeCount];
        }

        if (_used == _values.Length)
        {
            Array.Resize(ref _values, _used + _used / 2);
        }

        return _used++;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Return(int place)
    {
        if (_freeCount == _free.Length)
        {
            Array.Resize(ref _free, _freeCount + _freeCount / 2);
        }

        _free[_freeCount++] = place;
    }
}
