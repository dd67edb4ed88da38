// A stage of the static site, with its caption, its legend, and the list of its nodes for the keyboard.
import { followNodes, keepLegendHeight } from "../lab/stage-frame.mjs";
import { el, setAttributes, update } from "../standalone/dom.mjs";
import { StageView } from "../standalone/stage-view.mjs";

/** A screen reader hears of a playing run at most this often. */
const AnnounceMs = 5_000;

const Keys = "Tab reaches the nodes; arrows move between them, and Enter selects one.";

function symbolOf({ name, text, points, isHollow }) {
  const fill = isHollow ? "hollow" : "";
  const symbol = points
    ? el(`svg:svg.swatch.own.${fill}`, { viewBox: "-1.1 -1.1 2.2 2.2", "aria-hidden": "true" },
      el("svg:polygon", { points }))
    : el(`span.swatch.${name}`, { "aria-hidden": "true" });
  return el("li", {}, el("span.inline-row", {}, symbol, text));
}

export function legendBlock() {
  const list = el("ul.wrap", { "aria-label": "Legend", "data-testid": "legend" });
  return {
    element: el("div.legend", {}, el("div.plain", {}, list)),
    style: "legend",
    show: ({ symbols }) => update(list, symbols, () => symbols.map(symbolOf)),
  };
}

export function placesBlock() {
  const element = el("div");
  const placeOf = (index, count) =>
    el("span.place", { style: `--turn: ${index / count}turn`, "aria-hidden": "true" }, `n${index}`);
  return {
    element,
    style: "places",
    show: ({ count, text }) => element.replaceChildren(
      ...Array.from({ length: count }, (_, index) => placeOf(index, count)), el("p.muted", {}, text)),
  };
}

export class StageBlock {
  style = "frame";
  #host;
  #block;
  #view;
  #marks = [];
  #legend = legendBlock();
  #summary = el("span", { "data-testid": "informed-count" });
  #nodes = el("ol.nodes", { "aria-label": "Nodes" });
  #spoken = el("p.spoken", { "aria-live": "polite" });
  #spokenAt = -Infinity;
  #hasGap = false;
  #keys;
  #legendSizes;

  /** @param {any} block @param {import("./screen.mjs").BlockHost} host */
  constructor(block, host) {
    this.#host = host;
    this.#block = block;
    this.#view = new StageView({
      onSelect: (node) => host.act({ action: "select", node }),
      onKey: (number, node) => host.act(
        this.#block.choosesKeys ? { action: "key", number } : { action: "select", node }),
      onMarks: (marks) => this.#showLegend(marks),
      onShown: () => {
        this.element.dataset.shown = "";
        host.onShown();
      },
    });
    const id = `stage-summary-${block.source}`;
    this.element = el("section", { "aria-label": block.label, "aria-describedby": id, "data-row": block.isRow },
      el("p.spoken", { id }, this.#summary, !block.isRow && `. ${Keys}`), this.#nodes, this.#view.element,
      this.#legend.element, !block.isRow && this.#spoken);
    host.stages.set(block.source, this);
  }

  get playheadMs() {
    return this.#view.stage.report().playheadMs;
  }

  show(block) {
    const before = this.#block;
    this.#block = block;
    const isNew = !this.#view.stage;
    if (isNew) this.#open();
    const { stage } = this.#view;
    if (isNew || block.places !== before.places) stage.setPlaces(block.places);
    if (isNew || block.selected !== before.selected) stage.select(block.selected ?? null);
    setAttributes(this.element, { "data-t": block.timeMs, "data-status": block.status, "data-hash": block.traceHash });
    this.#view.say(block.sentence);
    update(this.#summary, block.summary, () => block.summary);
    this.#announce();
    this.#showNodes();
    this.#showLegend(this.#marks);
  }

  /** After a gap the stage refuses all frames up to the next snapshot, for which it asks once. */
  push(frame) {
    const hasGap = this.#view.stage.push(frame) === "resync";
    if (hasGap && !this.#hasGap) this.#host.onGap();
    this.#hasGap = hasGap;
  }

  dispose() {
    this.#host.stages.delete(this.#block.source);
    this.#keys.dispose();
    this.#legendSizes.disconnect();
    this.#view.close();
  }

  #open() {
    const { isRow, isStill } = this.#block;
    this.#view.open({ layout: isRow ? "row" : "auto", ...isStill && { reducedMotion: true } });
    this.#keys = followNodes(this.element, this.#view.stage, () => {});
    this.#legendSizes = keepLegendHeight(this.element);
  }

  #announce() {
    if (this.#block.status === "live" && performance.now() - this.#spokenAt < AnnounceMs) return;
    this.#spokenAt = performance.now();
    update(this.#spoken, this.#view.sentence, () => this.#view.sentence);
  }

  #showNodes() {
    const { nodes, selected } = this.#block;
    update(this.#nodes, nodes.length, () => nodes.map((_, node) => el("li", {}, el("button", {
      type: "button", tabindex: node === 0 ? 0 : -1, "data-node": node, "data-testid": `node-n${node}`,
      click: () => this.#host.act({ action: "select", node }),
    }))));
    for (const [node, button] of this.#nodes.querySelectorAll("button").entries()) {
      setAttributes(button, { "aria-label": nodes[node], "aria-pressed": `${node === selected}` });
    }
  }

  #showLegend(marks) {
    this.#marks = marks;
    const symbols = this.#block.legend.filter((symbol) => symbol.marks.some((mark) => marks.includes(mark)));
    this.#legend.show({ symbols });
  }
}
