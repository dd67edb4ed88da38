// Switches between the light and the dark theme. The dark tokens are a separate style sheet; its media query sets the
// theme.
import { keep } from "./cookies.mjs";

/** Switches the theme and stores it in the cookie that the server reads when it renders the page. */
export function toggle(cookieName) {
  /** @type {HTMLLinkElement | HTMLStyleElement} */
  const sheet = document.querySelector("#tokens-dark");
  const next = matchMedia(sheet.media).matches ? "light" : "dark";
  sheet.media = next === "dark" ? "all" : "not all";
  document.documentElement.dataset.theme = next;
  keep(cookieName, next);
}
