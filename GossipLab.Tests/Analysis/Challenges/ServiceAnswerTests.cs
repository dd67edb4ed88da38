using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.UserNodes;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>What the services answer. A script asks them, and ends with an error that has the result.</summary>
public sealed class ServiceAnswerTests
{
    [Theory]
    [InlineData("lin-tso", "{type:'ts'}, {type:'ts'}", "0 1")]
    [InlineData("lin-kv", "{type:'write'}, {type:'read'}, {type:'cas', to:2}, {type:'read'}", "ok null ok 2")]
    [InlineData("lin-kv", "{type:'cas', to:1, create_if_not_exists:true}, {type:'cas', from:2, to:3}", "ok error22")]
    [InlineData("lww-kv", "{type:'read'}, {type:'cas', to:1, create_if_not_exists:true}", "error20 error20")]
    public void A_service_answers_as_in_Maelstrom(string service, string requests, string answers) =>
        Assert.Contains($"<{answers}>",
            Ask($"for (const body of [{requests}]) got.push(await ask('{service}', body));"), StringComparison.Ordinal);

    [Fact]
    public void A_service_tells_1_point_0_from_1_as_Clojure_does() => Assert.Contains("<ok error22>", Ask("""
        console.log('{"src":"n0","dest":"lin-kv","body":{"type":"write","key":"k","value":1.0,"msg_id":"any"}}');
        got.push(await ask('lin-kv', { type: 'write', key: 'other' }), await ask('lin-kv', { type: 'cas', from: 1 }));
        """), StringComparison.Ordinal);

    [Fact]
    public void The_eventual_service_returns_old_values_and_then_settles() => Assert.Contains("<true 1>", Ask("""
        let isOld = false;
        for (let value = 1; value <= 20; value++) {
          await ask('lww-kv', { type: 'write', value });
          isOld ||= await ask('lww-kv', { type: 'read' }) !== value;
        }
        const last = [];
        for (let read = 0; read < 60; read++) last.push(await ask('lww-kv', { type: 'read' }));
        got.push(isOld, new Set(last.slice(40)).size);
        """), StringComparison.Ordinal);

    private static string? Ask(string steps) => ChallengeBenchmark.Check(
        ChallengeCatalog.All[0] with { HasServices = true },
        ExampleNodes.WithLibrary($$"""
            const node = createNode();
            const got = [];
            const ask = (service, body) => node.call(service, { key: 'k', ...body }).then(
              (reply) => reply.ts ?? ('value' in reply ? reply.value : 'ok'), (error) => `error${error.code}`);
            node.on('echo', () => {});
            node.on('init', async () => {
              {{steps}}
              setTimeout(() => { throw new Error(`<${got.map(String).join(' ')}>`); }, 1);
            });
            """),
        new CheckOptions { Seeds = 1, Shrinks = false }).Failure?.Text;
}
