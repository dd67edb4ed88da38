// Keeps the current drawing in the browser, so that a reload or a lost connection does not lose it.

const nothing = "null";

// Changes to the cluster of a link belong to that link and this tab. They do not replace the visitor's own drawing.
const storageOf = (query) => query === "" ? localStorage : sessionStorage;

/**
 * Returns the stored scenario file; JSON's null if there is none. It is returned as bytes, which the server reads
 * in parts.
 */
export function read(key, query) {
  let text = nothing;
  try {
    text = storageOf(query).getItem(key + query) || nothing;
  } catch {
    // Storage is unavailable.
  }
  return new TextEncoder().encode(text);
}

/** Stores a scenario file, so that a reload of the editor's page shows it. Returns whether that was refused. */
export function keep(key, query, text) {
  try {
    storageOf(query).setItem(key + query, text);
    return false;
  } catch {
    return true; // Storage is full or unavailable. The drawing lasts until the page is left.
  }
}
