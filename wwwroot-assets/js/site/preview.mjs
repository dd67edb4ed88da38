// Shows the beginning of a page from a recording, until the engine has loaded. SitePreview.cs is the format.
import { FrameKind } from "../stage/frame-format.mjs";
import { toBytes } from "../standalone/dom.mjs";

/** The engine takes over this many frames ahead, so that it is ready when the recording gets there. */
const LeadFrames = 4;

export class Preview {
  #recording;
  #screen;
  #index = 0;
  #last;
  #timer = 0;
  #onLast = () => {};

  /** @param {import("./screen.mjs").Screen} screen @param {boolean} prefersStill */
  constructor(recording, screen, prefersStill) {
    this.#recording = recording;
    this.#screen = screen;
    this.#last = this.#frames.length - 1;
    /** Whether the run is to play on when the engine takes over. */
    this.isPlaying = this.isRun && !prefersStill;
    this.#showPage();
    for (const { source, frames: [first] } of recording.stages) this.#push(source, first);
    this.#schedule();
  }

  /** Whether the page plays a run, and does not just wait for the reader. */
  get isRun() { return this.#frames.length > 1; }

  get #frames() { return this.#recording.stages[0]?.frames ?? []; }

  toggle() {
    this.isPlaying = !this.isPlaying;
    this.#showPage();
    this.#schedule();
  }

  /**
   * Chooses the frame at which the engine takes over, and plays up to it.
   * @param {boolean} isUrgent whether the reader waits for the engine
   * @returns {{ ms: number, reached: Promise<void> }} its virtual time, and when it has been given to the stage
   */
  end(isUrgent) {
    this.#last = Math.min(this.#last, this.#index + (this.isPlaying && !isUrgent ? LeadFrames : 0));
    /** @type {Promise<void>} */
    const reached = new Promise((resolve) => { this.#onLast = resolve; });
    this.#schedule();
    return { ms: this.#frames[this.#last].ms, reached };
  }

  #schedule() {
    clearInterval(this.#timer);
    if (this.#index >= this.#last) this.#onLast();
    else if (this.isPlaying) this.#timer = setInterval(() => this.#advance(), this.#recording.frameMs);
  }

  #advance() {
    this.#index++;
    this.#push(this.#recording.stages[0].source, this.#frames[this.#index]);
    this.#showPage();
    if (this.#index >= this.#last) this.#schedule();
  }

  #push(source, { scene, bytes }) {
    if (scene) this.#screen.push(source, Uint8Array.of(FrameKind.Scene, ...new TextEncoder().encode(scene)));
    this.#screen.push(source, toBytes(bytes));
  }

  #showPage() {
    const { page, pausedPage } = this.#recording;
    const shown = this.isPlaying ? page : pausedPage ?? page;
    if (!this.isRun) {
      this.#screen.show(shown);
      return;
    }
    const { ms, clock, share } = this.#frames[this.#index];
    const { sentence } = this.#frames.findLast((frame, index) => index <= this.#index && frame.sentence);
    const recorded = { stage: { sentence, timeMs: ms }, time: { clock, spoken: clock, share } };
    this.#screen.show({ ...shown, run: shown.run.map((block) => ({ ...block, ...recorded[block.kind] })) });
  }
}
