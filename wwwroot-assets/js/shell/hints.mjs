// Shows the title of an element as a tooltip: for the mouse, for the keyboard focus, and for a finger (at once on a
// text, after half a second on a control). Escape hides it. DECISIONS.md says why it is not MudBlazor's tooltip.
const pressMs = 500;
const readingMs = 4_000;
const gap = 6;
const control = "a, button, input, select, summary, [role=button], [role=slider]";

const hint = document.createElement("div");
hint.className = "tooltip";
hint.popover = "manual";
hint.ariaHidden = "true"; // Screen readers read the title itself.
let timer = 0;
let owner = null;
let pointed = null; // The element under the mouse, and its title.

function hide() {
  clearTimeout(timer);
  if (hint.isConnected) hint.remove();
}

function show(element) {
  hide();
  const text = element === pointed?.element ? pointed.text : element.title;
  if (!text || !element.isConnected) return;
  owner = element;
  hint.textContent = text;
  document.body.append(hint);
  hint.showPopover();
  const { left, top, bottom, width } = element.getBoundingClientRect();
  const { offsetWidth, offsetHeight } = hint;
  const x = Math.min(Math.max(left + (width - offsetWidth) / 2, gap), innerWidth - offsetWidth - gap);
  const isBelow = bottom + gap + offsetHeight <= innerHeight;
  hint.style.translate = `${Math.round(x)}px ${Math.round(isBelow ? bottom + gap : top - gap - offsetHeight)}px`;
}

// An empty title keeps the browser from showing its own tooltip as well.
function point(element) {
  if (element === pointed?.element) return;
  hide();
  if (pointed?.element.title === "") pointed.element.title = pointed.text;
  pointed = element?.title ? { element, text: element.title } : null;
  if (!pointed) return;
  element.title = "";
  timer = setTimeout(() => show(element), pressMs);
}

document.addEventListener("pointerover", ({ pointerType, target }) => {
  if (pointerType === "mouse" && target instanceof Element) point(target.closest("[title]"));
});
document.documentElement.addEventListener("pointerleave", ({ pointerType }) => {
  if (pointerType === "mouse") point(null);
});
document.addEventListener("focusin", ({ target }) => {
  if (target instanceof Element && target.matches(":focus-visible") && target !== pointed?.element) show(target);
});
document.addEventListener("focusout", ({ target }) => {
  if (target === owner) hide();
});
document.addEventListener("scroll", hide, { capture: true, passive: true });
document.addEventListener("keydown", ({ key }) => {
  if (key !== "Shift") hide(); // Also Escape. The hint must not cover what is typed or chosen.
}, { capture: true });

document.addEventListener("pointerdown", ({ pointerType, target }) => {
  hide();
  if (!(target instanceof Element)) return;
  const element = target.closest("[title]");
  if (pointerType !== "touch" || !element) return;
  timer = setTimeout(() => {
    show(element);
    timer = setTimeout(hide, readingMs);
  }, element.closest(control) ? pressMs : 0);
});
document.addEventListener("pointerup", ({ target }) => {
  const isTap = !hint.isConnected && target instanceof Element && target.closest(control);
  if (isTap) clearTimeout(timer);
});
document.addEventListener("pointercancel", hide);
