using System.ComponentModel.DataAnnotations;

namespace GossipLab.Teaching.Classes;

/// <summary>The limits of live classes.</summary>
public sealed record ClassLimits
{
    /// <summary>Maximum number of classes; 0 disables them. Default 20.</summary>
    [Range(0, 1_000)]
    public int MaxCount { get; init; } = 20;

    /// <summary>Maximum number of students in a class. Default 500.</summary>
    [Range(1, 900)]
    public int MaxStudents { get; init; } = 500;

    /// <summary>
    /// Maximum number of students of a class with one IP address, and of their actions per second, unless the teacher
    /// allows more. Default 50.
    /// </summary>
    [Range(1, 900)]
    public int MaxStudentsPerAddress { get; init; } = 50;

    /// <summary>
    /// Maximum number of students of a class who have a run of their own at one time. Those with one IP address get
    /// half of them, unless the teacher allows more. Default 100.
    /// </summary>
    [Range(1, 900)]
    public int MaxRuns { get; init; } = 100;

    /// <summary>Maximum number of wrong codes from one IP address per minute. Default 30.</summary>
    [Range(1, 10_000)]
    public int MaxWrongCodes { get; init; } = 30;

    /// <summary>Time from the start of a class until everything about it is deleted. Default 12 hours.</summary>
    [Range(typeof(TimeSpan), "00:10:00", "30.00:00:00")]
    public TimeSpan DeleteAfter { get; init; } = TimeSpan.FromHours(12);

    /// <summary>
    /// The port on which a teacher's machine offers classes to the local network; 0 for any free one. Default 5081.
    /// </summary>
    [Range(0, 65_535)]
    public int Port { get; init; } = 5081;
}
