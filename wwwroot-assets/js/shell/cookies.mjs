// Preferences that the server needs before it renders a page.
const oneYearSeconds = 31536000;

/** Stores a value for a year; an empty value removes the cookie. */
export function keep(name, value) {
  document.cookie = `${name}=${value}; path=/; max-age=${value ? oneYearSeconds : 0}; samesite=lax`;
}
