using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using GossipLab.Labs.Clusters;

namespace GossipLab.Teaching.Classes;

/// <summary>The students of a class: who may join, how each is recognized, and what they have answered.</summary>
/// <param name="saved">The stored state of the class.</param>
/// <param name="limits">The limits of the server.</param>
/// <param name="notices">Tells the teacher when a limit is reached.</param>
internal sealed class Roster(SavedClass saved, ClassLimits limits, ClassNotices notices)
{
    private const int TokenLength = 32;

    private readonly ConcurrentDictionary<string, Seat> _seats = new(
        saved.Students.Select(student => KeyValuePair.Create(student.TokenHash, new Seat(student))));

    /// <summary>The seats, in the order of joining.</summary>
    public IEnumerable<Seat> Seats => saved.Students.Select(student => _seats[student.TokenHash]);

    /// <summary>Returns the seat of the student with a token. Any thread may call it.</summary>
    public Seat? Find(string? token) => _seats.GetValueOrDefault(HashOf(token ?? ""));

    public Seat? Find(int? number) =>
        number is null ? null : Seats.FirstOrDefault(seat => seat.Student.Number == number);

    /// <summary>Returns whether a student has an address. Any thread may call it.</summary>
    public bool HasAddress(string address) => _seats.Any(seat => seat.Value.Address == address);

    /// <summary>Returns the seats that count toward the limits of an address; none if these do not apply.</summary>
    public IEnumerable<Seat> SeatsAt(string? address) =>
        address is null || saved.Settings.SharesAddress ? [] : Seats.Where(seat => seat.Address == address);

    /// <summary>Returns the name that others see.</summary>
    public string NameOf(Student student) =>
        student.Nickname.Length == 0 || saved.Settings.HidesNicknames
            ? ClassText.Student(student.Number) : student.Nickname;

    /// <summary>Adds a student. The browser chooses the token, so that it can repeat a request safely.</summary>
    /// <returns>Null, or the reason why the student cannot join.</returns>
    public Refusal? Add(string? token, string? nickname, string? address)
    {
        var name = Nickname.Tidy(nickname);
        if (token?.Length != TokenLength || !token.All(char.IsAsciiHexDigit))
        {
            return ClassRefusals.BadToken;
        }

        if (Find(token) is not null)
        {
            return null;
        }

        if (saved.Settings.IsLocked)
        {
            return ClassRefusals.Locked;
        }

        if (saved.Students.Count >= limits.MaxStudents)
        {
            notices.Add(NoticeKind.Full, ClassText.Full(limits.MaxStudents));
            return ClassRefusals.Full(limits.MaxStudents);
        }

        if (SeatsAt(address).Count() >= limits.MaxStudentsPerAddress)
        {
            notices.Add(NoticeKind.SharedAddress, ClassText.SeatsOfAddress(limits.MaxStudentsPerAddress));
            return ClassRefusals.SharedAddress;
        }

        if (FindRefusal(name) is { } refusal)
        {
            return refusal;
        }

        saved.Joined++;
        var student = new Student(saved.Joined, name, HashOf(token));
        _seats[student.TokenHash] = new Seat(student) { Address = address };
        saved.Students.Add(student);
        return null;
    }

    /// <summary>Gives a nickname to a student who has none. One that the teacher has seen cannot change.</summary>
    /// <returns>Null, or the reason why the student cannot have it.</returns>
    public Refusal? Name(Student student, string? nickname)
    {
        var name = Nickname.Tidy(nickname);
        var isFixed = student.Nickname.Length > 0 || saved.Settings.IsLocked;
        var refusal = isFixed ? ClassRefusals.NotAllowed : FindRefusal(name);
        if (refusal is null)
        {
            student.Nickname = name;
        }

        return refusal;
    }

    /// <summary>Deletes a student with all their answers.</summary>
    public void Remove(Seat seat)
    {
        saved.Students.Remove(seat.Student);
        _seats.TryRemove(seat.Student.TokenHash, out _);
        seat.Run?.Close();
        seat.End();
    }

    /// <summary>Returns a line for each answer, as RFC 4180 describes it.</summary>
    public string ToCsv()
    {
        IEnumerable<object[]> rows =
            from student in saved.Students
            from answer in student.Answers.OrderBy(one => (one.Lesson, one.Round > 0, one.Step, one.Round))
            select new object[]
            {
                student.Number, NameOf(student), answer.Lesson, answer.Step + 1,
                answer.Round == 0 ? "exercise" : $"prediction {answer.Round}", answer.Seed, answer.Text,
                answer.Expected, answer.Mark,
            };
        return CsvTable.Write(rows
            .Prepend(["student", "nickname", "lesson", "step", "kind", "seed", "answer", "answer of the run", "mark"]));
    }

    private Refusal? FindRefusal(string name)
    {
        if (!Nickname.IsValid(name))
        {
            return ClassRefusals.BadNickname(Nickname.MaxLength);
        }

        var isTaken = name.Length > 0 && saved.Students.Exists(other => Nickname.LookAlike(other.Nickname, name));
        return isTaken ? ClassRefusals.NicknameTaken : null;
    }

    private static string HashOf(string token) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
