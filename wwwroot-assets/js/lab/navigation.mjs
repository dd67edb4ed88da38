// Changes of the address that the server asks for after an action that took a while.

/**
 * Navigates, unless the visitor has gone to another page. The server learns of that only after a round trip.
 * @param {string} path the path of the page when the action began
 * @param {string} address the new address
 * @param {boolean} replace whether it replaces the current entry of the history
 * @returns {boolean} true: the browser has decided
 */
export function navigateFrom(path, address, replace) {
  if (location.pathname === path) Blazor.navigateTo(address, { replaceHistoryEntry: replace });
  return true;
}
