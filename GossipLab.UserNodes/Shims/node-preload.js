
// Runs a node for Node.js in virtual time. It follows clock.js in one file; ShimNode.cs describes the lines.
if (!require("worker_threads").isMainThread) return;

const crypto = require("crypto");
const fs = require("fs");
const { PassThrough, Writable } = require("stream");
const { readSync, writeSync, createReadStream } = fs;
const realImmediate = setImmediate;
const realNow = Date.now;
const realWait = Atomics.wait;
const maxLoadMs = 5000;
const maxImmediates = 1000;
const maxBusyReads = 100_000;
const busyReadsPerMs = 100;
const clock = createClock(Number(process.env.GOSSIPLAB_SEED), maxImmediates);
let unread = Buffer.alloc(0); // Input that has arrived while the node was blocked.
let clockReads = 0;

// A child process would take the input of this one for its own.
process.env.NODE_OPTIONS = process.env.NODE_OPTIONS.replace(/^--require "[^"]*"/, "");

function write(text) {
  for (let bytes = Buffer.from(text); bytes.length > 0;) bytes = bytes.subarray(writeSync(1, bytes));
}

/** Waits for the next turn, sets the clock, and keeps its line if it has one. */
function readTurn() {
  const parts = [];
  do {
    const part = Buffer.allocUnsafe(4000);
    const count = readSync(0, part);
    if (count === 0) process.exit();
    parts.push(part.subarray(0, count));
  } while (parts.at(-1).at(-1) !== 10);
  const bytes = Buffer.concat(parts);
  const start = bytes.indexOf(" ") + 1;
  clock.set(Number(bytes.toString("latin1", 0, start)));
  if (start < bytes.length - 1) unread = Buffer.concat([unread, bytes.subarray(start)]);
}

/** Ends the turn, and returns in the next one. */
function awaitTurn(wake) {
  write(`\x01W${wake}\x02`);
  readTurn();
}

/** Lets time pass without the event loop: no timer fires, and input waits. */
function block(ms) {
  const until = clock.now() + Math.ceil(ms * 1000);
  while (clock.now() < until) awaitTurn(Number.isSafeInteger(until) ? until : -1);
}

/** Returns a clock that also moves for a loop that does nothing but read it. */
const moving = (read) => (...given) => {
  clockReads++;
  if (clockReads > maxBusyReads) {
    clockReads -= busyReadsPerMs;
    block(1);
  }
  return read(...given);
};

const epoch = moving(() => clock.startTime + Math.floor(clock.now() / 1000));
globalThis.Date = new Proxy(Date, {
  apply: (real) => new real(epoch()).toString(),
  construct: (real, given, target) => Reflect.construct(real, given.length > 0 ? given : [epoch()], target),
});
Date.now = epoch;
Date.prototype.constructor = Date;
if (globalThis.Intl) {
  const formats = Intl.DateTimeFormat.prototype;
  const { formatToParts } = formats;
  const format = Object.getOwnPropertyDescriptor(formats, "format").get;
  Object.defineProperty(formats, "format", { get() { return (date = epoch()) => format.call(this)(date); } });
  formats.formatToParts = function (date = epoch()) { return formatToParts.call(this, date); };
}
if (globalThis.Temporal) {
  const { Now } = Temporal;
  Now.instant = () => Temporal.Instant.fromEpochMilliseconds(epoch());
  Now.zonedDateTimeISO = (zone = Now.timeZoneId()) => Now.instant().toZonedDateTimeISO(zone);
  Now.plainDateTimeISO = (zone) => Now.zonedDateTimeISO(zone).toPlainDateTime();
  Now.plainDateISO = (zone) => Now.zonedDateTimeISO(zone).toPlainDate();
  Now.plainTimeISO = (zone) => Now.zonedDateTimeISO(zone).toPlainTime();
}

Object.defineProperty(performance, "timeOrigin", { value: clock.startTime });
performance.now = moving(() => clock.now() / 1000);
process.hrtime = Object.assign(moving(clock.hrtime), { bigint: moving(clock.hrtime.bigint) });
process.uptime = moving(clock.uptime);
require("os").uptime = process.uptime;
Object.assign(require("timers"), clock.timers);
Object.assign(require("timers/promises"), clock.promises);
AbortSignal.timeout = (ms) => clock.abortAfter(
  new AbortController(), ms, new DOMException("The operation was aborted due to timeout", "TimeoutError"));
