// What the frame around a stage does in the dashboard and on the static site: its legend, and its list of nodes.

/** Tells the style sheet the greatest height that the legend has had at its present width. */
export function keepLegendHeight(frame) {
  let width = 0;
  const sizes = new ResizeObserver(([{ contentRect }]) => {
    const tallest = contentRect.width === width ? contentRect.height : 0;
    width = contentRect.width;
    // A change of size within this callback would be reported as an error.
    requestAnimationFrame(() => frame.style.setProperty("--tallest", `${tallest}px`));
  });
  sizes.observe(frame.querySelector("[data-testid=legend]"));
  return sizes;
}

const arrows = { ArrowLeft: "left", ArrowRight: "right", ArrowUp: "up", ArrowDown: "down" };

/** Makes one node of the list a tab stop; arrow keys move from it to the nearest node in their direction. */
export function followNodes(frame, stage, wantMenu) {
  const buttons = () => [...frame.querySelectorAll("[data-node]")];

  function onFocus(event) {
    const button = event.target.closest("[data-node]");
    if (!button) return;
    for (const other of buttons()) other.tabIndex = other === button ? 0 : -1;
    stage.focus(button.matches(":focus-visible") ? Number(button.dataset.node) : null);
  }

  function onBlur() {
    stage.focus(null);
  }

  function onKey(event) {
    const button = event.target.closest("[data-node]");
    const direction = arrows[event.key];
    if (!button || !direction || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const next = stage.neighbor(Number(button.dataset.node), direction);
    frame.querySelector(`[data-node="${next}"]`)?.focus();
  }

  function onMenu(event) {
    const button = event.target.closest("[data-node]");
    if (!button) return;
    event.preventDefault();
    wantMenu(Number(button.dataset.node));
  }

  frame.addEventListener("focusin", onFocus);
  frame.addEventListener("focusout", onBlur);
  frame.addEventListener("keydown", onKey);
  frame.addEventListener("contextmenu", onMenu);
  return {
    dispose() {
      frame.removeEventListener("focusin", onFocus);
      frame.removeEventListener("focusout", onBlur);
      frame.removeEventListener("keydown", onKey);
      frame.removeEventListener("contextmenu", onMenu);
    },
  };
}
