// Timers and Math.random in virtual time, for the interpreter and for Node.js. Times are microseconds.
// After maxImmediates calls of setImmediate from one another, each further one takes 1 ms.
function createClock(seed, maxImmediates = Infinity) {
  const startTime = 1_700_000_000_000; // Milliseconds since 1970.
  const queue = []; // The timers that are not stopped, the next one last.
  let now = 0;
  let lastId = 0;
  let state = seed >>> 0;
  let immediates = 0; // Length of the chain of immediates that has led to this turn.
  let lastNanoseconds = -1;

  function insert(timer) {
    let low = 0;
    for (let high = queue.length; low < high;) {
      const middle = (low + high) >> 1;
      if (queue[middle].due > timer.due) low = middle + 1;
      else high = middle;
    }
    queue.splice(low, 0, timer);
  }

  function remove(timer) {
    const place = queue.lastIndexOf(timer);
    if (place >= 0) queue.splice(place, 1);
  }

  function stop(handle) {
    const timer = handle instanceof Timer ? handle : queue.find((one) => one.id === Number(handle));
    timer?.close();
  }

  class Timer {
    constructor(action, delay, repeats, values) {
      if (typeof action !== "function") throw new TypeError("The first argument of a timer must be a function");
      Object.assign(this, { id: ++lastId, action, delay, repeats, values, due: now + delay });
      insert(this);
    }

    ref() { return Object.assign(this, { isUnreferenced: false }); }
    unref() { return Object.assign(this, { isUnreferenced: true }); }
    hasRef() { return !this.isUnreferenced; }
    [Symbol.toPrimitive]() { return this.id; }
    [Symbol.dispose ?? "dispose"]() { this.close(); }

    close() {
      this.isClosed = true;
      remove(this);
      return this;
    }

    refresh() {
      if (this.isClosed) return this;
      remove(this);
      this.due = now + this.delay;
      insert(this);
      return this;
    }
  }

  // As in Node.js, a delay that is not 1 to 2^31-1 ms becomes 1 ms.
  const delayOf = (ms) => (ms >= 1 && ms < 2 ** 31 ? Math.floor(ms) : 1) * 1000;
  const startImmediate = (action, ...values) =>
    Object.assign(new Timer(action, immediates < maxImmediates ? 0 : 1000, false, values), { chain: immediates + 1 });
  const timers = {
    setTimeout: (action, ms, ...values) => new Timer(action, delayOf(ms), false, values),
    setInterval: (action, ms, ...values) => new Timer(action, delayOf(ms), true, values),
    setImmediate: startImmediate,
    clearTimeout: stop,
    clearInterval: stop,
    clearImmediate: stop,
  };
  Object.assign(globalThis, timers);

  const abortError = (signal) => Object.assign(
    new Error("The operation was aborted"), { name: "AbortError", code: "ABORT_ERR", cause: signal.reason });

  /** Returns the promise of the timer that `start` sets. A signal rejects it. */
  const promiseOf = (start, value, { signal } = {}) => new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const timer = start(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    });
    function abort() {
      timer.close();
      reject(abortError(signal));
    }
    signal?.addEventListener("abort", abort, { once: true });
  });

  const promises = {
    setTimeout: (ms, value, options) => promiseOf((done) => timers.setTimeout(done, ms), value, options),
    setImmediate: (value, options) => promiseOf(startImmediate, value, options),
    setInterval(ms, value, options) {
      let due;
      return {
        [Symbol.asyncIterator]() { return this; },
        next() {
          due = (due ?? now) + delayOf(ms);
          const start = (done) => new Timer(done, Math.max(due - now, 0), false, []);
          return promiseOf(start, { value, done: false }, options);
        },
        return: () => Promise.resolve({ value: undefined, done: true }),
      };
    },
    scheduler: {
      wait: (ms, options) => promises.setTimeout(ms, undefined, options),
      yield: () => promises.setImmediate(),
    },
  };
  timers.setTimeout[Symbol.for("nodejs.util.promisify.custom")] = promises.setTimeout;
  timers.setImmediate[Symbol.for("nodejs.util.promisify.custom")] = promises.setImmediate;

  // A Weyl sequence through the finalizer of MurmurHash3.
  Math.random = () => {
    state = (state + 0x9e3779b9) >>> 0;
    let bits = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };

  const digit = (mark) => (mark === "x" ? Math.floor(Math.random() * 16) : 8 + Math.floor(Math.random() * 4));
  const fillDigits = (pattern) => pattern.replace(/[xy]/g, (mark) => digit(mark).toString(16));

  // RFC 9562, section 5.7: the time in milliseconds, and then random digits.
  function randomUUIDv7() {
    const time = (startTime + Math.floor(now / 1000)).toString(16).padStart(12, "0");
    return fillDigits(`${time.slice(0, 8)}-${time.slice(8)}-7xxx-yxxx-xxxxxxxxxxxx`);
  }

  // A real clock moves between two requests, and ids are made of its nanoseconds.
  function readNanoseconds() {
    lastNanoseconds = Math.max(now * 1000, lastNanoseconds + 1);
    return lastNanoseconds;
  }

  function fillRandomly(array) {
    const bytes = new Uint8Array(array.buffer ?? array, array.byteOffset, array.byteLength);
    for (let place = 0; place < bytes.length; place++) bytes[place] = Math.random() * 256;
    return array;
  }

  function randomInt(from, to) {
    if (to === undefined) return randomInt(0, from);
    return from + Math.floor((Math.random() + Math.floor(Math.random() * 2 ** 20) / 2 ** 52) * (to - from));
  }

  const hrtime = (before = [0, 0]) => {
    const nanoseconds = readNanoseconds() - before[0] * 1e9 - before[1];
    return [Math.floor(nanoseconds / 1e9), nanoseconds % 1e9];
  };
  hrtime.bigint = () => BigInt(readNanoseconds());

  return {
    timers,
    hrtime,
    promises,
    fillRandomly,
    randomInt,
    randomUUIDv7,
    startTime,
    uptime: () => now / 1e6,
    randomUUID: () => fillDigits("xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx"),
    now: () => now,

    set(time) {
      now = time;
      immediates = 0;
    },

    /** Returns the signal of a controller, which is aborted after a time. */
    abortAfter(controller, ms, reason) {
      timers.setTimeout(() => controller.abort(reason), ms);
      return controller.signal;
    },

    /** Returns the time of the next timer; -1 if there is none. */
    next: () => (queue.length > 0 ? queue[queue.length - 1].due : -1),

    /** Fires at most one timer, so that its promises settle before the next one. */
    fire() {
      if (queue.length === 0 || queue[queue.length - 1].due > now) return;
      const timer = queue.pop();
      immediates = timer.chain ?? 0;
      if (timer.repeats) timer.refresh();
      timer.action(...timer.values);
    },
  };
}
