// Prepares the canvas of the topology editor. Z.Blazor.Diagrams leaves some things to the page; they are handled here.
import { listen } from "./keys.mjs";
import { dragTool } from "./palette.mjs";

const diagramScript = "_content/Z.Blazor.Diagrams/script.min.js";
const wide = matchMedia("(min-width: 1024px)");

/** The script of the package declares globals, so it cannot be imported as a module. Only this page needs it. */
function loadScript() {
  return new Promise((done, failed) => {
    if ("ZBlazorDiagrams" in window) {
      done();
      return;
    }
    const script = document.createElement("script");
    script.src = diagramScript;
    script.onload = done;
    script.onerror = () => failed(new Error(`${diagramScript} could not be loaded`));
    document.head.append(script);
  });
}

/** Corrects how the canvas reacts to the pointer. Returns a function that ends it. */
function correctPointer(stage) {
  // The package measures the canvas when the window scrolls. The canvas also moves when something above it changes.
  // A touch captures the pointer, and a new link would always end where it started.
  const press = (event) => {
    window.dispatchEvent(new Event("scroll"));
    if (event.target.hasPointerCapture?.(event.pointerId)) event.target.releasePointerCapture(event.pointerId);
  };
  // Without a pressed button, the server does not need to know where the mouse is, and never what it is over.
  const filter = (event) => {
    const isUnused = event.buttons === 0 || event.type.startsWith("mouse");
    if (isUnused && event.target instanceof Node && stage.contains(event.target)) {
      event.stopImmediatePropagation();
    }
  };
  // The wheel zooms the diagram, and the page stays where it is.
  const hold = (event) => {
    if (stage.dataset.mode === "diagram") event.preventDefault();
  };
  const moves = ["pointermove", "mouseenter", "mouseleave", "pointerleave"];

  stage.addEventListener("pointerdown", press, true);
  stage.addEventListener("wheel", hold, { passive: false });
  for (const name of moves) window.addEventListener(name, filter, true);
  return () => {
    stage.removeEventListener("pointerdown", press, true);
    stage.removeEventListener("wheel", hold);
    for (const name of moves) window.removeEventListener(name, filter, true);
  };
}

/** Moves the focus to the first field of the selected item in the table. */
function edit() {
  /** @type {HTMLElement | null} */
  const field = document.querySelector("tr.chosen :is(input, select)");
  field?.focus();
  if (field instanceof HTMLInputElement) field.select();
}

/** Scrolls the table to an item that was selected on the canvas. Returns a function that ends it. */
function followSelection(stage) {
  let shown;
  const observer = new MutationObserver(() => {
    const row = [...document.querySelectorAll("tr.chosen")].at(-1);
    if (row !== shown && wide.matches && !row?.closest("table").contains(document.activeElement)) {
      row?.scrollIntoView({ block: "nearest" });
    }
    shown = row;
  });
  const panel = stage.closest(".design")?.querySelector(".panel");
  if (panel) observer.observe(panel, { subtree: true, childList: true, attributeFilter: ["class"] });
  return () => observer.disconnect();
}

/** Handles the palette, and the field that renames an item. Returns a function that ends it. */
function handleTools(stage, component) {
  const call = (...values) => component.invokeMethodAsync(...values).catch(() => {});
  const end = new AbortController();
  const on = (target, name, handle) => target.addEventListener(name, handle, { signal: end.signal });
  let oldName = "";

  on(document, "pointerdown", (press) => dragTool(press, stage, (...place) => call("Drop", ...place)));
  // There is no "dblclick" if the shape is selected, and so replaced, while the button is down.
  on(stage, "mouseup", ({ target, detail, button }) => {
    if (detail !== 2 || button !== 0) return;
    if (target?.closest(".diagram-node")) call("BeginRename");
    if (target?.closest(".diagram-link")) edit();
  });
  on(stage, "focusin", ({ target }) => {
    oldName = target.value;
    target.select?.();
  });
  on(stage, "keydown", (event) => {
    if (event.key === "F2") call("BeginRename");
    if (!event.target.matches("input") || event.isComposing || !["Enter", "Escape"].includes(event.key)) return;
    if (event.key === "Escape") event.target.value = oldName;
    event.preventDefault();
    stage.focus();
  });
  return () => end.abort();
}

/**
 * Shows the diagram on a wide screen, and handles pointer and keys.
 * @param {HTMLElement} stage contains the canvas
 * @param {string[]} chords the keys of the shortcuts
 * @param {object} component implements ShowDiagram(isWide), KeyPressed(chord), BeginRename() and Drop(tool, x, y)
 */
export async function open(stage, chords, component) {
  if (!stage) return { dispose() {} }; // The visitor has left the page.
  const show = async () => {
    if (wide.matches) await loadScript();
    await component.invokeMethodAsync("ShowDiagram", wide.matches).catch(() => {});
  };
  const ends = [
    correctPointer(stage), listen(chords, component, stage), handleTools(stage, component), followSelection(stage),
  ];
  wide.addEventListener("change", show);
  await show();
  return {
    dispose() {
      wide.removeEventListener("change", show);
      for (const end of ends) end();
    },
  };
}
