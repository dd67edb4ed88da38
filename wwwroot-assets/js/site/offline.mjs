// Keeps a copy of the site in the browser, so that it works without a network after one visit.
import { root } from "./addresses.mjs";

/** A frame in another page, and a reader who saves data, load only what they show. */
export async function keepOffline() {
  if (!("serviceWorker" in navigator) || top !== self || navigator["connection"]?.saveData) return;
  try {
    await navigator.serviceWorker.register(new URL("offline.js", root));
    await navigator.serviceWorker.ready;
    document.documentElement.dataset.offline = "ready";
  } catch {
    // The browser keeps no data for this site. It works while there is a network.
  }
}
