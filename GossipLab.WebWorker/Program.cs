[assembly: System.Runtime.Versioning.SupportedOSPlatform("browser")]

// The worker only calls the functions of WorkerPort.
return;
