using GossipLab.Labs.Clusters;
using static System.FormattableString;

namespace GossipLab.Teaching.Classes;

/// <summary>The reasons for which a class refuses a request.</summary>
internal static class ClassRefusals
{
    public static readonly Refusal WrongCode =
        new(RefusalKind.Invalid, "No class has this code. Compare it with the one on the projector.");

    public static readonly Refusal TooManyWrongCodes =
        new(RefusalKind.TooFast, "Too many wrong codes came from your network. Check the code, and try again in a "
            + "minute, or tell the teacher.");

    public static readonly Refusal SharedAddress =
        new(RefusalKind.Full, "Many students have joined from your network. Ask the teacher to let more in.");

    public static readonly Refusal NotStored = new(RefusalKind.Failed,
        "Your answer has arrived, but is not stored yet. Keep this page open: it sends the answer again.");

    public static readonly Refusal NotDeleted = new(RefusalKind.Failed,
        "You have left the class, but the server could not delete your nickname and answers from its disk yet. It "
        + "keeps trying. If it is restarted first, they stay until the class is closed.");

    public static readonly Refusal FileLeft = new(RefusalKind.Failed,
        "The class is closed, but the server could not delete its file with the nicknames and answers. It keeps "
        + "trying. If it is restarted first, the class returns, and you must close it again.");

    public static readonly Refusal Locked =
        new(RefusalKind.NotNow, "The teacher lets nobody else join. Ask them to open the class.");

    public static readonly Refusal NicknameTaken =
        new(RefusalKind.Invalid, "Somebody has this nickname, or one that looks like it. Choose another one.");

    public static readonly Refusal NotInClass = new(RefusalKind.Closed, "You are no longer in this class.");

    public static readonly Refusal BadToken = new(RefusalKind.Invalid, "The token must be 32 hexadecimal digits.");

    public static readonly Refusal NotNow = new(RefusalKind.NotNow, "That is not possible at this point of the class.");

    public static readonly Refusal NotAllowed = new(RefusalKind.NotAllowed, "The teacher has not allowed that.");

    public static readonly Refusal TooFast = new(RefusalKind.TooFast, "One action at a time, please.");

    public static readonly Refusal TooLate =
        new(RefusalKind.NotNow, "Your answer arrived after this question was closed.");

    public static readonly Refusal InThePast = new(RefusalKind.NotNow, ClassText.InThePast);

    public static readonly Refusal OnlyTeachers =
        new(RefusalKind.NotAllowed, "Only a teacher can start a class. Sign in first.");

    public static readonly Refusal RunTooLarge = new(RefusalKind.Full, "This run is too large for a class.");

    public static readonly Refusal NothingToTake =
        new(RefusalKind.NotNow, "There is nothing to take home now. Try again when the class has finished this run.");

    public static Refusal BadNickname(int max) => new(RefusalKind.Invalid,
        Invariant($"A nickname has at most {max} visible characters, and is not \"Student\" with a number."));

    public static Refusal BadRequest(int maxBytes) => new(RefusalKind.Invalid,
        Invariant($"The request must be JSON with code, token, and nickname or request; at most {maxBytes} bytes."));

    public static Refusal Full(int max) =>
        new(RefusalKind.Full, $"This class is full: it has {Quantity.Of(max, "student")}.");

    public static Refusal TooManyClasses(int max) => new(RefusalKind.Full,
        $"This server has reached its limit of {Quantity.Of(max, "class", "classes")} (--classes-max-count).");
}
