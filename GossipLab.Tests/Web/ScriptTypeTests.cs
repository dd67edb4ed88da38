using System.Diagnostics;
using System.Text.Json;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Web;

/// <summary>TypeScript checks the JSDoc types of our scripts. It compiles nothing.</summary>
[RealTime]
public sealed class ScriptTypeTests
{
    private static readonly string Settings = Repository.PathOf("wwwroot-assets", "jsconfig.json");

    [Fact]
    public async Task Our_scripts_have_no_type_error()
    {
        var (code, output) = await CheckAsync(Settings);

        Assert.True(code == 0, output);
    }

    [Fact]
    public async Task A_wrong_argument_and_a_mistyped_property_are_reported()
    {
        var folder = Directory.CreateTempSubdirectory("gossiplab-types-").FullName;
        try
        {
            var decoder = Repository.PathOf("wwwroot-assets", "js", "stage", "frame-decoder.mjs");
            var settings = Path.Combine(folder, "jsconfig.json");
            await File.WriteAllTextAsync(Path.Combine(folder, "wrong.mjs"), $$"""
                import { decode } from {{JsonSerializer.Serialize(decoder)}};
                const read = decode("no bytes");
                if ("frame" in read) console.log(read.frame.flihgts);
                """, TestContext.Current.CancellationToken);
            await File.WriteAllTextAsync(settings, $$"""
                { "extends": {{JsonSerializer.Serialize(Settings)}}, "include": ["wrong.mjs"] }
                """, TestContext.Current.CancellationToken);

            var (code, output) = await CheckAsync(settings);

            Assert.NotEqual(0, code);
            Assert.Contains("Argument of type 'string' is not assignable to parameter of type 'Uint8Array", output);
            Assert.Contains("Property 'flihgts' does not exist on type 'Frame'", output);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public void No_script_turns_the_check_off() => Faults.AssertNone(
        from path in Repository.FilesBelow("wwwroot-assets/js")
        let text = Repository.Read(path)
        where text.Contains("@ts-") || text.Contains("@type {any}") || text.Contains("@type {*}")
        select path);

    // The package's own command works only in an activated environment.
    private static async Task<(int Code, string Output)> CheckAsync(string settings)
    {
        var programs = Path.Combine(await RequiredProgram.TypeScript.FindOrSkipAsync(), "..");
        var compiler = Path.GetFullPath(Path.Combine(programs, "..", "lib/node_modules/typescript/bin/tsc"));
        var node = Path.GetFullPath(Path.Combine(programs, "node"));
        var start = new ProcessStartInfo(node, [compiler, "--project", settings]);
        return await ExternalProcess.RunAsync(start, TimeSpan.FromMinutes(5), TestContext.Current.CancellationToken);
    }
}
