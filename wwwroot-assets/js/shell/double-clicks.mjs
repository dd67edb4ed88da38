// A double click counts once, on every page. Its second click is dropped wherever it lands, because the first one may
// have put another control there. A control that is meant to be pressed repeatedly has the attribute data-repeats.

/** Of a longer series of quick clicks, one counts in this time. */
const SeriesMs = 1_000;

/** The usual time within which a second click makes a double click. */
const DoubleClickMs = 500;

/** The last click that counted. @type {{ at: number, repeater: Element | null }} */
let counted = { at: 0, repeater: null };

/** @param {Event} event @returns {Element | null} */
const repeaterOf = ({ target }) => (target instanceof Element ? target.closest("[data-repeats]") : null);

/**
 * Returns whether a press only repeats the one before. The browser numbers the clicks of a series, with the time that
 * the visitor has set for a double click.
 * @param {MouseEvent} event
 */
export function isEcho(event) {
  if (event.detail < 2) return false;
  const repeater = repeaterOf(event);
  if (repeater !== null && repeater === counted.repeater) return false;
  return event.detail === 2 || event.timeStamp - counted.at < SeriesMs;
}

/** Keeps an event from the browser and from all other listeners. @param {Event} event */
export function drop(event) {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/**
 * Lets a button look disabled while it drops a second click, if the first one gives it another meaning: "Kill" becomes
 * "Restart".
 * @param {Element} button
 */
function dimIfRenamed(button) {
  const end = performance.now() + DoubleClickMs;
  const label = button.textContent;
  const changes = new MutationObserver(() => {
    if (button.textContent === label) return;
    changes.disconnect();
    button.animate({ opacity: [0.4, 0.4] }, Math.max(0, end - performance.now()));
  });
  changes.observe(button, { characterData: true, childList: true, subtree: true });
  setTimeout(() => changes.disconnect(), DoubleClickMs);
}

addEventListener("click", (event) => {
  if (isEcho(event)) {
    drop(event);
    return;
  }
  counted = { at: event.timeStamp, repeater: repeaterOf(event) };
  const button = event.target instanceof Element ? event.target.closest("button") : null;
  if (button !== null && event.detail > 0 && counted.repeater === null) dimIfRenamed(button);
}, { capture: true });

// A select opens and closes when the button goes down.
addEventListener("mousedown", (event) => {
  if (isEcho(event) && event.target instanceof Element && event.target.closest(".mud-select")) drop(event);
}, { capture: true });

// A key that is held down would press a button, or submit a form, again and again.
addEventListener("keydown", (event) => {
  if (!event.repeat || event.key !== "Enter" || repeaterOf(event) !== null) return;
  if (event.target instanceof Element && event.target.matches("button, a, input")) event.preventDefault();
}, { capture: true });
