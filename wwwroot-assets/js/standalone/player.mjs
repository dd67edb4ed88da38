// Plays a recording that is a part of its own HTML file. The frames are those that a server would send to the stage.
import { savePicture } from "../lab/stage-picture.mjs";
import "../shell/double-clicks.mjs";
import { FrameKind } from "../stage/frame-format.mjs";
import { button, el, formatTime, toBytes, update } from "./dom.mjs";
import { StageView } from "./stage-view.mjs";

/** The runs of one step count once. */
const countSteps = (parts) => parts.filter((part) => !part.continuesStep).length;

class Player {
  #recording;
  #partIndex = 0;
  #index = 0;
  #timer = 0;
  #hasEnded = false;
  #view = new StageView();
  #text = el("div.stack");
  #result = el("div.stack", { role: "status" });
  #moments = el("div.row");
  #steps = el("div.inline-row");
  #time = el("span.clock", { "data-testid": "time" });
  #spoken = el("p.spoken", { "aria-live": "polite" });
  #play = button("Play", () => (this.#timer ? this.#pause() : this.#start()), ".main");
  #slider = el("input.grow", { type: "range", "aria-label": "Time", input: () => this.#jump(this.#slider.value) });

  constructor(recording) {
    this.#recording = recording;
    const save = (format) => button(`Save as ${format.toUpperCase()}`, () => savePicture(
      this.#view.stage.toDrawing(), this.#view.sentence, `gossiplab-${Math.round(this.#frame.ms)}-ms`, format));
    document.body.append(el("div.screen", {},
      el("header.inline-row", {}, el("h1.grow.truncate", {}, recording.title), el("span.note", {}, "GossipLab")),
      el("main", {},
        el("section.run", { "aria-label": "The run" }, this.#view.element, this.#spoken,
          el("div.inline-row.controls", {}, this.#play, this.#slider, this.#time)),
        el("section.side", { "aria-label": "The text", tabindex: 0 },
          this.#text, this.#result, this.#steps, this.#moments, el("div.row.end", {}, save("svg"), save("png"))))));
    this.#open(0);
  }

  get #part() { return this.#recording.parts[this.#partIndex]; }

  get #frame() { return this.#part.frames[this.#index]; }

  #open(partIndex, plays = false) {
    const { parts } = this.#recording;
    this.#partIndex = partIndex;
    this.#hasEnded = false;
    const part = this.#part;
    this.#view.open();
    this.#view.stage.setPlaces(part.places);
    this.#slider.max = `${part.frames.length - 1}`;
    const place = `Step ${countSteps(parts.slice(0, partIndex + 1))} of ${countSteps(parts)}`;
    update(this.#text, partIndex, () => [
      parts.length > 1 && [el("p.note", {}, place), el("h2", {}, part.title)],
      el("p", {}, part.text),
      !part.isComplete && el("p.callout.warning", {}, "The run is too large for a file, so the recording ends early."),
    ]);
    update(this.#moments, partIndex, () => part.moments.filter((moment) => moment.frame >= 0)
      .map((moment) => button(moment.label, () => this.#jump(moment.frame), ".pill")));
    update(this.#steps, [partIndex > 0, partIndex + 1 < parts.length], () => [
      partIndex > 0 && button("Back", () => this.#open(this.#partIndex - 1)),
      el("span.grow"),
      partIndex + 1 < parts.length && button("Next", () => this.#open(this.#partIndex + 1, true), ".main"),
    ]);
    this.#jump(0);
    if (plays && !matchMedia("(prefers-reduced-motion: reduce)").matches) this.#start();
  }

  #start() {
    if (this.#index + 1 === this.#part.frames.length) this.#jump(0);
    this.#play.textContent = "Pause";
    this.#timer = setInterval(() => this.#advance(), this.#recording.frameMs);
  }

  #pause() {
    this.#jump(this.#index);
  }

  #advance() {
    if (this.#index + 1 === this.#part.frames.length) {
      this.#pause();
      return;
    }
    this.#index++;
    this.#push(this.#frame.scene, this.#frame.delta);
  }

  #jump(index) {
    clearInterval(this.#timer);
    this.#timer = 0;
    this.#play.textContent = "Play";
    this.#index = Number(index);
    this.#push(this.#latest("scene"), this.#frame.snapshot);
  }

  /** Returns the scene or the sentence of the present frame. Frames have them only where they change. */
  #latest(name) {
    return this.#part.frames.findLast((frame, index) => index <= this.#index && frame[name])[name];
  }

  #push(scene, frame) {
    const { parts, keyPoint } = this.#recording;
    if (scene) this.#view.stage.push(Uint8Array.of(FrameKind.Scene, ...new TextEncoder().encode(scene)));
    this.#view.stage.push(toBytes(frame));
    this.#view.say(this.#latest(this.#timer ? "sentence" : "pausedSentence"));
    this.#slider.value = `${this.#index}`;
    this.#time.textContent = formatTime(this.#frame.ms);
    this.#slider.setAttribute("aria-valuetext", `${this.#time.textContent}. ${this.#view.sentence}`);
    if (!this.#timer || this.#index % 25 === 0) update(this.#spoken, this.#view.sentence, () => this.#view.sentence);
    this.#hasEnded ||= this.#index + 1 === this.#part.frames.length;
    update(this.#result, [this.#partIndex, this.#hasEnded], () => this.#hasEnded && [
      this.#part.result && el("p.callout", {}, this.#part.result),
      keyPoint && this.#partIndex + 1 === parts.length && el("p.callout", {}, el("b", {}, "Key point: "), keyPoint),
    ]);
  }
}

const packed = new Blob([toBytes(document.getElementById("recording").textContent)]);
new Response(packed.stream().pipeThrough(new DecompressionStream("gzip"))).json().then((read) => new Player(read));
