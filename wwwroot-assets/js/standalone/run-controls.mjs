// The controls of a run that belongs to one student: its time, and in a branch the actions on its nodes.
import { nodeList } from "./answer-form.mjs";
import { button, el, formatTime, update } from "./dom.mjs";
import { nodeActions } from "./node-view.mjs";

/** By the state of a node. The server does not send the states of a large cluster. */
const Actions = { r: ["set", "pause", "crash"], p: ["resume", "crash"], d: ["restart"] };
const AllActions = ["set", "pause", "resume", "crash", "restart"];

/** The server takes 20 requests of a student per second. */
const BetweenJumpsMs = 80;

export class RunControls {
  #act;
  #onSelect;
  #run;
  #selected = null;
  #wantedMs = null;
  #isJumping = false;
  #play = button("Play", () => this.#act({ action: "play" }), ".main");
  #slider = el("input.grow", { type: "range", step: "any", "aria-label": "Time", input: () => this.#jump() });
  #clock = el("span.clock", { "data-testid": "time" });
  #list = el("div.inline-row");
  #buttons = el("div.row");
  time = el("div.inline-row.controls", { hidden: true }, this.#play, this.#slider, this.#clock);
  actions = el("div.stack.branch", { hidden: true }, this.#list, this.#buttons);

  /** @param {(request: object) => Promise<void>} act @param {(index: number | null) => void} onSelect */
  constructor(act, onSelect) {
    this.#act = act;
    this.#onSelect = onSelect;
  }

  show(run, isBranch) {
    this.#run = run;
    this.time.hidden = !run;
    this.actions.hidden = !isBranch;
    if (!run) return;
    this.#play.textContent = run.isPlaying ? "Pause" : "Play";
    this.#clock.textContent = formatTime(run.nowMs);
    this.#slider.setAttribute("aria-valuetext", formatTime(run.nowMs));
    if (!this.#isJumping) Object.assign(this.#slider, { min: run.startMs, max: run.endMs, value: run.nowMs });
    update(this.#list, run.nodes, () => [
      nodeList(run.nodes, ({ target }) => this.#onSelect(target.value === "" ? null : Number(target.value))),
      el("span.note", {}, "or tap a node on the stage"),
    ]);
    this.select(this.#selected < run.nodes ? this.#selected : null);
  }

  select(node) {
    this.#selected = node;
    if (!this.#run) return;
    const actions = node === null ? [] : Actions[this.#run.states[node]] ?? AllActions;
    const list = this.#list.querySelector("select");
    if (list.value !== `${node ?? ""}`) list.value = `${node ?? ""}`;
    update(this.#buttons, [node, actions], () => nodeActions(actions, (request) => this.#act({ ...request, node })));
  }

  /** One request at a time; the last position always follows. */
  async #jump() {
    this.#wantedMs = Math.ceil(this.#slider.valueAsNumber);
    if (this.#isJumping) return;
    this.#isJumping = true;
    while (this.#wantedMs !== null) {
      const number = this.#wantedMs;
      this.#wantedMs = null;
      await this.#act({ action: "jump", number });
      await new Promise((resolve) => setTimeout(resolve, BetweenJumpsMs));
    }
    this.#isJumping = false;
  }
}
