// Keeps the code of each challenge in this browser, its last failure, and which challenges were passed.

/** A longer text might not fit into one message to the server. A shrunk failure has about 2,000 characters. */
const MaxFailureLength = 12_000;

function get(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null; // Storage is unavailable.
  }
}

/** @returns {boolean} whether the browser has kept the text */
export function keep(key, text) {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Returns the names among the given ones whose challenge was passed. */
export function findPassed(prefix, names) {
  return names.filter((name) => get(`${prefix}-passed-${name}`) !== null);
}

/** Notes that a challenge was passed, and with which code. */
export function notePassed(prefix, name, code) {
  keep(`${prefix}-passed-${name}`, code);
}

/** Returns the visitor's code for a challenge, or else the code that passed the one before; null if there is none. */
export function findCode(prefix, name, before) {
  return get(`${prefix}-${name}`) ?? (before ? get(`${prefix}-passed-${before}`) : null);
}

/** Keeps the scenario of the last failure of a challenge; null if there is none. */
export function keepFailure(prefix, name, scenario) {
  keep(`${prefix}-failure-${name}`, scenario ?? "");
}

/** Returns the scenario of the last failure of a challenge; null if there is none. */
export function findFailure(prefix, name) {
  const scenario = get(`${prefix}-failure-${name}`);
  return scenario && scenario.length <= MaxFailureLength ? scenario : null;
}
