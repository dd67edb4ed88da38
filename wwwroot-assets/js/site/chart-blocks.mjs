// The small charts of the static site.
import { pointsOf } from "../standalone/answer-chart.mjs";
import { el, formatNumber, setAttributes, update } from "../standalone/dom.mjs";
import { latestOnly } from "./time-block.mjs";

/** The lengths of the pause end at 30 s. The position after them is a kill. */
const LastSecond = 30.5;

const plotOf = (viewBox, ...lines) =>
  el("svg:svg.plot", { viewBox, preserveAspectRatio: "none", "aria-hidden": "true" }, lines);

const axisOf = (name, ticks) =>
  el(`div.${name}.note`, { "aria-hidden": "true" }, ticks.map((tick) => el("span", {}, tick)));

export function curveBlock() {
  const element = el("figure");
  function show({ plot: { names, max, axisTitle, unit, drawn, run, band } }) {
    const scale = { options: names, max };
    const edge = (side) => pointsOf(scale, band.map((range) => range[side])).split(" ");
    const dots = run.length > 0 ? pointsOf(scale, run).split(" ") : [];
    const key = (style, text, heights) => heights.length > 0 && el(`span.key.${style}`, {}, text);
    element.replaceChildren(
      el("span.note", {}, unit), axisOf("heights", [max, max / 2, 0].map(formatNumber)),
      plotOf("0 0 100 100", el("svg:path.grid", { d: "M0 0H100M0 50H100M0 100H100" }),
        el("svg:polygon.band-area", { points: [...edge("high"), ...edge("low").reverse()].join(" ") }),
        el("svg:polyline.line", { points: dots.join(" ") }),
        dots.map((dot) => el("svg:polyline.line.dot", { points: `${dot} ${dot}` })),
        el("svg:polyline.drawn", { points: pointsOf(scale, drawn) })),
      axisOf("columns", names),
      axisOf("columns", [axisTitle]),
      el("figcaption.row.note", {}, key("drawn", "You", drawn), key("run", "This run", run),
        key("band", "90 % of other runs", band)));
  }
  return { element, style: "chart", show };
}

export function beliefsBlock() {
  const element = el("figure");
  const sampleOf = ({ name, text, sample }) => el("li", {},
    el("svg:svg", { viewBox: "0 0 1 1", "aria-hidden": "true" }, el(`svg:path.${name}`, { d: sample })), ` ${text}`);
  return {
    element,
    style: "beliefs inline-row",
    show: ({ nodes, text, drawings }) => element.replaceChildren(
      el("svg:svg", { viewBox: `0 0 ${nodes} ${nodes}`, role: "img", "aria-label": text },
        drawings.map(({ name, path }) => el(`svg:path.${name}`, { d: path }))),
      el("figcaption.note.stack", {}, text, el("ul", {}, drawings.map(sampleOf)))),
  };
}

/** @param {{ label: string }} block @param {import("./screen.mjs").BlockHost} host */
export function pauseBlock({ label }, host) {
  const choose = latestOnly(host.act);
  const placeOf = ({ seconds, share }) => `${seconds} ${100 - 100 * share}`;
  const lineOf = ({ key, simulated, real }) => el(`svg:g.${key}`, {},
    el("svg:polyline", { points: simulated.map(placeOf).join(" ") }),
    real.map((point) => el("svg:path.dot", { d: `M${placeOf(point)}h0` })));
  const curves = el("svg:g");
  const cursor = el("svg:path.cursor");
  const moveCursor = () => cursor.setAttribute("d", `M${slider.value} 0V100`);
  const slider = el("input", {
    type: "range", min: 0, max: LastSecond, step: 0.5, "aria-label": label, "data-testid": "pause-length",
    input: moveCursor,
    change: () => choose({ action: "chooseFault", number: Math.max(0, 2 * slider.valueAsNumber - 1) }),
  });
  const grid = el("svg:path.grid", { d: "M0 0H30M0 50H30M0 100H30M10 0V100M20 0V100M30 0V100" });
  return {
    element: el("figure", {}, axisOf("heights", ["100 %", "50 %", "0"]),
      plotOf(`0 0 ${LastSecond} 100`, grid, cursor, curves),
      axisOf("seconds", ["0 s", "10 s", "20 s", "kill"]), slider, axisOf("columns", [label])),
    style: "chart pauses",
    show({ lines, place, fault }) {
      update(curves, lines, () => lines.map(lineOf));
      slider.valueAsNumber = (place + 1) / 2;
      setAttributes(slider, { "aria-valuetext": fault });
      moveCursor();
    },
  };
}
