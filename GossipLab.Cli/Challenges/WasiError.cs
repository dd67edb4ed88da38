namespace GossipLab.Cli.Challenges;

/// <summary>The result of a call of WASI preview 1, with its number there.</summary>
internal enum WasiError
{
    None = 0,
    Again = 6,
    BadFile = 8,
    Exists = 20,
    Invalid = 28,
    IsFolder = 31,
    TooManyOpenFiles = 33,
    NameTooLong = 37,
    NotFound = 44,
    NoSpace = 51,
    NotSupported = 58,
}
