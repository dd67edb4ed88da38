// The answers of the class on a phone, with the student's own place among them.
import { el, formatNumber } from "./dom.mjs";

const toPoint = (question, height, index) => `${((index + 0.5) / question.options.length) * 100},${
  100 - Math.min(1, Math.max(0, height / question.max)) * 100}`;

/** Returns the points of a line through the heights of a curve, in a box of 100 by 100. */
export const pointsOf = (question, heights) => heights.map((height, at) => toPoint(question, height, at)).join(" ");

/** Returns the grid and the labels of a curve. @param {Element[]} lines @param {Element} [field] lies over them */
export function curvePlot(question, lines, field) {
  return el("div.curve", {},
    el("p.note", {}, `${formatNumber(question.max)} ${question.unit}`),
    el("div.axes", {},
      el("svg:svg.plot", { viewBox: "0 0 100 100", preserveAspectRatio: "none", "aria-hidden": "true" },
        el("svg:path.grid", { d: "M0 0H100M0 25H100M0 50H100M0 75H100M0 100H100" }), lines),
      field),
    el("div.names.note", {}, question.options.map((name) => el("span.grow", {}, name))),
    el("p.names.note", {}, question.axis));
}

export function answerChart(question, chart, answers) {
  const most = Math.max(1, ...chart.bars.flatMap((bar) => bar.counts));
  const rounds = chart.totals.length;
  const classOf = (round) => (round + 1 < rounds ? "earlier" : "latest");
  const isMarked = (bar) => bar.isRight || bar.isAccepted;
  const correctIn = (round) => (round < chart.correct.length ? `, ${chart.correct[round]} correct` : "");
  const bars = chart.bars.map((bar) => el(`div.${isMarked(bar) ? "right" : ""}`, {},
    el("dt", {}, bar.label, isMarked(bar) && el("b", {}, bar.isRight ? " ✓ this run" : " ✓ correct")),
    bar.counts.map((count, round) => el(`dd.${classOf(round)}`, {},
      el("span.bar", { style: `--share: ${count / most}` }), el("span.spoken", {}, `Vote ${round + 1}: `), count,
      answers[round]?.bar === bar.label && el("span.you", { "data-testid": "you" }, "you")))));
  return el("figure.stack", { "aria-label": "Answers of the class", "data-testid": "chart" },
    question.kind === "curve" && curves(question, chart, answers.findLast(Boolean)?.values ?? []),
    bars.length > 0 && el("dl.bars", {}, bars),
    el("figcaption.row.note", {}, chart.totals.map((total, round) => el(
      question.kind === "curve" || rounds === 1 ? "span" : `span.key.${classOf(round)}`, {},
      `${rounds > 1 ? `Vote ${round + 1}: ` : ""}${total} ${total === 1 ? "answer" : "answers"}${correctIn(round)}`))));
}

function curves(question, { middle, run }, own) {
  const edge = (side) => middle.map((range, index) => toPoint(question, range[side], index));
  const key = (style, text, heights) => heights.length > 0 && el(`span.key.${style}`, {},
    text, el("span.spoken", {}, `: ${heights.flat().map(formatNumber).join(", ")}`));
  return [
    curvePlot(question, [
      el("svg:polygon.band-area", { points: [...edge(1), ...edge(0).reverse()].join(" ") }),
      el("svg:polyline.line", { points: pointsOf(question, run) }),
      el("svg:polyline.drawn", { points: pointsOf(question, own) }),
    ]),
    el("p.row.note", {},
      key("drawn", "you", own), key("band", "middle half of the class", middle), key("run", "this run", run)),
  ];
}
