// Shows the value of the curve under the pointer. It is read from the drawn path, without a request to the server.
const width = 1000;
const height = 100;

/** Returns the height of a step path at an x coordinate. The path is "M x y" followed by pairs of "H x" and "V y". */
export function valueAt(path, x) {
  let y = null;
  for (const [, verb, first, second] of path.matchAll(/([MHV])([-\d.]+)(?: ([-\d.]+))?/g)) {
    if (verb === "M") {
      if (Number(first) > x) return null;
      y = Number(second);
    } else if (verb === "V") {
      y = Number(first);
    } else if (Number(first) > x) {
      return y;
    }
  }
  return null;
}

/** Follows the pointer over a drawing and shows the value in an element. */
export function create(drawing, readout) {
  if (!drawing) return { dispose() {} }; // The table has replaced the drawing in the meantime.
  const cursor = drawing.querySelector(".cursor");

  function follow(event) {
    const box = drawing.getBoundingClientRect();
    const x = (event.clientX - box.left) / box.width * width;
    const y = valueAt(drawing.querySelector(".line").getAttribute("d"), x);
    if (y === null) {
      leave();
      return;
    }
    const nodes = Number(drawing.dataset.nodes);
    const seconds = x / width * Number(drawing.dataset.last);
    cursor.setAttribute("d", `M${x.toFixed(1)} 0V${height}`);
    readout.textContent = `${seconds.toFixed(2)} s: ${Math.round((height - y) / height * nodes)} of ${nodes}`;
  }

  function leave() {
    cursor.setAttribute("d", "");
    readout.textContent = "";
  }

  drawing.addEventListener("pointermove", follow);
  drawing.addEventListener("pointerleave", leave);
  return {
    dispose() {
      drawing.removeEventListener("pointermove", follow);
      drawing.removeEventListener("pointerleave", leave);
    },
  };
}
