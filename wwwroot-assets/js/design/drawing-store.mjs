// Keeps the current drawing in the browser, so that a reload or a lost connection does not lose it.

const nothing = "null"; // A stream has at least one byte.
const edited = "edited"; // Marks an address whose cluster was changed. The stored drawing replaces that cluster.

function isUnchangedLink(address) {
  return address.search !== "" && !address.searchParams.has(edited);
}

/**
 * Returns the stored scenario file; JSON's null if there is none, or if the address names another cluster. It is
 * returned as bytes, because a stream has no size limit, unlike a message.
 */
export function read(key) {
  let text = nothing;
  try {
    if (!isUnchangedLink(new URL(location.href))) text = localStorage.getItem(key) || nothing;
  } catch {
    // Storage is unavailable.
  }
  return new TextEncoder().encode(text);
}

/** Stores a scenario file, so that a reload of the editor's page shows it. */
export function keep(key, text, page) {
  try {
    localStorage.setItem(key, text);
    const address = new URL(location.href);
    if (address.pathname === page && isUnchangedLink(address)) {
      address.searchParams.set(edited, "1");
      history.replaceState(history.state, "", address);
    }
  } catch {
    // Storage is full or unavailable. The drawing lasts until the page is left.
  }
}
