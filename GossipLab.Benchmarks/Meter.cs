namespace GossipLab.Benchmarks;

/// <summary>Measures the processor time and the allocations of the current thread.</summary>
internal readonly record struct Meter(long StartBytes, TimeSpan StartCpu)
{
    /// <summary>The processor time since the start.</summary>
    public TimeSpan Cpu => ThreadClock.Now - StartCpu;

    /// <summary>The number of bytes allocated since the start.</summary>
    public long Bytes => GC.GetAllocatedBytesForCurrentThread() - StartBytes;

    public static Meter Start() => new(GC.GetAllocatedBytesForCurrentThread(), ThreadClock.Now);
}
