// Reads log files and pasted text for the server. Text is compressed first, because a log shrinks to about a tenth.

const filesOf = (form) => form.querySelector("[type=file]").files;

/** @returns {{name: string, size: number, saved: Date}[]} the files that the visitor chose */
export function list(form) {
  return Array.from(filesOf(form), ({ name, size, lastModified }) => ({ name, size, saved: new Date(lastModified) }));
}

/** Returns a part of a file, compressed. A file that is compressed already is returned as a whole. */
export function readPart(form, index, start, length) {
  const file = filesOf(form)[index];
  return file.name.toLowerCase().endsWith(".gz") ? file : compress(file.slice(start, start + length));
}

/** Returns the text of a field, compressed. */
export function readField(field) {
  return compress(new Blob([field.value]));
}

function compress(blob) {
  return new Response(blob.stream().pipeThrough(new CompressionStream("gzip"))).blob();
}
