/**
 * Focuses and scrolls to the next element of an article, unless the visitor has the focus elsewhere on the page. In an
 * article that has just appeared, only the visitor can have put the focus, so it stays there too.
 */
export function follow(selector, isNew) {
  const target = document.querySelector(selector);
  if (!target) return;
  const now = document.activeElement;
  const isUnplaced = !now || now.contains(target);
  const isInArticle = target.closest("article")?.contains(now);
  if (!isUnplaced && (isNew || !isInArticle)) return;
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  target.focus({ preventScroll: true });
  target.scrollIntoView({ block: "nearest", behavior: isStill ? "instant" : "smooth" });
}

/** Scrolls back to the stage of the lab. On a phone, the settings below it push it off the screen. */
export function showStage() {
  document.querySelector(".stage-area")?.scrollIntoView({ block: "end" });
}

/**
 * Scrolls a setting out from under the bar with "Apply", which appears after the edit. If the visitor has scrolled on
 * since, nothing moves.
 */
export function uncoverSetting(testId) {
  const setting = document.querySelector(`[data-testid="${testId}"]`)?.closest(".setting");
  const bar = setting?.closest(".parameters")?.querySelector("footer")?.getBoundingClientRect();
  if (!(setting instanceof HTMLElement) || !bar) return;
  const box = setting.getBoundingClientRect();
  if (box.bottom <= bar.top || box.top >= bar.bottom) return;
  findScroller(setting)?.scrollBy({ top: box.bottom - bar.top, behavior: "instant" });
}

/** Returns the panel that scrolls an element. On a phone, that is the page. */
function findScroller(element) {
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    const canScroll = ["auto", "scroll"].includes(getComputedStyle(parent).overflowY);
    if (canScroll && parent.scrollHeight > parent.clientHeight) return parent;
  }
  return document.scrollingElement;
}
