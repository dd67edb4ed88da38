// Handles pointer and keyboard input on the timeline. The playhead follows the pointer at once; the run follows as fast
// as it can. While one request is pending, only the newest of the later ones is kept.

/** Returns the step that a key requests: a share of the timeline or one event; null for other keys. */
export function stepOf(event) {
  let way = 0;
  if (event.key === "ArrowLeft" || event.key === "ArrowDown") way = -1;
  if (event.key === "ArrowRight" || event.key === "ArrowUp") way = 1;
  if (way !== 0 && event.altKey) return { event: way };
  if (way !== 0) return { share: way * (event.shiftKey ? 0.1 : 0.01) };
  if (event.key === "PageUp") return { share: 0.1 };
  if (event.key === "PageDown") return { share: -0.1 };
  if (event.key === "Home") return { share: -1 };
  if (event.key === "End") return { share: 1 };
  return null;
}

/**
 * @param {HTMLElement} track  its data-end attribute is the end of the timeline in microseconds
 * @param {object} component   implements Dragged(microseconds), Nudged(share), Stepped(isBack)
 */
export function create(track, component) {
  /** @type {HTMLElement} */
  const head = track.querySelector("[data-head]");
  let end = 0;
  let isDragging = false;
  let isBusy = false;
  let next = null;

  async function send(method, value) {
    if (isBusy) {
      next = [method, value];
      return;
    }
    isBusy = true;
    try {
      await component.invokeMethodAsync(method, value);
    } catch {
      // The page is closing.
    }
    isBusy = false;
    if (next !== null) {
      const [laterMethod, laterValue] = next;
      next = null;
      send(laterMethod, laterValue);
    }
  }

  function follow(event) {
    const box = track.getBoundingClientRect();
    const share = Math.min(1, Math.max(0, (event.clientX - box.left) / box.width));
    head.style.left = `${share * 100}%`;
    send("Dragged", share * end);
  }

  function onDown(event) {
    if (event.button !== 0) return;
    end = Number(track.dataset.end);
    isDragging = true;
    track.setPointerCapture(event.pointerId);
    track.focus({ preventScroll: true });
    event.preventDefault();
    follow(event);
  }

  function onMove(event) {
    if (isDragging) follow(event);
  }

  function onUp() {
    isDragging = false;
  }

  function onKey(event) {
    if (event.ctrlKey || event.metaKey) return;
    const step = stepOf(event);
    if (step === null) return;
    event.preventDefault();
    if (step.event) send("Stepped", step.event < 0);
    else send("Nudged", step.share);
  }

  const handlers = {
    pointerdown: onDown, pointermove: onMove, pointerup: onUp, pointercancel: onUp, lostpointercapture: onUp,
    keydown: onKey,
  };
  for (const [name, handler] of Object.entries(handlers)) track.addEventListener(name, handler);
  return {
    dispose() {
      for (const [name, handler] of Object.entries(handlers)) track.removeEventListener(name, handler);
    },
  };
}
