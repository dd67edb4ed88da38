using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// The format of a stored class: lines of JSON, each with one part of it. A later line replaces an earlier one on the
/// same part, so a change costs one line, and a damaged line loses one part. The journal knows what its file has.
/// </summary>
internal sealed class ClassJournal
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter() },
    };

    private readonly Dictionary<PartKey, Part> _stored = [];

    /// <summary>Number of bytes in the file; 0 if it has to be written anew.</summary>
    public long Length { get; private set; }

    /// <summary>Reads a stored class as far as possible.</summary>
    /// <returns>Null if no line says what class it is.</returns>
    public static RecoveredClass? Read(StoredClass stored)
    {
        var content = stored.Content.Span;
        var parts = new List<Part>();
        var lost = 0;
        foreach (var line in content.TrimEnd((byte)'\n').Split((byte)'\n'))
        {
            if (Parse(content[line]) is { } part)
            {
                parts.Add(part);
            }
            else
            {
                lost++;
            }
        }

        if (parts.OfType<ClassPart>().LastOrDefault()?.Read() is not { } saved || saved.Code != stored.Code)
        {
            return null;
        }

        var students = new Dictionary<int, Student>();
        lost += parts.Count(part => !TryApply(part, saved, students));
        var journal = new ClassJournal();
        var isWhole = lost == 0 && content[^1] == '\n';
        journal.Remember(PartsOf(saved, withRuns: true));
        journal.Length = isWhole ? content.Length : 0;

        return new RecoveredClass(saved, journal, isWhole ? null : lost);
    }

    /// <summary>Returns the lines for what the file does not have yet.</summary>
    /// <param name="saved">The class.</param>
    /// <param name="withRuns">False for only the students and their answers, whose lines are short.</param>
    public Batch Changes(SavedClass saved, bool withRuns) => Changes(PartsOf(saved, withRuns));

    /// <summary>Returns the lines for new students and answers, and for the branch of one student.</summary>
    public Batch Changes(SavedClass saved, Student student) =>
        Changes(PartsOf(saved, withRuns: false).Concat(BranchesOf(saved.Students.Where(one => one == student))));

    /// <summary>Returns the lines of a new file.</summary>
    public Batch Whole(SavedClass saved) =>
        new(this, [.. PartsOf(saved, withRuns: true)], true) { Removes = HasRemoved(saved) };

    /// <summary>Returns whether the file has a student who is no longer in the class.</summary>
    public bool HasRemoved(SavedClass saved) => _stored.Values.OfType<StudentPart>().Select(part => part.Number)
        .Except(saved.Students.Select(student => student.Number)).Any();

    private static IEnumerable<Part> PartsOf(SavedClass saved, bool withRuns)
    {
        if (withRuns)
        {
            yield return ClassPart.Of(saved);
        }

        foreach (var student in saved.Students)
        {
            yield return new StudentPart(student.Number, student.Nickname, student.TokenHash);
            foreach (var answer in student.Answers)
            {
                yield return new AnswerPart(student.Number, answer with { });
            }
        }

        if (!withRuns)
        {
            yield break;
        }

        yield return new LabPart(saved.LabRun);
        yield return new NodesPart(saved.NodeRun);
        foreach (var branch in BranchesOf(saved.Students))
        {
            yield return branch;
        }
    }

    private static IEnumerable<Part> BranchesOf(IEnumerable<Student> students) =>
        from student in students
        where student.Branch is not null
        select new BranchPart(student.Number, student.Branch, student.IsAway);

    // False for a line about a student whose own line is lost.
    private static bool TryApply(Part part, SavedClass saved, Dictionary<int, Student> students)
    {
        var student = students.GetValueOrDefault(part.Key.Student);
        switch (part)
        {
            case StudentPart one when student is null:
                students[one.Number] = new Student(one.Number, one.Nickname, one.TokenHash);
                saved.Students.Add(students[one.Number]);
                saved.Joined = Math.Max(saved.Joined, one.Number);
                return true;
            case StudentPart one:
                student.Nickname = one.Nickname;
                return true;
            case AnswerPart one when student is not null:
                student.Keep(one.Answer);
                return true;
            case BranchPart one when student is not null:
                student.Branch = one.Run;
                student.IsAway = one.IsAway;
                return true;
            case LabPart one:
                saved.LabRun = one.Run;
                return true;
            case NodesPart one:
                saved.NodeRun = one.Run;
                return true;
            default:
                return part is ClassPart;
        }
    }

    private static Part? Parse(ReadOnlySpan<byte> line)
    {
        try
        {
            var part = JsonSerializer.Deserialize<Part>(line, Json);
            return part is ClassPart own && own.Read() is null ? null : part;
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private Batch Changes(IEnumerable<Part> parts) =>
        new(this, [.. parts.Where(part => part != _stored.GetValueOrDefault(part.Key))], false);

    private void Remember(IEnumerable<Part> parts)
    {
        foreach (var part in parts)
        {
            _stored[part.Key] = part;
        }
    }

    /// <summary>Lines on their way to the file.</summary>
    internal sealed class Batch
    {
        private readonly ClassJournal _journal;
        private readonly List<Part> _parts;

        public Batch(ClassJournal journal, List<Part> parts, bool isWhole)
        {
            _journal = journal;
            _parts = parts;
            IsWhole = isWhole;
            var lines = new ArrayBufferWriter<byte>();
            foreach (var part in parts)
            {
                lines.Write(JsonSerializer.SerializeToUtf8Bytes(part, Json));
                lines.Write("\n"u8);
            }

            Bytes = lines.WrittenSpan.ToArray();
        }

        /// <summary>Whether the lines replace the file.</summary>
        public bool IsWhole { get; }

        /// <summary>Whether the file loses a student by them.</summary>
        public bool Removes { get; init; }

        public byte[] Bytes { get; }

        /// <summary>Records that the file has the lines.</summary>
        public void Confirm()
        {
            if (IsWhole)
            {
                _journal._stored.Clear();
                _journal.Length = 0;
            }

            _journal.Remember(_parts);
            _journal.Length += Bytes.Length;
        }
    }

    /// <summary>A line of the file; immutable, and equal to another one with the same content.</summary>
    [JsonPolymorphic(TypeDiscriminatorPropertyName = "part")]
    [JsonDerivedType(typeof(ClassPart), "class")]
    [JsonDerivedType(typeof(StudentPart), "student")]
    [JsonDerivedType(typeof(AnswerPart), "answer")]
    [JsonDerivedType(typeof(BranchPart), "branch")]
    [JsonDerivedType(typeof(LabPart), "lab")]
    [JsonDerivedType(typeof(NodesPart), "nodes")]
    internal abstract record Part
    {
        [JsonIgnore]
        public PartKey Key => this switch
        {
            StudentPart one => new(GetType(), one.Number),
            BranchPart one => new(GetType(), one.Student),
            AnswerPart one => new(GetType(), one.Student, one.Answer.Lesson, one.Answer.Step, one.Answer.Round),
            _ => new(GetType()),
        };
    }

    /// <summary>Equal for lines about the same part.</summary>
    internal readonly record struct PartKey(
        Type Kind, int Student = 0, string Lesson = "", int Step = 0, int Round = 0);

    // Everything without a line of its own. As text it does not change with the class, and can be compared.
    private sealed record ClassPart(string State) : Part
    {
        public static ClassPart Of(SavedClass saved) => new(JsonSerializer.Serialize(saved, Json));

        public SavedClass? Read() => JsonSerializer.Deserialize<SavedClass>(State, Json);
    }

    private sealed record StudentPart(int Number, string Nickname, string TokenHash) : Part;

    private sealed record AnswerPart(int Student, StudentAnswer Answer) : Part;

    private sealed record BranchPart(int Student, string? Run, bool IsAway) : Part;

    private sealed record LabPart(string? Run) : Part;

    private sealed record NodesPart(string? Run) : Part;
}

/// <summary>A class as it was read.</summary>
/// <param name="Saved">All that could be read.</param>
/// <param name="Journal">Its journal.</param>
/// <param name="LostLines">Number of lines that could not be read; null if the file is whole.</param>
internal sealed record RecoveredClass(SavedClass Saved, ClassJournal Journal, int? LostLines);
