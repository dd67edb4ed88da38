// A page of the static site with a run. A recording shows its beginning; then the engine in a worker takes over.
import "../shell/double-clicks.mjs";
import { assets, toUrl } from "./addresses.mjs";
import { Engine } from "./engine.mjs";
import { keepOffline } from "./offline.mjs";
import { Preview } from "./preview.mjs";
import { Screen } from "./screen.mjs";

/** The stage plays its last recorded frames within this time. */
const RunOutMs = 600;

/** Browsers allow about a hundred changes of the address in half a minute. */
const AddressMs = 400;

/** A link waits at most this long for an earlier request, such as a long jump. */
const MaxAnswerMs = 1_500;

/** These requests can change where the links of a page lead, so a link waits for them however slow the device is. */
const Choices = new Set(["next", "select", "answer"]);

const stillness = matchMedia("(prefers-reduced-motion: reduce)");
const nextFrame = () => new Promise((resolve) => setTimeout(resolve, 16));

/** Returns the recording of the page; null if its query asks for another run than the recorded one. */
async function fetchPreview() {
  const query = new URLSearchParams(location.search);
  const isEmbeddedStep = document.body.dataset.address === "/embed" && query.has("lesson")
    && [...query.keys()].every((key) => key === "lesson" || key === "step");
  let name = location.search ? "" : document.body.dataset.preview;
  if (isEmbeddedStep) name = encodeURIComponent(`embed-${query.get("lesson")}-${query.get("step") ?? 1}`);
  const response = name && await fetch(new URL(`previews/${name}.json`, assets)).catch(() => null);
  return response?.ok ? response.json() : null;
}

/** @typedef {{ address: string, restore?: object }} HistoryEntry */

class Site {
  #screen = new Screen({
    act: (request) => this.#act(request),
    go: (address) => this.#go(address),
    whenAnswered: () => this.#whenAnswered(),
    onShown: () => this.#isLive && this.#engine.act({ action: "begin" }),
    onGap: () => this.#isLive && this.#engine.watch(!document.hidden),
  });
  /** @type {Engine} */
  #engine;
  /** @type {Preview | null} */
  #preview = null;
  #isLive = false;
  /** What the engine has sent while the recording is still shown. @type {(() => void)[]} */
  #held = [];
  /** What the reader has asked for while the engine loads. @type {{ key: string, run: () => Promise<void> }[]} */
  #asked = [];
  #address = document.body.dataset.address + location.search;
  /** The request that brings back what the address leaves out. @type {object | undefined} */
  #restore = history.state?.restore;
  #addressTimer = 0;
  #openings = 0;
  #answered = Promise.resolve();
  #chosen = Promise.resolve();

  /** @returns {HistoryEntry} */
  get #entry() {
    return { address: this.#address, restore: this.#restore };
  }

  async start() {
    const recording = this.#restore ? null : await fetchPreview();
    this.#screen.showLoading(0, recording === null);
    this.#preview = recording && new Preview(recording, this.#screen, stillness.matches);
    this.#engine = new Engine({
      onProgress: (share) => this.#screen.showLoading(share, recording === null || this.#asked.length > 0),
      onPage: (page) => this.#deliver(() => this.#show(page)),
      onFrame: (source, frame) => this.#deliver(() => this.#screen.push(source, frame)),
      onNavigate: (address) => this.#go(address),
      onFailure: (error) => this.#screen.fail(error, this.#isLive),
    });
    history.replaceState(this.#entry, "");
    addEventListener("popstate", ({ state }) => state && this.#open(state));
    await this.#load(this.#entry);
    await this.#takeOver();
    document.addEventListener("visibilitychange", () => this.#engine.watch(!document.hidden));
    if (document.hidden) this.#engine.watch(false);
    for (const { run } of this.#asked) await run();
    keepOffline();
  }

  // The engine goes to a moment of the recording and plays on from there. Its frames wait until the stage has arrived.
  async #takeOver() {
    if (this.#preview?.isRun) {
      const preview = this.#preview;
      this.#preview = null;
      const { ms, reached } = preview.end(this.#asked.length > 0 || document.hidden);
      await this.#engine.act({ action: "hold", number: ms });
      await this.#engine.watch(false);
      this.#held = [];
      await this.#engine.watch(true);
      await reached;
      if (preview.isPlaying) await this.#engine.act({ action: "play" });
      const deadline = performance.now() + RunOutMs;
      while (this.#screen.playheadMs < ms && performance.now() < deadline && !document.hidden) await nextFrame();
    }
    this.#isLive = true;
    for (const deliver of this.#held.splice(0)) deliver();
    this.#screen.endLoading();
  }

  #deliver(deliver) {
    if (this.#isLive) deliver();
    else this.#held.push(deliver);
  }

  #show(page) {
    this.#screen.show(page);
    const entry = { address: page.address ?? this.#address, restore: page.restore };
    if (this.#openings > 0 || JSON.stringify(entry) === JSON.stringify(this.#entry)) return;
    this.#address = entry.address;
    this.#restore = entry.restore;
    this.#addressTimer ||= setTimeout(() => this.#writeAddress(), AddressMs);
    document.body.toggleAttribute("data-unsaved", true);
  }

  #endTimer() {
    clearTimeout(this.#addressTimer);
    this.#addressTimer = 0;
    document.body.toggleAttribute("data-unsaved", false);
  }

  #writeAddress() {
    this.#endTimer();
    history.replaceState(this.#entry, "", toUrl(this.#address));
  }

  #act(request) {
    if (this.#isLive) {
      this.#answered = this.#engine.act(request);
      if (Choices.has(request.action)) this.#chosen = this.#answered;
      return this.#answered;
    }
    if (request.action === "toggle" && this.#preview?.isRun) return Promise.resolve(this.#preview.toggle());
    const key = JSON.stringify(request);
    if (this.#asked.some((asked) => asked.key === key)) return Promise.resolve();
    this.#screen.showLoading(undefined, true);
    return new Promise((resolve) => this.#asked.push({ key, run: async () => resolve(this.#engine.act(request)) }));
  }

  #whenAnswered() {
    const limit = new Promise((resolve) => setTimeout(resolve, MaxAnswerMs));
    return this.#screen.whileBusy(Promise.all([this.#chosen, Promise.race([this.#answered, limit])]));
  }

  #go(address) {
    if (!this.#isLive) {
      location.assign(toUrl(address));
      return;
    }
    if (this.#addressTimer) this.#writeAddress();
    history.pushState({ address }, "", toUrl(address));
    this.#open({ address });
  }

  /** @param {HistoryEntry} entry */
  async #load({ address, restore }) {
    await this.#engine.open(address, stillness.matches);
    if (restore) await this.#engine.act(restore);
  }

  /** @param {HistoryEntry} entry */
  async #open(entry) {
    this.#endTimer();
    this.#address = entry.address;
    this.#restore = entry.restore;
    this.#openings++;
    await this.#screen.whileBusy(this.#load(entry));
    this.#openings--;
  }
}

new Site().start();
