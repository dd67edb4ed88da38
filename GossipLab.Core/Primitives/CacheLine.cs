using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace GossipLab.Core.Primitives;

/// <summary>
/// Prefetches memory into the processor's cache. The simulator knows the next events, so a large cluster need not wait
/// for its memory at every event. These are hints only: a wrong or unsupported hint costs time but changes no result.
/// </summary>
internal static unsafe class CacheLine
{
    /// <summary>Size of a cache line in bytes on the supported processors.</summary>
    public const int Bytes = 64;

    /// <summary>
    /// Prefetches the cache line of a value. For a reference, this is the reference itself and not the object.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Fetch<T>(ref readonly T value)
    {
        if (Sse.IsSupported)
        {
            Sse.Prefetch0(Unsafe.AsPointer(ref Unsafe.AsRef(in value)));
        }
    }

    /// <summary>Prefetches an element of an array without reading the array's length.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void FetchElement<T>(T[] array, int index)
    {
        if (Sse.IsSupported)
        {
            // The elements follow the pointer to the type and the length.
            Sse.Prefetch0((byte*)Unsafe.As<T[], nint>(ref array) + 2 * sizeof(nint) + (nint)index * Unsafe.SizeOf<T>());
        }
    }

    /// <summary>
    /// Prefetches the start of an object and the memory behind it, which holds the objects that were allocated next.
    /// The garbage collector may move the object in the meantime; then the hint is wasted.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void FetchObject<T>(T value, int lines, int linesBefore = 0)
        where T : class
    {
        if (Sse.IsSupported)
        {
            var address = (byte*)Unsafe.As<T, nint>(ref value);
            for (var line = -linesBefore; line < lines; line++)
            {
                Sse.Prefetch0(address + line * Bytes);
            }
        }
    }
}
