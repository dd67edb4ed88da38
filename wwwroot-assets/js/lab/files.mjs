// Copies text to the clipboard, saves it as a file, and reads long text from a field.

/** @returns {Promise<boolean>} whether the text is on the clipboard */
export async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the text of a field as bytes, which .NET receives as a stream. The field is null if a second click arrives
 * after the first one has closed its dialog.
 */
export function read(field) {
  return new TextEncoder().encode(field?.value || "\n"); // A stream has at least one byte.
}

/** Saves a text as a file with the given name. */
export function save(name, text, type) {
  const address = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  document.body.append(link);
  link.click();
  link.remove();
  setTimeout(() => URL.revokeObjectURL(address), 1000);
}
