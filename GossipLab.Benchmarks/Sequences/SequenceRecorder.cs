using System.Collections.Concurrent;
using GossipLab.Benchmarks.LiveClusters;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>Plays random faults on a real cluster, and records its logs. Needs a network of its own.</summary>
internal sealed class SequenceRecorder : IDisposable
{
    private static readonly int[] Everybody = [.. Enumerable.Range(0, SequencePlan.Members)];

    private readonly RecordedProgram _program;
    private readonly ProgramNetwork _network;
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("gossiplab-sequence-");
    private readonly ChildProgram?[] _processes = new ChildProgram?[SequencePlan.Members];
    private readonly ConcurrentQueue<string>[] _logs = [.. Everybody.Select(_ => new ConcurrentQueue<string>())];
    private readonly List<SequenceStep> _steps = [];

    private SequenceRecorder(RecordedProgram program, ProgramNetwork network)
    {
        _program = program;
        _network = network;
    }

    /// <summary>Records the sequence of a plan.</summary>
    public static async Task<RecordedSequence> RecordAsync(RecordedProgram program, SequencePlan plan)
    {
        using var recorder = new SequenceRecorder(program, await ProgramNetwork.CreateAsync(SequencePlan.Members));
        await recorder.RunAsync(plan);
        string[][] logs = [.. recorder._logs.Select(log => log.ToArray())];
        return new RecordedSequence(program, plan.Seed, recorder._steps, logs);
    }

    public void Dispose()
    {
        foreach (var process in _processes)
        {
            process?.Dispose();
        }

        _data.Delete(recursive: true);
    }

    private async Task RunAsync(SequencePlan plan)
    {
        Array.ForEach(Everybody, Start);
        await Task.Delay(_program.Detection);
        if (_program.Create is { } create)
        {
            await ChildProgram.RunAsync(create(_network));
        }

        await Task.Delay(2 * _program.Detection);
        foreach (var (step, pause) in plan.Draw(_program.Detection))
        {
            var isShutdown = step.Kind == FaultAction.Remove && _program.Leave is null;
            await PlayAsync(isShutdown ? step with { Kind = FaultAction.ShutDown } : step);
            await Task.Delay(pause * _program.Detection);
        }

        await PlayAsync(new SequenceStep(FaultAction.End, []));
    }

    private async Task PlayAsync(SequenceStep step)
    {
        _steps.Add(step with { At = new TimeSpan(DateTime.UtcNow.Ticks), Lines = [.. _logs.Select(log => log.Count)] });
        int[] others = [.. Everybody.Except(step.Members)];
        switch (step.Kind)
        {
            case FaultAction.Divide:
                await _network.CutAsync(step.Members, others);
                break;
            case FaultAction.CutLink:
                await _network.CutAsync([step.Members[0]], [step.Members[1]]);
                break;
            case FaultAction.DropOutgoing:
                await _network.DropAsync(step.Members, others);
                break;
            case FaultAction.DropIncoming:
                await _network.DropAsync(others, step.Members);
                break;
            case FaultAction.Heal:
                await _network.HealAsync();
                break;
            case FaultAction.Start:
                Start(step.Members[0]);
                break;
            case not FaultAction.End when _processes[step.Members[0]] is { } process:
                await SignalAsync(step, process);
                break;
        }
    }

    private async Task SignalAsync(SequenceStep step, ChildProgram process)
    {
        switch (step.Kind)
        {
            case FaultAction.Kill:
                process.Kill();
                break;
            case FaultAction.Freeze:
                process.Freeze();
                break;
            case FaultAction.Resume:
                process.Resume();
                break;
            case FaultAction.Remove when _program.Leave is { } leave:
                await ChildProgram.RunAsync(leave(_network, step.Members[0]));
                await process.WaitForExitAsync();
                break;
            default:
                await process.StopAsync();
                break;
        }
    }

    private void Start(int member)
    {
        var folder = _data.CreateSubdirectory(SequenceStep.NameOf(member)).FullName;
        var line = _network.At(member, ["env", "TZ=UTC", .. _program.CommandLine(_network, member, folder)]);
        _processes[member]?.Dispose();
        _processes[member] = new ChildProgram(line, Keep);

        void Keep(string text) => _logs[member].Enqueue(text.Replace(folder, "/data", StringComparison.Ordinal));
    }
}
