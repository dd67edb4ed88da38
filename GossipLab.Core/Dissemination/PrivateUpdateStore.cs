using GossipLab.Core.Protocol;

namespace GossipLab.Core.Dissemination;

/// <summary>Update store that a single queue uses. Free places are reused.</summary>
internal sealed class PrivateUpdateStore : UpdateStore
{
    private const int KeptWhenEmpty = 64;

    private Place[] _places = [];
    private int _firstFree = -1;
    private int _used;
    private int _count;

    public override ref readonly MemberUpdate this[int number] => ref _places[number].Update;

    public override int Add(in MemberUpdate update)
    {
        _count++;
        var number = _firstFree;
        if (number >= 0)
        {
            _firstFree = _places[number].NextFree;
        }
        else
        {
            number = _used++;
            if (number == _places.Length)
            {
                Array.Resize(ref _places, Math.Max(4, 2 * number));
            }
        }

        _places[number].Update = update;
        return number;
    }

    public override void Release(int number)
    {
        _places[number].NextFree = _firstFree;
        _firstFree = number;
        if (--_count == 0 && _places.Length > KeptWhenEmpty)
        {
            _places = [];
            _firstFree = -1;
            _used = 0;
        }
    }

    public override PrivateUpdateStore ForCopy()
    {
        var copy = (PrivateUpdateStore)MemberwiseClone();
        copy._places = _places.AsSpan(0, _used).ToArray();
        return copy;
    }

    private struct Place
    {
        public MemberUpdate Update;
        public int NextFree;
    }
}
