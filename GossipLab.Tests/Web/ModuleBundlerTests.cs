using GossipLab.Services.Files;

namespace GossipLab.Tests.Web;

/// <summary>Modules become one file, or an error that names the module. The browser tests run real bundles.</summary>
public sealed class ModuleBundlerTests
{
    [Fact]
    public void A_module_that_two_others_import_is_added_once_and_before_them()
    {
        var bundle = Bundle(
            main: "import { b as c } from './b.mjs';\nimport './lib/shared.mjs';\nexport async function start() {}",
            other: "import {\n  one,\n} from \"./lib/shared.mjs\";\nexport const b = one;");

        Assert.Equal(
            ["/js/lib/shared.mjs", "/js/b.mjs", "/js/a.mjs"],
            bundle.Split('\n').Where(line => line.StartsWith("$modules")).Select(line => line.Split('"')[1]));
        Assert.Contains("const { b: c } = $modules[\"/js/b.mjs\"];", bundle, StringComparison.Ordinal);
        Assert.Contains("return { one: x };", bundle, StringComparison.Ordinal);
        Assert.EndsWith("export const { start } = $modules[\"/js/a.mjs\"];\n", bundle, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("import './a.mjs';", "/js/a.mjs imports itself through other modules")]
    [InlineData("export let b = 1;", "/js/b.mjs cannot be bundled: export let b = 1;")]
    [InlineData("import b from './c.mjs';", "/js/b.mjs cannot be bundled: import b from './c.mjs';")]
    [InlineData("const b = await import('./c.mjs');", "/js/b.mjs cannot be bundled: await import('./c.mjs');")]
    [InlineData("export const c = 1;", "/js/a.mjs imports b, which /js/b.mjs does not export")]
    public void A_module_that_would_behave_differently_in_a_bundle_is_refused(string other, string message) =>
        Assert.Equal(
            message, Assert.Throws<NotSupportedException>(() => Bundle("import { b } from './b.mjs';", other)).Message);

    private static string Bundle(string main, string other) => new ModuleBundler(path => path switch
    {
        "/js/a.mjs" => main,
        "/js/b.mjs" => other,
        _ => "let x=1;export{x as one};",
    }).Bundle("/js/a.mjs");
}