Atomics.wait = (array, index, value, ms = Infinity) => {
  const result = realWait(array, index, value, 0);
  if (result === "timed-out") block(ms);
  return result;
};

/** Returns a function that gives its result to a callback if its last argument is one. */
const withCallback = (create) => (...given) => {
  if (typeof given.at(-1) !== "function") return create(...given);
  process.nextTick(given.at(-1), null, create(...given.slice(0, -1)));
};

function fillPart(array, offset = 0, size = undefined) {
  const unit = array.BYTES_PER_ELEMENT ?? 1;
  const length = size === undefined ? array.byteLength - offset * unit : size * unit;
  clock.fillRandomly(new Uint8Array(array.buffer ?? array, (array.byteOffset ?? 0) + offset * unit, length));
  return array;
}

Object.assign(crypto.webcrypto, { randomUUID: clock.randomUUID, getRandomValues: clock.fillRandomly });
Object.assign(crypto, {
  randomUUID: clock.randomUUID,
  randomUUIDv7: clock.randomUUIDv7,
  randomBytes: withCallback((size) => clock.fillRandomly(Buffer.alloc(size))),
  randomInt: withCallback(clock.randomInt),
  randomFill: withCallback(fillPart),
  randomFillSync: fillPart,
});

const streamOf = (fd, format) => Object.assign(new Writable({
  write(bytes, _, done) {
    write(format(bytes));
    done();
  },
}), { fd });
const input = Object.assign(new PassThrough(), { fd: 0, ref: () => input, unref: () => input });
Object.defineProperties(process, {
  stdin: { value: input },
  stdout: { value: streamOf(1, (bytes) => bytes) },
  stderr: { value: streamOf(2, (bytes) => `\x01L${bytes}\x02`) },
});
fs.createReadStream = (path, options) => {
  if (path !== "/dev/stdin" && options?.fd !== 0) return createReadStream(path, options);
  const encoding = typeof options === "string" ? options : options?.encoding;
  return encoding ? input.setEncoding(encoding) : input;
};
fs.readSync = (file, buffer, ...more) => {
  if (file !== 0) return readSync(file, buffer, ...more);
  const place = typeof more[0] === "number" ? { offset: more[0], length: more[1] } : more[0];
  const { offset = 0, length = buffer.byteLength - offset } = place ?? {};
  clockReads = 0;
  while (unread.length === 0) awaitTurn(-1);
  const count = unread.copy(buffer, offset, 0, Math.min(length, unread.length));
  unread = unread.subarray(count);
  return count;
};
require("module").syncBuiltinESMExports();

// Node.js 26.15 reads and writes whole files with jobs that it does not list among its active resources.
const fileJobs = new Set();
require("async_hooks").createHook({
  trackPromises: false,
  init(id, type, _, resource) {
    if (type.startsWith("FS") && resource.constructor.name.endsWith("Job")) fileJobs.add(id);
  },
  before: (id) => fileJobs.delete(id),
}).enable();

// Nor does it list the calls of Web Crypto, such as the digests of a Merkle tree.
let cryptoJobs = 0;
const subtle = SubtleCrypto.prototype;
for (const name of Object.keys(subtle)) {
  const start = subtle[name];
  subtle[name] = function (...given) {
    cryptoJobs++;
    return start.apply(this, given).finally(() => cryptoJobs--);
  };
}

// Such work runs on other threads, as does that for a log or import(). It takes no virtual time.
const isWorking = () => fileJobs.size > 0 || cryptoJobs > 0
  || process.getActiveResourcesInfo().some((kind) => /^(FS|Close|FileHandleClose)Req/.test(kind));

function endTurn() {
  realImmediate(() => realImmediate(endTurn));
  if (isWorking()) return;
  clockReads = 0;
  if (unread.length === 0) awaitTurn(clock.next());
  if (unread.length === 0) return clock.fire();
  const lines = unread;
  unread = Buffer.alloc(0);
  input.write(lines);
}

// An ES module is loaded in the background. It is ready when it listens, or when it waits for a timer.
function awaitUserCode(since) {
  const isReady = input.listenerCount("data") + input.listenerCount("readable") > 0 || clock.next() >= 0;
  realImmediate(isReady || realNow() - since > maxLoadMs ? endTurn : () => awaitUserCode(since));
}

readTurn();
awaitUserCode(realNow());
