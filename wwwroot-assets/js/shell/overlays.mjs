// Keyboard focus and the Escape key for everything that opens over the page: dialogs, menus, and the drawer on phones.
// The focused element is stored when an overlay appears in the document, before the focus can move into it.
const overlayTypes = ".mud-dialog-container, .mud-popover-open, .mud-drawer--open, [data-overlay]";

/** The open overlays, oldest first, each with the element that had the focus before. */
const openers = new Map();

/** The element that had the focus last, until the page is interactive. */
let early = document.activeElement;

/**
 * Blazor replaces the whole page when it becomes interactive. This moves the focus to the same element of the new page.
 */
function resumeFocus() {
  if (early === null || !document.querySelector("main[data-interactive]")) return;
  const { tagName, textContent } = early;
  const testId = early.getAttribute("data-testid");
  if (!early.isConnected && document.activeElement === document.body) {
    const isSame = (element) => element.textContent === textContent && element.getAttribute("data-testid") === testId;
    /** @type {NodeListOf<HTMLElement>} */
    const candidates = document.querySelectorAll(tagName);
    [...candidates].find(isSame)?.focus();
  }
  early = null;
}

function update() {
  resumeFocus();
  const open = new Set(document.querySelectorAll(overlayTypes));
  for (const [overlay, opener] of [...openers].reverse()) {
    if (!open.has(overlay)) close(overlay, opener);
  }
  for (const overlay of open) {
    if (openers.has(overlay)) continue;
    openers.set(overlay, document.activeElement);
    enter(overlay);
  }
}

/** Focuses the field marked with data-focus and selects its text; without one, focuses the overlay's content. */
function enter(overlay) {
  const menu = overlay.querySelector(".mud-menu-list-wrapper");
  if (menu) {
    enterMenu(overlay, menu);
    return;
  }
  const field = overlay.querySelector("[data-focus]") ?? overlay.querySelector("[role=dialog], a") ?? overlay;
  field.focus({ preventScroll: true });
  field.select?.();
}

/** Focuses the list of a menu, whose keys MudBlazor then handles. The list needs a tabindex for that. */
function enterMenu(overlay, menu) {
  menu.tabIndex = -1;
  menu.focus({ preventScroll: true });
  // MudBlazor focuses the first item by itself only in menus that have their own button.
  if (overlay.matches(".mud-popover-position-override")) {
    menu.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowDown", bubbles: true }));
  }
}

/** Restores the previous focus when an overlay closes, unless another element has received the focus. */
function close(overlay, opener) {
  openers.delete(overlay);
  for (const [other, from] of openers) {
    if (!from.isConnected) openers.set(other, opener);
  }
  const active = document.activeElement;
  const isLost = active === null || active === document.body || overlay.contains(active);
  if (!isLost) return;
  const home = opener.isConnected ? opener : document.querySelector("main");
  home?.focus();
}

/** Escape closes a dialog or the drawer by clicking its backdrop. */
function onKey(event) {
  const overlay = [...openers.keys()].at(-1);
  if (event.key !== "Escape" || event.isComposing || !overlay) return;
  /** @type {HTMLElement | null} */
  let backdrop = null;
  if (overlay.matches(".mud-drawer")) backdrop = document.querySelector(".mud-overlay-drawer");
  else if (overlay.matches(".mud-dialog-container")) backdrop = overlay.querySelector(".mud-overlay");
  backdrop?.click();
}

// Drawings change often and contain no overlays.
new MutationObserver((changes) => {
  if (changes.some(({ target }) => !(target instanceof SVGElement))) update();
}).observe(document.body, { childList: true, subtree: true, attributeFilter: ["class"] });
document.addEventListener("keydown", onKey);
document.addEventListener("focusin", ({ target }) => {
  if (early !== null && target instanceof Element) early = target;
});
