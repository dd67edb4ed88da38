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
