// The page's end of the worker that runs the engine.
import { assets } from "./addresses.mjs";

/**
 * @typedef {object} EngineListener
 * @property {(share: number) => void} onProgress  the share of the engine that has been downloaded
 * @property {(page: object) => void} onPage
 * @property {(source: string, frame: Uint8Array) => void} onFrame
 * @property {(address: string) => void} onNavigate
 * @property {(error: string) => void} onFailure
 */

export class Engine {
  #worker = new Worker(new URL("worker.js", assets), { type: "module" });
  /** @type {Map<number, (value?: unknown) => void>} */
  #waiting = new Map();
  #calls = 0;

  /** @param {EngineListener} listener */
  constructor(listener) {
    this.#worker.addEventListener("error", () => listener.onFailure("The worker could not be started."));
    this.#worker.addEventListener("message", ({ data }) => {
      switch (data.type) {
        case "progress": return listener.onProgress(data.share);
        case "page": return listener.onPage(JSON.parse(data.json));
        case "frame": return listener.onFrame(data.source, data.frame);
        case "navigate": return listener.onNavigate(data.address);
        case "done": return this.#finish(data.id);
        default: return listener.onFailure(data.error);
      }
    });
  }

  /** Shows an address; completes after its first page. */
  open(address, prefersStill) {
    return this.#call("OpenAsync", address, prefersStill);
  }

  /** Carries out a request; completes after the page that shows its effect. */
  act(request) {
    return this.#call("ActAsync", JSON.stringify(request));
  }

  /** Asks for the page and a snapshot of each stage, or for nothing more while the tab is hidden. */
  watch(isVisible) {
    return this.#call("WatchAsync", isVisible);
  }

  #call(method, ...values) {
    this.#calls++;
    const id = this.#calls;
    this.#worker.postMessage({ id, method, values });
    return new Promise((resolve) => this.#waiting.set(id, resolve));
  }

  #finish(id) {
    this.#waiting.get(id)();
    this.#waiting.delete(id);
  }
}
