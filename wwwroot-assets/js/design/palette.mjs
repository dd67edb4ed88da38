// Drags the tools of the palette onto the canvas, by mouse or by touch. The server hears only of the drop.
const minDistance = 6; // A shorter move is a press.

/**
 * Moves a tool with the pointer until it is released.
 * @param {PointerEvent} press the event that may start a drag
 * @param {HTMLElement} stage contains the canvas
 * @param {(tool: string, x: number, y: number) => void} drop gets the point relative to the stage
 */
export function dragTool(press, stage, drop) {
  if (!(press.target instanceof Element)) return;
  /** @type {HTMLElement | null} */
  const tool = press.target.closest("[data-tool]");
  if (!tool || press.button !== 0) return;
  let isDragged = false;
  tool.setPointerCapture(press.pointerId);
  tool.onpointermove = (move) => {
    const right = move.clientX - press.clientX;
    const down = move.clientY - press.clientY;
    isDragged ||= Math.hypot(right, down) >= minDistance;
    tool.classList.toggle("dragged", isDragged);
    tool.style.translate = isDragged ? `${right}px ${down}px` : "";
  };
  tool.onpointerup = (release) => {
    const box = stage.getBoundingClientRect();
    const x = release.clientX - box.left;
    const y = release.clientY - box.top;
    if (isDragged && x >= 0 && x <= box.width && y >= 0 && y <= box.height) {
      stage.focus();
      drop(tool.dataset.tool, x, y);
    }
  };
  tool.onlostpointercapture = () => {
    tool.onpointermove = null;
    tool.onpointerup = null;
    tool.classList.remove("dragged");
    tool.style.translate = "";
  };
  // The browser ends a drag with a click. A click by keyboard has no count.
  tool.onclick = (click) => {
    if (isDragged && click.detail > 0) click.stopPropagation();
  };
}
