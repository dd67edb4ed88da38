// A stage with its caption, for the pages without Blazor.
import { create } from "../stage/stage.mjs";
import { el, update } from "./dom.mjs";

export class StageView {
  /** The stage; null before it is opened. */
  stage = null;
  #canvas = el("div.canvas", { "data-testid": "stage", role: "img", "aria-label": "The cluster" });
  #caption = el("p.sentence", { "data-testid": "caption" });
  #observer = el("p.observer");
  #lost = el("p.observer");
  #callbacks;
  element = el("div.stage-view", {}, this.#observer, this.#lost, this.#canvas, this.#caption);

  /** @param {import("../stage/stage.mjs").StageCallbacks} callbacks */
  constructor(callbacks = {}) {
    this.#callbacks = {
      ...callbacks,
      onBeliefs: (observer, subject) => this.#explainBeliefs(observer, subject),
      onMarks: (marks) => this.#explainLosses(marks),
    };
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.stage?.setTheme());
    document.fonts.addEventListener("loadingdone", () => this.stage?.redraw());
    Object.assign(this.#canvas, { report: () => this.stage?.report() }); // For tests.
  }

  get sentence() {
    return this.#caption.textContent;
  }

  /** Begins with an empty stage. The element must be in the document. */
  open() {
    this.close();
    this.#lost.textContent = "";
    this.stage = create(this.#canvas, {}, this.#callbacks);
  }

  close() {
    this.stage?.dispose();
    this.stage = null;
  }

  /** @param {{ lead: { text: string, tone: string }[], detail: string }} sentence */
  say(sentence) {
    const classOf = (tone) => `word-${tone.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
    update(this.#caption, sentence, () => el("span", {},
      sentence.lead.map(({ text, tone }) => [el(`b.${classOf(tone)}`, {}, text), " "]), sentence.detail));
  }

  /**
   * These pages have no legend, and a small badge has no room for a name.
   * @param {string | null} observer the node whose view is shown
   * @param {string | null} subject the member that the badges are about
   */
  #explainBeliefs(observer, subject) {
    if (observer !== null) this.#observer.textContent = `The rings show only what ${observer} believes.`;
    else if (subject !== null) this.#observer.textContent = `Small marks: what each node believes about ${subject}.`;
    else this.#observer.textContent = "";
  }

  /** The line stays, so that the stage changes its size only once. @param {string[]} marks */
  #explainLosses(marks) {
    if (marks.includes("lost")) this.#lost.textContent = "A cross between the nodes is a lost message.";
  }
}
