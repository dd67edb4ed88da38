// Keeps the latest labs in the browser, so that they continue after a restart of the server. Each lab has two entries:
// its scenarios, which rarely change, and its playback, which changes every second.

const maxLabs = 20;

/** Returns a saved lab as bytes, which the server reads in parts. JSON's null if there is none. */
export function read(key, id) {
  let text = "null";
  try {
    const run = localStorage.getItem(`${key}:run:${id}`);
    const stored = localStorage.getItem(`${key}:at:${id}`);
    if (run && stored) text = `{"run":${run},"playback":${JSON.parse(stored).playback}}`;
  } catch {
    // Storage is unavailable, or the entry is damaged.
  }
  return new TextEncoder().encode(text);
}

/**
 * @param {string} key the beginning of the names of all entries
 * @param {string} id the id of the lab
 * @param {object} component implements SetRefused(isRefused)
 */
export function create(key, id, component) {
  let lastRun = null;
  let isRefused = false;

  // Another tab may have removed the scenarios to make room, so they are written again if they are missing.
  function store(isNewRun, playback) {
    const at = JSON.stringify({ savedAt: Date.now(), playback });
    if (!isNewRun && localStorage.getItem(`${key}:at:${id}`) !== null) return trySet(`${key}:at:${id}`, at);

    // Removing the others did not help a run that was refused before.
    const others = isRefused && !isNewRun ? [] : labsByAge(key).filter((other) => other !== id);
    const removed = [];
    remove(key, id);
    while (others.length >= maxLabs) removed.push(...remove(key, others.shift()));
    while (!trySet(`${key}:run:${id}`, lastRun) || !trySet(`${key}:at:${id}`, at)) {
      if (others.length === 0) {
        // No lab is given up for one that does not fit anyway.
        remove(key, id);
        for (const [name, text] of removed) trySet(name, text);
        return false;
      }
      removed.push(...remove(key, others.shift()));
    }
    return true;
  }

  return {
    /** Stores the lab. The scenarios are null if they have not changed. */
    keep(run, playback) {
      lastRun = run ?? lastRun;
      const wasRefused = isRefused;
      try {
        isRefused = !store(run !== null, playback);
      } catch {
        isRefused = true; // Storage is unavailable.
      }
      if (isRefused !== wasRefused) component.invokeMethodAsync("SetRefused", isRefused).catch(() => {});
    },
    dispose() {},
  };
}

/** Returns the ids of the saved labs, the oldest first. */
function labsByAge(key) {
  const start = `${key}:run:`;
  const savedAt = (id) => Number(/"savedAt":(\d+)/.exec(localStorage.getItem(`${key}:at:${id}`))?.[1] ?? 0);
  return Object.keys(localStorage).filter((name) => name.startsWith(start)).map((name) => name.slice(start.length))
    .sort((left, right) => savedAt(left) - savedAt(right));
}

/** Removes a lab, and returns the names and texts of its entries. */
function remove(key, id) {
  const entries = [`${key}:at:${id}`, `${key}:run:${id}`].map((name) => [name, localStorage.getItem(name)]);
  for (const [name] of entries) localStorage.removeItem(name);
  return entries.filter(([, text]) => text !== null);
}

function trySet(name, text) {
  try {
    localStorage.setItem(name, text);
    return true;
  } catch {
    return false; // Storage is full.
  }
}
