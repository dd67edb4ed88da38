// Stores the lesson files of a visitor in the browser. If storage is unavailable or its data is invalid, there are
// none.
function listOf(key) {
  try {
    const kept = JSON.parse(localStorage.getItem(key) ?? "[]");
    return Array.isArray(kept) ? kept.filter((text) => typeof text === "string") : [];
  } catch {
    return [];
  }
}

/** Returns all files as the bytes of a JSON list. The server reads them in parts that fit into a message. */
export const read = (key) => new TextEncoder().encode(JSON.stringify(listOf(key)));

/** Adds a file at the end of the list and removes the file that it replaces. Returns whether that was refused. */
export function keep(key, text, former) {
  const kept = listOf(key).filter((other) => other !== text && other !== former);
  try {
    localStorage.setItem(key, JSON.stringify([...kept, text]));
    return false;
  } catch {
    return true; // The storage is full. The lesson remains available until the page is left.
  }
}

/** Deletes all files. */
export function forget(key) {
  try {
    localStorage.removeItem(key);
  } catch {
    // Storage is unavailable, so there is nothing to delete.
  }
}
