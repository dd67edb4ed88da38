// No click is lost. A page arrives as a picture of itself, and Blazor replaces it when the connection is open. Until
// then, a pressed button is marked as busy, and its successor is pressed as soon as it exists. Fields look disabled
// (fields.css) and take no input. Links work as they are. This script is a part of the page, so it runs before anything
// can be clicked.
//
// A placeholder, such as a node of the poster, names the test id of its later button in data-stands-for.
import { drop, isEcho } from "./double-clicks.mjs";

const buttons = "button, summary, [role=button], [role=tab]";

/** A click is forgotten if the interactive page has not shown its button after this time. */
const MaxWaitMs = 5_000;

/**
 * Identifies a button also after it was replaced.
 * @typedef {object} ButtonName
 * @property {string} path   the page
 * @property {string} label  its test id, or else its text
 * @property {number} index  its place among the buttons with this label
 */

/** The early clicks, oldest first. @type {ButtonName[]} */
let waiting = [];
/** @type {Element[]} */
let marked = [];
let giveUpTimer = 0;

/** The button under the pressed mouse button. @type {{ button: HTMLElement, name: ButtonName } | null} */
let held = null;

const changes = new MutationObserver(pressWaiting);

const isPrerendered = () => document.querySelector("main:is([data-interactive], [data-static])") === null;

/** @param {HTMLElement} button */
const labelOf = (button) => button.dataset.testid ?? button.ariaLabel ?? button.textContent.trim();

/** @param {Event} event @returns {HTMLElement | null} */
const buttonOf = ({ target }) => (target instanceof Element ? target.closest(buttons) : null);

/** @param {string} label @returns {HTMLElement[]} */
function buttonsWith(label) {
  /** @type {NodeListOf<HTMLElement>} */
  const all = document.querySelectorAll(buttons);
  return [...all].filter((button) => labelOf(button) === label);
}

/** @param {HTMLElement} button @returns {ButtonName} */
function nameOf(button) {
  const label = labelOf(button);
  return { path: location.pathname, label, index: buttonsWith(label).indexOf(button) };
}

/** @param {ButtonName} one @param {ButtonName} other */
const isSame = (one, other) => one.path === other.path && one.label === other.label && one.index === other.index;

/** Returns the placeholder under a click, also below a canvas that is still empty. @param {MouseEvent} event */
function placeholderOf(event) {
  if (event.detail === 0 || buttonOf(event) !== null) return null;
  const below = document.elementsFromPoint(event.clientX, event.clientY);
  return below.map((element) => element.closest("[data-stands-for]")).find(Boolean) ?? null;
}

/** @param {Element} clicked @param {ButtonName} name */
function remember(clicked, name) {
  // A visitor who sees no effect clicks again.
  if (waiting.some((earlier) => isSame(earlier, name)) && !clicked.closest("[data-repeats]")) return;
  waiting.push(name);
  marked.push(clicked);
  clicked.ariaBusy = "true";
  changes.observe(document, { childList: true, subtree: true, attributeFilter: ["disabled", "data-interactive"] });
  pressWaiting();
}

function pressWaiting() {
  waiting = waiting.filter((name) => name.path === location.pathname);
  if (isPrerendered()) return;
  while (waiting.length > 0) {
    const button = buttonsWith(waiting[0].label)[waiting[0].index];
    if (!button || button.matches(":disabled")) {
      giveUpTimer ||= setTimeout(forget, MaxWaitMs);
      return;
    }
    waiting.shift();
    button.click();
  }
  forget();
}

function forget() {
  for (const element of marked) element.ariaBusy = null;
  marked = [];
  waiting = [];
  changes.disconnect();
  clearTimeout(giveUpTimer);
  giveUpTimer = 0;
}

addEventListener("click", (event) => {
  const isEarly = isPrerendered();
  if (!isEarly && event.isTrusted) forget(); // The visitor has gone on, and an older click would come as a surprise.
  if (event.target instanceof Element && event.target.closest("a[href]")) return;
  if (isEarly) drop(event);
  const button = buttonOf(event);
  const placeholder = placeholderOf(event);
  if (placeholder) {
    remember(placeholder, { path: location.pathname, label: placeholder.getAttribute("data-stands-for"), index: 0 });
  } else if (button && isEarly) {
    remember(button, nameOf(button));
  }
}, { capture: true });

// The same for a key: an early "Stop" must not end a step that the key begins.
addEventListener("keydown", () => {
  if (!isPrerendered()) forget();
}, { capture: true });

for (const type of ["beforeinput", "submit"]) {
  addEventListener(type, (event) => {
    if (isPrerendered()) drop(event);
  }, { capture: true });
}

// The browser reports no click if a render replaces the button while the mouse button is down.
addEventListener("mousedown", (event) => {
  const button = buttonOf(event);
  const isPress = button !== null && event.button === 0 && !isEcho(event);
  held = isPress ? { button, name: nameOf(button) } : null;
}, { capture: true });

addEventListener("mouseup", (event) => {
  const pressed = held;
  held = null;
  if (pressed === null || pressed.button.isConnected) return;
  const button = buttonOf(event);
  if (button && isSame(nameOf(button), pressed.name)) button.click();
}, { capture: true });
