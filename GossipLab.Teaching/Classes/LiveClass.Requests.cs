using GossipLab.Labs.Clusters;

namespace GossipLab.Teaching.Classes;

// The requests of students that change the class. Their addresses take turns.
public sealed partial class LiveClass
{
    private readonly AddressQueues _requests = new();
    private readonly AddressQueues _branchRequests = new(); // Also for the time in which a branch is written.
    private readonly AddressPace _pace;

    /// <summary>Adds a student, or does nothing if the token belongs to one.</summary>
    /// <param name="token">32 random hexadecimal digits, by which the student is recognized from now on.</param>
    /// <param name="nickname">The nickname; empty for none.</param>
    /// <param name="address">The address under which limits count the student; null for none.</param>
    public async Task<Refusal?> JoinAsync(string? token, string? nickname, string? address = null)
    {
        var refusal = await _requests.RunAsync(
            address, () => ChangeInTurnAsync(() => Task.FromResult(_roster.Add(token, nickname, address))));
        if (refusal is null)
        {
            await _file.StoreAnswersAsync();
        }

        return refusal;
    }

    /// <summary>Carries out an action of the student with a token.</summary>
    public async Task<Refusal?> ActAsync(string? token, StudentRequest request)
    {
        if (_roster.Find(token) is not { } seat)
        {
            return ClassRefusals.NotInClass;
        }

        if (!seat.Admit(_host.Time) || (!Settings.SharesAddress && !await _pace.WaitAsync(seat)))
        {
            return ClassRefusals.TooFast;
        }

        // A jump in the run of one student must not hold up the class, so it happens between two turns.
        var run = request.IsForOwnRun
            ? await _requests.RunAsync(seat.Address, () => ReadAsync(() => _screens.RunOf(seat))) : null;
        if (run is not null && await run.ActAsync(request) is { } refusal)
        {
            return refusal;
        }

        if (run is { IsBranch: true } || request.Action is StudentAction.Branch or StudentAction.Return)
        {
            return await _branchRequests.RunAsync(
                seat.Address, async () => await ChangeAsync() ?? await StoreBranchAsync(seat));
        }

        return await ChangeAsync() ?? await StoreAsync(request.Action);

        Task<Refusal?> ChangeAsync() => _requests.RunAsync(seat.Address, () => ChangeInTurnAsync(async () =>
        {
            if (_roster.Find(token) != seat)
            {
                return ClassRefusals.NotInClass;
            }

            seat.IsStale = true;
            var result = run is null ? await ActAsync(seat, request) : null;
            await StudentRuns.SaveAsync(seat);
            return result;
        }));
    }

    // A phone sends an answer until it is confirmed. Other actions must not happen twice.
    private async Task<Refusal?> StoreAsync(StudentAction action)
    {
        if (action == StudentAction.Answer)
        {
            return await _file.StoreAnswersAsync() ? null : ClassRefusals.NotStored;
        }

        await _file.StoreAllAsync();
        return action == StudentAction.Leave && _file.IsFailing ? ClassRefusals.NotDeleted : null;
    }

    private async Task<Refusal?> StoreBranchAsync(Seat seat)
    {
        await _file.StoreBranchAsync(seat.Student, _branchRequests.Count);
        return null;
    }
}
