using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>Sends random valid and invalid requests to the port of a node.</summary>
public static class Flood
{
    private static readonly string[] Verbs = ["GET", "POST", "PUT", "DELETE", "HEAD", "OPTIONS", "PATCH", "x"];

    private static readonly string[] Paths =
    [
        "/get", "/set/{0}", "/notify/{0}/{1}?notifier={2}", "/v1/value", "/v1/members", "/v1/status", "/v1/config",
        "/v1/message", "/v1/faults", "/healthz", "/metrics", "/openapi/v1.json", "/", "//", "/{2}", "/v1/{2}",
        "/set/{2}", "/notify/{2}/{2}",
    ];

    /// <summary>Result of a flood of requests.</summary>
    public sealed record FloodResult(int Requests, int Faults, int Cut, string? FirstError);

    /// <summary>Sends random requests from eight parallel senders.</summary>
    /// <param name="port">Port of the node.</param>
    /// <param name="requests">Number of requests.</param>
    /// <param name="seed">Random seed for the requests.</param>
    public static async Task<FloodResult> RunAsync(int port, int requests, int seed)
    {
        const int Senders = 8;
        var parts = await Task.WhenAll(Enumerable.Range(0, Senders).Select(sender =>
            Task.Run(() => SendAsync(port, requests / Senders, new Random(seed * Senders + sender)))));
        return new FloodResult(
            parts.Sum(part => part.Requests), parts.Sum(part => part.Faults), parts.Sum(part => part.Cut),
            parts.Select(part => part.FirstError).FirstOrDefault(error => error is not null));
    }

    /// <summary>Opens connections that send nothing or an incomplete request, and leaves them open.</summary>
    /// <param name="port">Port of the node.</param>
    /// <param name="count">Number of connections.</param>
    public static async Task<IReadOnlyList<TcpClient>> OpenAsync(int port, int count)
    {
        var open = new List<TcpClient>();
        for (var index = 0; index < count; index++)
        {
            var client = new TcpClient();
            open.Add(client);
            try
            {
                await client.ConnectAsync("127.0.0.1", port);
                if (index % 2 == 1)
                {
                    await client.GetStream().WriteAsync(
                        "PUT /v1/value HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000\r\n\r\n{"u8.ToArray());
                }
            }
            catch (Exception refused) when (refused is SocketException or IOException)
            {
                // The node closes connections beyond its limit.
            }
        }

        return open;
    }

    private static async Task<FloodResult> SendAsync(int port, int requests, Random random)
    {
        var result = new FloodResult(0, 0, 0, null);
        while (result.Requests < requests)
        {
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync("127.0.0.1", port);
                result = await SendOverAsync(client.GetStream(), result, requests, random);
            }
            catch (Exception lost) when (lost is SocketException or IOException)
            {
                result = result with { Requests = result.Requests + 1, Cut = result.Cut + 1 };
            }
        }

        return result;
    }

    private static async Task<FloodResult> SendOverAsync(
        NetworkStream stream, FloodResult result, int requests, Random random)
    {
        var closes = false;
        await using var answers = new BufferedStream(stream);
        while (!closes && result.Requests < requests)
        {
            var (head, body) = Make(random);
            await stream.WriteAsync(Encoding.Latin1.GetBytes(head));
            await stream.WriteAsync(body);
            (var status, closes) = await AnswerAsync(answers, head.StartsWith("HEAD", StringComparison.Ordinal));
            result = result with { Requests = result.Requests + 1 };
            if (status >= 500)
            {
                result = result with
                {
                    Faults = result.Faults + 1,
                    FirstError = result.FirstError ?? string.Create(
                        CultureInfo.InvariantCulture, $"{status}: {head.Split('\r')[0]}"),
                };
            }
        }

        return result;
    }

    private static (string Head, byte[] Body) Make(Random random)
    {
        var path = string.Format(CultureInfo.InvariantCulture, Paths[random.Next(Paths.Length)],
            random.NextInt64(long.MinValue, long.MaxValue), random.Next(-3, 1000), Garbage(random));
        var length = 0;
        if (random.Next(200) == 0)
        {
            length = 1 << 20;
        }
        else if (random.Next(3) == 0)
        {
            length = random.Next(400);
        }

        var body = new byte[length];
        random.NextBytes(body);
        if (body.Length > 4 && random.Next(2) == 0)
        {
            "GL\u0001"u8.CopyTo(body);
        }
        else if (body.Length > 40 && random.Next(2) == 0)
        {
            body = "{\"value\": "u8.ToArray();
        }

        var match = random.Next(10) == 0 ? $"If-Match: {Garbage(random)}\r\n" : "";
        var origin = random.Next(10) == 0 ? $"Origin: {Garbage(random)}\r\n" : "";
        var host = random.Next(10) == 0 ? "x" : "localhost";
        var lines = string.Create(CultureInfo.InvariantCulture,
            $"Host: {host}\r\n{origin}{match}Content-Length: {body.Length}\r\n\r\n");
        return ($"{Verbs[random.Next(Verbs.Length)]} {path} HTTP/1.1\r\n{lines}", body);
    }

    private static string Garbage(Random random) => string.Concat(Enumerable.Range(0, random.Next(1, 30))
        .Select(_ => random.Next(6) == 0
            ? string.Create(CultureInfo.InvariantCulture, $"%{random.Next(256):X2}")
            : ((char)random.Next('!', '~')).ToString()));

    private static async Task<(int Status, bool Closes)> AnswerAsync(BufferedStream stream, bool isHead)
    {
        var text = new StringBuilder();
        var one = new byte[1];
        while (text is not [.., '\r', '\n', '\r', '\n'])
        {
            if (await stream.ReadAsync(one) == 0)
            {
                throw new IOException("the node closed the connection");
            }

            text.Append((char)one[0]);
        }

        var head = text.ToString();
        var status = int.Parse(head.AsSpan(9, 3), CultureInfo.InvariantCulture);
        var length = LengthIn(head);
        if (length is null && !isHead && status is not (204 or 304))
        {
            return (status, Closes: true);
        }

        var rest = new byte[isHead ? 0 : length ?? 0];
        await stream.ReadExactlyAsync(rest);
        return (status, head.Contains("Connection: close", StringComparison.OrdinalIgnoreCase));
    }

    private static int? LengthIn(string head)
    {
        const string Name = "Content-Length: ";
        var place = head.IndexOf(Name, StringComparison.OrdinalIgnoreCase);
        return place < 0 ? null : int.Parse(
            head.AsSpan(place + Name.Length, head.IndexOf('\r', place) - place - Name.Length),
            CultureInfo.InvariantCulture);
    }
}
