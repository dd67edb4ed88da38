// Timers and Math.random in virtual time, for the interpreter and for Node.js. Times are microseconds.
function createClock(seed) {
  const queue = []; // The timers that are not stopped, the next one last.
  let now = 0;
  let lastId = 0;
  let state = seed >>> 0;

  function insert(timer) {
    let low = 0;
    for (let high = queue.length; low < high;) {
      const middle = (low + high) >> 1;
      if (queue[middle].due > timer.due) low = middle + 1;
      else high = middle;
    }
    queue.splice(low, 0, timer);
  }

  function stop(handle) {
    const place = handle instanceof Timer ? queue.lastIndexOf(handle) : queue.findIndex((one) => one.id === handle);
    if (place >= 0) queue.splice(place, 1);
  }

  class Timer {
    constructor(action, delay, repeats, values) {
      if (typeof action !== "function") throw new TypeError("The first argument of a timer must be a function");
      Object.assign(this, { id: ++lastId, action, delay, repeats, values, due: now + delay });
      insert(this);
    }

    ref() { return this; }
    unref() { return this; }
    valueOf() { return this.id; }

    refresh() {
      stop(this);
      this.due = now + this.delay;
      insert(this);
      return this;
    }
  }

  // As in Node.js, a delay that is not 1 to 2^31-1 ms becomes 1 ms.
  const delayOf = (ms) => (ms >= 1 && ms < 2 ** 31 ? Math.floor(ms) : 1) * 1000;
  const timers = {
    setTimeout: (action, ms, ...values) => new Timer(action, delayOf(ms), false, values),
    setInterval: (action, ms, ...values) => new Timer(action, delayOf(ms), true, values),
    setImmediate: (action, ...values) => new Timer(action, 0, false, values),
    clearTimeout: stop,
    clearInterval: stop,
    clearImmediate: stop,
  };
  Object.assign(globalThis, timers);

  // A Weyl sequence through the finalizer of MurmurHash3.
  Math.random = () => {
    state = (state + 0x9e3779b9) >>> 0;
    let bits = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };

  const digit = (mark) => (mark === "x" ? Math.floor(Math.random() * 16) : 8 + Math.floor(Math.random() * 4));
  const hrtime = (before = [0, 0]) => {
    const nanoseconds = now * 1000 - before[0] * 1e9 - before[1];
    return [Math.floor(nanoseconds / 1e9), nanoseconds % 1e9];
  };
  hrtime.bigint = () => BigInt(now) * 1000n;

  return {
    timers,
    hrtime,
    sleep: (ms, value) => new Promise((resolve) => timers.setTimeout(resolve, ms, value)),
    randomUUID: () => "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replace(/[xy]/g, (mark) => digit(mark).toString(16)),
    now: () => now,
    set(time) { now = time; },

    /** Returns the time of the next timer; -1 if there is none. */
    next: () => (queue.length > 0 ? queue[queue.length - 1].due : -1),

    /** Fires at most one timer, so that its promises settle before the next one. */
    fire() {
      if (queue.length === 0 || queue[queue.length - 1].due > now) return;
      const timer = queue.pop();
      if (timer.repeats) timer.refresh();
      timer.action(...timer.values);
    },
  };
}
