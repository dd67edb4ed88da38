// Keyboard shortcuts that work wherever the focus is, except in text fields and in controls that use the key
// themselves.
const typing = "input:not([type=range]):not([type=checkbox]):not([type=button]), textarea, select, [contenteditable]";
const pressable = "button, a, summary, label, input, [role=tab], [role=option], [role=menuitem]";
const inWay = ".mud-dialog-container, .mud-popover-open .mud-list, [role=menu]";
const maxEarly = 20;
const maxEarlyAgeMs = 30_000;

/** Keys pressed before the page was interactive. The first listener receives them. */
let early = [];
let listeners = 0;

/** Returns whether an element handles a key itself. */
export function keepsKey(element, key) {
  if (!element) return false;
  if (element.closest(typing)) return true;
  if (element.closest("[data-keys=stage]")) return key === "Enter" || key.startsWith("Arrow");
  return (key === " " || key === "Enter") && element.closest(pressable) !== null;
}

/** Returns the name of a key as used in the list of shortcuts: "Shift+k", ".", "Space". */
export function chordOf(event) {
  const key = event.key === " " ? "Space" : event.key;
  const isLetter = /^[a-z]$/i.test(key);
  if (!isLetter) return key;
  return event.shiftKey ? `Shift+${key.toLowerCase()}` : key.toLowerCase();
}

/** Returns the key and the focused element; null if the key belongs to another control. */
function pressOf(event) {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return null;
  const focused = document.activeElement;
  if (document.querySelector(inWay) !== null || keepsKey(focused, event.key)) return null;
  return { chord: chordOf(event), focused };
}

document.addEventListener("keydown", (event) => {
  const press = listeners === 0 ? pressOf(event) : null;
  if (press) early = [...early, { ...press, page: location.pathname, at: performance.now() }].slice(-maxEarly);
});

function takeEarly() {
  const isCurrent = ({ page, at }) => page === location.pathname && performance.now() - at < maxEarlyAgeMs;
  const taken = early.filter(isCurrent);
  early = [];
  return taken;
}

/**
 * @param {string[]} chords the keys of the shortcuts
 * @param {object} component implements KeyPressed(chord, node), which returns the id of the panel to focus, or nothing
 */
export function create(chords, component) {
  const wanted = new Set(chords);

  async function act({ chord, focused }) {
    const asked = chord === "w" && focused?.closest("[data-why-scope]")?.querySelector("[data-why-ask]");
    if (asked) {
      asked.click();
      return;
    }
    const node = focused?.closest("[data-node]")?.dataset.node;
    const panel = await component.invokeMethodAsync("KeyPressed", chord, node === undefined ? null : Number(node));
    if (panel) document.getElementById(panel)?.focus({ preventScroll: true });
  }

  function onKey(event) {
    const press = pressOf(event);
    if (!press || !wanted.has(press.chord)) return;
    event.preventDefault();
    act(press).catch(() => {});
  }

  document.addEventListener("keydown", onKey);
  listeners++;
  for (const press of takeEarly()) {
    if (wanted.has(press.chord)) act(press).catch(() => {});
  }
  return {
    dispose() {
      document.removeEventListener("keydown", onKey);
      listeners--;
    },
  };
}
