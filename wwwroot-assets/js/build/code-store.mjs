// Keeps the code of each challenge in this browser, its last failure, and which challenges were passed.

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

/**
 * Returns the visitor's code for a challenge, or else for an earlier one, or else the starter.
 * @param {string} prefix
 * @param {string} name
 * @param {{starter: string, earlier: string[], takesDrafts: boolean}} start see StartingCode.cs
 */
export function findCode(prefix, name, { starter, earlier, takesDrafts }) {
  const keys = earlier.flatMap((other) => (takesDrafts ? [`passed-${other}`, other] : [`passed-${other}`]));
  return [name, ...keys].map((key) => get(`${prefix}-${key}`)).find((code) => code !== null) ?? starter;
}

/** Keeps the scenario of the last failure of a challenge, or null for none. Returns whether the browser has kept it. */
export function keepFailure(prefix, name, scenario) {
  keep(`${prefix}-failure-${name}`, ""); // If the new one is refused, the old one must not come back.
  return keep(`${prefix}-failure-${name}`, scenario ?? "");
}

/** Returns the scenario of the last failure of a challenge as bytes; none if there is none. */
export function read(prefix, name) {
  return new TextEncoder().encode(get(`${prefix}-failure-${name}`) ?? "");
}
