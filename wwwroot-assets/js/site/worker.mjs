// Runs the engine in a worker. WorkerPort.cs is the other side of these calls.

/** @type {(message: object, transfer?: Transferable[]) => void} */
const send = (message, transfer = []) => self.postMessage(message, { transfer });

const fail = (error) => send({ type: "failure", error: `${error?.message ?? error}` });

/** Downloads the packed engine and inflates it meanwhile. It reports the share that has arrived. */
async function download(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address} answered with status ${response.status}`);
  const size = Number(response.headers.get("Content-Length")) || Infinity;
  let count = 0;
  const progress = new TransformStream({
    transform(part, controller) {
      count += part.length;
      send({ type: "progress", share: Math.min(1, count / size) });
      controller.enqueue(part);
    },
  });
  const inflated = response.body.pipeThrough(progress).pipeThrough(new DecompressionStream("gzip"));
  return new Uint8Array(await new Response(inflated).arrayBuffer());
}

/** Returns the files by name. The pack is one line of JSON with their lengths, and then their bytes. */
function unpack(bytes) {
  const files = new Map();
  let start = bytes.indexOf(10) + 1;
  for (const [name, length] of Object.entries(JSON.parse(new TextDecoder().decode(bytes.subarray(0, start))))) {
    files.set(name, bytes.subarray(start, start + length));
    start += length;
  }
  return files;
}

async function read(path) {
  const response = await fetch(new URL(path, import.meta.url));
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`${path} answered with status ${response.status}`);
  return response.text();
}

async function start() {
  // The loader of .NET 11.0 refuses to start without crypto.subtle, which a page on plain HTTP lacks, such as one that
  // a teacher serves to the class. Only a cache of profiles would use it, and that is off.
  if (!crypto.subtle) Object.defineProperty(crypto, "subtle", { value: {} });
  const loader = new URL("dotnet.js", import.meta.url).href;
  const [{ dotnet }, packed] = await Promise.all([import(loader), download(new URL("engine.bin", loader))]);
  const files = unpack(packed);
  const load = (type, name) => (type === "dotnetjs"
    ? URL.createObjectURL(new Blob([files.get(name)], { type: "text/javascript" }))
    : Promise.resolve(new Response(files.get(name), { headers: { "Content-Type": "application/wasm" } })));
  // Without locateFile, the runtime resolves a name against the address of its own script, which is that of a blob.
  const runtime = await dotnet.withResourceLoader(load).withModuleConfig({ locateFile: (name) => name }).create();
  runtime.setModuleImports("port", {
    sendPage: (json) => send({ type: "page", json }),
    sendFrame: (source, frame) => send({ type: "frame", source, frame }, [frame.buffer]),
    navigate: (address) => send({ type: "navigate", address }),
    fail,
    read,
  });
  const exports = await runtime.getAssemblyExports(runtime.getConfig().mainAssemblyName);
  return exports.GossipLab.WebWorker.WorkerPort;
}

const engine = start();

// The runtime reports some failures of its start only in this way.
self.addEventListener("unhandledrejection", ({ reason }) => fail(reason));

// With "onmessage", the runtime would take this worker for one of its own threads, and never start.
self.addEventListener("message", async ({ data: { id, method, values } }) => {
  try {
    await (await engine)[method](...values);
    send({ type: "done", id });
  } catch (error) {
    fail(error);
  }
});
