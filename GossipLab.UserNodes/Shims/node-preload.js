
// Runs a node for Node.js in virtual time. It follows clock.js in one file; ShimNode.cs describes the lines.
const fs = require("fs");
const { PassThrough, Writable } = require("stream");
const realImmediate = setImmediate;
const realNow = Date.now;
const clock = createClock(Number(process.env.GOSSIPLAB_SEED));
const epoch = () => 1_700_000_000_000 + Math.floor(clock.now() / 1000);
const maxLoadMs = 5000;

globalThis.Date = new Proxy(Date, {
  construct: (real, given, target) => Reflect.construct(real, given.length > 0 ? given : [epoch()], target),
  get: (real, name) => (name === "now" ? epoch : real[name]),
});
performance.now = () => clock.now() / 1000;
process.hrtime = clock.hrtime;
Object.assign(require("timers"), clock.timers);
require("timers/promises").setTimeout = clock.sleep;
require("crypto").randomUUID = require("crypto").webcrypto.randomUUID = clock.randomUUID;
require("module").syncBuiltinESMExports();

function write(text) {
  for (let bytes = Buffer.from(text); bytes.length > 0;) bytes = bytes.subarray(fs.writeSync(1, bytes));
}

const streamOf = (format) => new Writable({
  write(bytes, _, done) {
    write(format(bytes));
    done();
  },
});
const input = new PassThrough();
Object.defineProperties(process, {
  stdin: { value: input },
  stdout: { value: streamOf((bytes) => bytes) },
  stderr: { value: streamOf((bytes) => `\x01L${bytes}\x02`) },
});

/** Waits for the next turn, sets the clock, and returns its line; empty for a timer. */
function readTurn() {
  const parts = [];
  do {
    const part = Buffer.allocUnsafe(4000);
    const count = fs.readSync(0, part);
    if (count === 0) process.exit();
    parts.push(part.subarray(0, count));
  } while (parts.at(-1).at(-1) !== 10);
  const text = Buffer.concat(parts).toString();
  clock.set(Number.parseInt(text));
  return text.slice(text.indexOf(" ") + 1, -1);
}

function endTurn() {
  write(`\x01W${clock.next()}\x02`);
  const line = readTurn();
  if (line) input.write(line + "\n");
  else clock.fire();
  realImmediate(() => realImmediate(endTurn));
}

// An ES module is loaded in the background. It is ready when it listens.
function awaitUserCode(since) {
  const listens = input.listenerCount("data") + input.listenerCount("readable") > 0;
  realImmediate(listens || realNow() - since > maxLoadMs ? endTurn : () => awaitUserCode(since));
}

readTurn();
awaitUserCode(realNow());
