// As much of Node.js as a node needs. This is the body of a function of `host`, after clock.js; see ScriptNode.cs.
const clock = createClock(host.seed);
const listeners = { line: [], data: [] };
const nothing = () => {};

function emitter(event, more) {
  const self = {
    on(name, listener) {
      if (name === event) listeners[event].push(listener);
      return self;
    },
    ...more,
  };
  return self;
}

function readLines() {
  const lines = [];
  let wake = nothing;
  listeners.line.push((line) => {
    lines.push(line);
    wake();
  });
  return {
    async next() {
      while (lines.length === 0) await new Promise((resolve) => { wake = resolve; });
      return { value: lines.shift(), done: false };
    },
  };
}

function show(value) {
  if (typeof value !== "object" || value === null || value instanceof Error) return String(value);
  try {
    return JSON.stringify(value, (_, part) => (part instanceof Set || part instanceof Map ? [...part] : part));
  } catch {
    return String(value);
  }
}

const format = (...values) => values.map(show).join(" ");
const printer = (write) => (...values) => write(format(...values) + "\n");
const stream = (write) => emitter(null, { write: (text) => { write(String(text)); return true; } });
const later = (action, ...values) => { Promise.resolve().then(() => action(...values)); };
const [out, log] = [printer(host.write), printer(host.log)];

class AbortSignal {
  aborted = false;
  listeners = new Set();

  static timeout(ms) {
    const reason = Object.assign(new Error("The operation was aborted due to timeout"), { name: "TimeoutError" });
    return clock.abortAfter(new AbortController(), ms, reason);
  }

  addEventListener(_, listener) { this.listeners.add(listener); }
  removeEventListener(_, listener) { this.listeners.delete(listener); }
  throwIfAborted() { if (this.aborted) throw this.reason; }
}

class AbortController {
  signal = new AbortSignal();

  abort(reason = Object.assign(new Error("This operation was aborted"), { name: "AbortError" })) {
    const { signal } = this;
    if (signal.aborted) return;
    Object.assign(signal, { aborted: true, reason });
    for (const listener of [signal.onabort, ...signal.listeners]) listener?.({ type: "abort", target: signal });
  }
}

function promisify(action) {
  return action[Symbol.for("nodejs.util.promisify.custom")] ?? function (...values) {
    return new Promise((resolve, reject) => {
      action.call(this, ...values, (error, value) => (error ? reject(error) : resolve(value)));
    });
  };
}

/** Copies data deeply. `copies` has the objects that are done, so that cycles and shared parts are kept. */
function clone(value, copies) {
  if (typeof value === "function" || typeof value === "symbol") {
    throw Object.assign(new Error(`A ${typeof value} could not be cloned.`), { name: "DataCloneError" });
  }
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof Date || value instanceof RegExp || ArrayBuffer.isView(value)) return new value.constructor(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (value instanceof Error) return Object.assign(new Error(value.message), { name: value.name });
  const Kind = [Map, Set, Array].find((kind) => value instanceof kind) ?? Object;
  const copy = new Kind();
  copies.set(value, copy);
  if (Kind === Map) value.forEach((part, key) => copy.set(clone(key, copies), clone(part, copies)));
  else if (Kind === Set) value.forEach((part) => copy.add(clone(part, copies)));
  else for (const [key, part] of Object.entries(value)) copy[key] = clone(part, copies);
  return copy;
}

function assert(holds, ...values) {
  if (!holds) log(values.length > 0 ? "Assertion failed:" : "Assertion failed", ...values);
}

Object.assign(globalThis, {
  AbortController,
  AbortSignal,
  global: globalThis,
  console: { log: out, info: out, debug: out, warn: log, error: log, assert },
  performance: { now: () => clock.now() / 1000, timeOrigin: clock.startTime },
  crypto: {
    randomUUID: clock.randomUUID,
    randomUUIDv7: clock.randomUUIDv7,
    randomInt: clock.randomInt,
    getRandomValues: clock.fillRandomly,
  },
  queueMicrotask: later,
  structuredClone: (value) => clone(value, new Map()),
  process: emitter(null, {
    stdin: emitter("data", { resume: nothing, setEncoding: nothing }),
    stdout: stream(host.write),
    stderr: stream(host.log),
    argv: ["node", host.main],
    env: {},
    hrtime: clock.hrtime,
    uptime: clock.uptime,
    nextTick: later,
    exit: (code) => host.exit(code ?? 0),
  }),
});

const builtIn = {
  readline: { createInterface: () => emitter("line", { close: nothing, [Symbol.asyncIterator]: readLines }) },
  process,
  crypto,
  perf_hooks: { performance },
  timers: { ...clock.timers, promises: clock.promises },
  "timers/promises": clock.promises,
  util: { format, inspect: show, promisify },
};
const modules = new Map();

function load(path) {
  if (!modules.has(path)) {
    const run = host.load(path);
    if (!run) throw new Error(`Cannot find module '${path}'. A script in the browser is one file.`);
    modules.set(path, { exports: {} });
    const folder = path.slice(0, path.lastIndexOf("/") + 1);
    const require = (name) => {
      const plain = String(name).replace(/^node:/, "");
      if (Object.hasOwn(builtIn, plain)) return builtIn[plain];
      if (plain.startsWith(".")) return load(folder + plain.replace(/^\.\//, "").replace(/\.js$/, "") + ".js");
      throw new Error(`Scripts have no module '${name}', only ${Object.keys(builtIn).join(", ")}.`);
    };
    require.main = modules.get(host.main);
    run(modules.get(path).exports, require, modules.get(path));
  }
  return modules.get(path).exports;
}

return {
  next: clock.next,
  turn(now, line) {
    clock.set(now);
    if (modules.size === 0) return load(host.main);
    if (line === null) return clock.fire();
    for (const listener of listeners.line) listener(line);
    for (const listener of listeners.data) listener(line + "\n");
  },
};
