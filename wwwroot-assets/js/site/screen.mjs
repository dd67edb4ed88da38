// Shows the pages that the engine describes. SitePage.cs is their format. Nothing is decided here.
import { button, el, setAttributes, update } from "../standalone/dom.mjs";
import { BlockList } from "./block-list.mjs";
import { Blocks } from "./blocks.mjs";
import { finish } from "./progress.mjs";

/** A request that takes longer shows that the engine is at work. */
const BusyMs = 250;

/**
 * @typedef {object} ScreenHost
 * @property {(request: object) => Promise<unknown>} act  completes when the page shows the effect
 * @property {(address: string) => void} go
 * @property {() => Promise<unknown>} whenAnswered  completes when the page shows the effect of the last request
 * @property {() => void} onShown  called when a stage has drawn its first frame
 * @property {() => void} onGap    called when a stage needs a snapshot
 *
 * @typedef {ScreenHost & { stages: Map<string, import("./stage-block.mjs").StageBlock>,
 *   whileBusy: (work: Promise<unknown>) => Promise<void> }} BlockHost
 */

export class Screen {
  /** @type {BlockHost} */
  #host;
  /** @type {Record<string, BlockList>} */
  #parts;
  /** @type {string | null} */
  #place = null;
  #busy = 0;
  #hasFailed = false;
  #main = document.querySelector("main");
  #alert = el("p.problem", { role: "alert", "data-testid": "alert" });
  #progress = el("progress", { max: 1, "aria-label": "Download of the simulator" });
  #loading = el("p.loading.inline-row", { role: "status", "data-testid": "loading" },
    "Loading the simulator…", this.#progress);
  #working = el("p.loading", { role: "status", hidden: true }, "Simulating…");

  /** @param {ScreenHost} host */
  constructor(host) {
    this.#host = { ...host, stages: new Map(), whileBusy: (work) => this.whileBusy(work) };
    const elements = {
      top: el("div.top"),
      run: el("section.run", { "aria-label": "The run" }),
      side: el("section.side", { "aria-label": "The text", tabindex: 0 }),
      footer: el("div.footer"),
    };
    this.#parts = Object.fromEntries(Object.entries(elements)
      .map(([name, element]) => [name, new BlockList(element, Blocks, this.#host)]));
    this.#main.replaceChildren(...Object.values(elements), this.#loading, this.#working, this.#alert);
    addEventListener("keydown", (event) => this.#press(event));
  }

  /** The virtual time that the first stage draws. */
  get playheadMs() {
    const [first] = this.#host.stages.values();
    return first?.playheadMs ?? Infinity;
  }

  show(page) {
    if (page.finished) finish(page.finished);
    const title = `${page.title} · GossipLab`;
    if (document.title !== title) document.title = title;
    setAttributes(document.body, { "data-layout": page.layout, "data-phase": page.phase });
    for (const [name, part] of Object.entries(this.#parts)) part.show(page[name]);
    if (!this.#hasFailed) update(this.#alert, page.alert, () => page.alert);
    const place = `${page.layout} ${page.place}`;
    if (this.#place !== null && place !== this.#place) this.#arrive(page.layout);
    this.#place = place;
  }

  /** @param {string} source the id of a lab @param {Uint8Array} frame */
  push(source, frame) {
    this.#host.stages.get(source)?.push(frame);
  }

  /** @param {number | undefined} share of the download @param {boolean} isAwaited whether the reader waits for it */
  showLoading(share, isAwaited) {
    if (share !== undefined) this.#progress.value = share;
    this.#loading.classList.toggle("awaited", isAwaited);
  }

  endLoading() {
    this.#loading.remove();
    document.body.dataset.engine = "live";
  }

  async whileBusy(work) {
    this.#busy++;
    const timer = setTimeout(() => { this.#working.hidden = false; }, BusyMs);
    await work;
    clearTimeout(timer);
    this.#busy--;
    if (this.#busy === 0) this.#working.hidden = true;
  }

  fail(error, hasStarted) {
    console.error(error);
    this.#hasFailed = true;
    this.#loading.remove();
    this.#working.remove();
    document.body.dataset.engine = "failed";
    const advice = hasStarted ? "The simulator has stopped, or a file could not be loaded."
      : "The simulator could not be loaded. It needs a network at the first visit, and a browser with WebAssembly.";
    this.#alert.replaceChildren(`${advice} `, button("Reload", () => location.reload()));
  }

  // The button that led here may be gone, so the focus goes to the text.
  #arrive(layout) {
    this.#parts.side.element.scrollTop = 0;
    const targets = /** @type {NodeListOf<HTMLElement>} */ (this.#main.querySelectorAll("[data-focus]"));
    const target = [...targets].at(-1);
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: layout === "race" ? "start" : "nearest" });
  }

  #press(event) {
    const isFree = !event.target.closest("button, a, input, select, textarea, summary, .side");
    if (event.key !== " " || event.repeat || !isFree) return;
    const play = /** @type {HTMLElement} */ (this.#main.querySelector("[data-testid=play]"));
    if (play) event.preventDefault();
    play?.click();
  }
}
