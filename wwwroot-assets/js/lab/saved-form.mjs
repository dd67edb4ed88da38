// Keeps the named fields of a form for this tab, so that a reload does not lose them. The browser reads them itself:
// what is typed while the server restarts never reaches the server. Configurations can contain keys, so they are not
// kept after the tab is closed.

/** Returns the fields that were left at this address, as the bytes of a JSON object; JSON's null if there are none. */
export function read(key) {
  let fields = null;
  try {
    const saved = JSON.parse(sessionStorage.getItem(key));
    if (saved?.queries.includes(location.search)) fields = saved.fields;
  } catch {
    // Storage is unavailable, or the entry is damaged.
  }
  return new TextEncoder().encode(JSON.stringify(fields));
}

/** Stores the fields of a form when its page is reloaded or left. */
export function create(key, form) {
  function keep(...queries) {
    // A select shows the label of its value.
    const fields = Object.fromEntries([...form.querySelectorAll("[name]")].map((field) =>
      [field.name, field.type === "number" && field.value === "" ? null : field.dataset.value ?? field.value]));
    try {
      sessionStorage.setItem(key, JSON.stringify({ queries, fields }));
    } catch {
      // Storage is full or unavailable.
    }
  }

  const openedWith = location.search;
  const onHide = () => keep(location.search);
  addEventListener("pagehide", onHide);
  // The browser cannot point at an invalid field that is folded away.
  form?.addEventListener("invalid", (event) => event.target.closest("details")?.toggleAttribute("open", true), true);
  form?.toggleAttribute("data-kept", true);
  return {
    dispose() {
      removeEventListener("pagehide", onHide);
      if (form) keep("", openedWith); // For a link and for "Back". The address is already that of the next page.
    },
  };
}
