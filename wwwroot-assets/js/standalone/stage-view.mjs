// A stage with its caption, for the pages without Blazor.
import { create } from "../stage/stage.mjs";
import { el, update, withUnits } from "./dom.mjs";

export class StageView {
  /** The stage; null before it is opened. */
  stage = null;
  #canvas = el("div.canvas", { "data-testid": "stage", role: "img", "aria-label": "The cluster" });
  #caption = el("p.sentence", { "data-testid": "caption" });
  #observer = el("p.observer");
  #lost = el("p.observer");
  #callbacks;
  #hasLegend;
  /** It stays set, so that the stage changes its size only once. */
  #hadUnnamedBadge = false;
  /** @type {{ observer: string | null, subject: string | null }} whose view is shown, and whom the badges are about */
  #beliefs = { observer: null, subject: null };
  #closing = new AbortController();
  element = el("div.stage-view", {}, this.#observer, this.#lost, this.#canvas, this.#caption);

  /** @param {import("../stage/stage.mjs").StageCallbacks} callbacks with onMarks if the page has a legend */
  constructor(callbacks = {}) {
    this.#hasLegend = callbacks.onMarks !== undefined;
    this.#callbacks = {
      ...callbacks,
      onMarks: (marks) => {
        this.#hadUnnamedBadge ||= marks.includes("unnamed");
        this.#explainBeliefs();
        if (callbacks.onMarks) callbacks.onMarks(marks);
        else this.#explainLosses(marks);
      },
      onBeliefs: (observer, subject) => {
        this.#beliefs = { observer, subject };
        this.#explainBeliefs();
      },
    };
    // For tests.
    Object.assign(this.#canvas, {
      report: () => this.stage?.report(),
      placeOf: (index) => this.stage?.placeOf(index),
      cellsOf: (index) => this.stage?.cellsOf(index),
      textBoxes: () => this.stage?.textBoxes(),
    });
  }

  get sentence() {
    return this.#caption.textContent;
  }

  /**
   * Begins with an empty stage. The element must be in the document.
   * @param {import("../stage/stage.mjs").StageOptions} options
   */
  open(options = {}) {
    this.close();
    this.#lost.textContent = "";
    this.#hadUnnamedBadge = false;
    this.stage = create(this.#canvas, options, this.#callbacks);
    this.#closing = new AbortController();
    const { signal } = this.#closing;
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.stage.setTheme(), { signal });
    document.fonts.addEventListener("loadingdone", () => this.stage.redraw(), { signal });
  }

  close() {
    this.#closing.abort();
    this.stage?.dispose();
    this.stage = null;
  }

  /** @param {{ lead: { text: string, tone: string }[], detail: string }} sentence */
  say(sentence) {
    const classOf = (tone) => `word-${tone.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
    update(this.#caption, sentence, () => el("span", {},
      sentence.lead.map(({ text, tone }) => [el(`b.${classOf(tone)}`, {}, withUnits(text)), " "]),
      withUnits(sentence.detail)));
  }

  /** A badge without a name can be taken for the state of its own disc, and most of these pages have no legend. */
  #explainBeliefs() {
    const { observer, subject } = this.#beliefs;
    const needsLine = subject !== null && (!this.#hasLegend || this.#hadUnnamedBadge);
    if (observer !== null) this.#observer.textContent = `The rings show only what ${observer} believes.`;
    else if (needsLine) this.#observer.textContent = `Small marks: what each node believes about ${subject}.`;
    else this.#observer.textContent = "";
  }

  /** The line stays, so that the stage changes its size only once. @param {string[]} marks */
  #explainLosses(marks) {
    if (marks.includes("lost")) this.#lost.textContent = "A cross between the nodes is a lost message.";
  }
}
