/**
 * Draws the panel of a figure: the chart of the estimates with the bar of their sum, or the histogram of in-degrees.
 * @typedef {import('./exchange-panel.mjs').Area} Area
 * @typedef {Pick<import('./exchange-panel.mjs').Sheet, 'ctx' | 'palette' | 'font'>} Sheet
 */
import { colorOfStep } from './estimate-marks.mjs';
import { write } from './exchange-figures.mjs';
import { Fill } from './frame-format.mjs';

/** The places in a sample. */
const Place = Object.freeze({ Time: 0, Truth: 1, Lowest: 2, Highest: 3, FirstLine: 4 });
/** A lower panel has small texts, CSS px. */
const MinRoomyHeight = 240;
/** The width of the color scale beside the chart, CSS px. */
const ScaleWidth = 6;
/** Held, in flight, lost and queued: gray, hollow, the color of a closed link, and that of a paused node. */
const PartColors = ['none', 'canvas', 'dead', 'paused'];

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture with a panel
 */
export function drawFigurePanel(ctx, { panel, palette, cluster: { figure } }) {
  const isRoomy = panel.height >= MinRoomyHeight;
  const sheet = { ctx, palette, font: isRoomy ? Math.min(palette.nameSize - 1.5, panel.width / 32) : 11 };
  ctx.beginPath();
  ctx.roundRect(panel.left, panel.top, panel.width, panel.height, 10);
  ctx.fillStyle = palette.css('page');
  ctx.fill();
  ctx.lineWidth = 1;
  ctx.strokeStyle = palette.css('border');
  ctx.stroke();
  const pad = isRoomy ? sheet.font : 7;
  const inner = {
    left: panel.left + pad, top: panel.top + 0.7 * pad, width: panel.width - 2 * pad, height: panel.height - 1.4 * pad,
  };
  const { chart, balance, histogram } = figure;
  if (histogram) drawHistogram(sheet, inner, histogram);
  if (!chart || !balance) return;
  const height = sheet.font * (isRoomy ? 4.6 : 3.5);
  const gap = isRoomy ? sheet.font : 0;
  drawChart(sheet, { ...inner, height: inner.height - height - gap }, chart, figure.samples);
  drawBalance(sheet, { ...inner, top: inner.top + inner.height - height, height }, balance);
}

/** @param {Sheet} sheet @param {Area} area */
function drawTitle(sheet, area, title, note, noteStyle = {}) {
  const y = area.top + sheet.font * 0.6;
  const used = write(sheet, String(title), { x: area.left, y, weight: 700, maxWidth: area.width });
  const maxWidth = area.width - used - 8;
  write(sheet, String(note), { x: area.left + area.width, y, align: 'right', color: 'text2', maxWidth, ...noteStyle });
}

/**
 * @param {Sheet} sheet
 * @param {Area} area
 * @param {import('./figure.mjs').Chart} chart
 * @param {import('./figure.mjs').Sample[]} samples
 */
function drawChart(sheet, area, chart, samples) {
  const { ctx, palette, font } = sheet;
  drawTitle(sheet, area, chart.title, chart.note);
  const gutter = font * (0.62 * Math.max(3, ...chart.rangeTexts.map(text => String(text).length)) + 0.4);
  const plot = {
    left: area.left + gutter, top: area.top + 1.7 * font, width: area.width - gutter - ScaleWidth - 6 * font,
    height: Math.max(1, area.height - 3 * font),
  };
  const [low, high] = chart.range;
  const [from, to] = chart.times;
  const xOf = sample => plot.left + ((sample[Place.Time] - from) / (to - from)) * plot.width;

  // A point far outside would be a line that some canvases drop.
  const yOf = value => plot.top + Math.max(-9, Math.min(9, (high - value) / (high - low))) * plot.height;
  ctx.fillStyle = palette.css('canvas');
  ctx.fillRect(plot.left, plot.top, plot.width, plot.height);
  ctx.save();
  ctx.beginPath();
  ctx.rect(plot.left - 2, plot.top - 1, plot.width + ScaleWidth + 4, plot.height + 2);
  ctx.clip();
  if (chart.hasBand) drawBand(sheet, samples, xOf, yOf);
  drawLines(sheet, chart, samples, { xOf, yOf });
  drawTruth(sheet, samples, { xOf, yOf, right: plot.left + plot.width });
  drawScale(sheet, plot, chart.steps, samples.at(-1)[Place.Truth], yOf);
  ctx.restore();
  drawAxes(sheet, plot, chart);
  drawEndLabels(sheet, plot, chart, samples.at(-1), yOf);
}

function drawBand({ ctx, palette }, samples, xOf, yOf) {
  const known = samples.filter(sample => Number.isFinite(sample[Place.Lowest]));
  ctx.beginPath();
  for (const sample of known) ctx.lineTo(xOf(sample), yOf(sample[Place.Highest]));
  for (const sample of known.toReversed()) ctx.lineTo(xOf(sample), yOf(sample[Place.Lowest]));
  ctx.fillStyle = palette.css('none', 0.22);
  ctx.fill();
}

/** A line has a gap where its node has no estimate. */
function drawLines({ ctx, palette }, chart, samples, { xOf, yOf }) {
  const trace = place => {
    let isOpen = false;
    ctx.beginPath();
    for (const sample of samples) {
      const isKnown = Number.isFinite(sample[place]);
      if (isKnown && !isOpen) ctx.moveTo(xOf(sample) - 1.5, yOf(sample[place]));
      if (isKnown) ctx.lineTo(xOf(sample), yOf(sample[place]));
      isOpen = isKnown;
    }
  };
  const stroke = (width, color) => {
    ctx.lineWidth = width;
    ctx.strokeStyle = color;
    ctx.stroke();
  };
  ctx.lineJoin = 'round';
  const now = samples.at(-1);
  for (let place = Place.FirstLine; place < now.length; place++) {
    trace(place);
    stroke(1, palette.css('none', 0.7));
  }
  if (Number.isInteger(chart.selected)) {
    trace(Place.FirstLine + chart.selected);
    stroke(2, palette.css('accent'));
  }
}

/** The truth is dashed, and goes on to the right edge. Each change is a solid step, which no gap of a dash hides. */
function drawTruth({ ctx, palette }, samples, { xOf, yOf, right }) {
  const levels = samples.filter((sample, place) => sample[Place.Truth] !== samples[place - 1]?.[Place.Truth]);
  const dashes = [];
  const steps = [];
  levels.forEach((sample, place) => {
    if (!Number.isFinite(sample[Place.Truth])) return;
    const next = levels[place + 1];
    const y = yOf(sample[Place.Truth]);
    const end = next ? xOf(next) : right;
    dashes.push([xOf(sample), y, end, y]);
    if (Number.isFinite(next?.[Place.Truth])) steps.push([end, y, end, yOf(next[Place.Truth])]);
  });
  ctx.lineWidth = 1.6;
  ctx.strokeStyle = palette.css('text');
  for (const [lines, pattern] of [[dashes, [5, 4]], [steps, []]]) {
    ctx.beginPath();
    for (const [fromX, fromY, toX, toY] of lines) {
      ctx.moveTo(fromX, fromY);
      ctx.lineTo(toX, toY);
    }
    ctx.setLineDash(pattern);
    ctx.stroke();
  }
}

/** Shows which color a disc has now at each height of the chart. */
function drawScale({ ctx, palette }, plot, steps, truth, yOf) {
  if (!Number.isFinite(truth)) return;
  const left = plot.left + plot.width + 1;
  steps.slice(0, 3).forEach((distance, step) => {
    ctx.fillStyle = colorOfStep(palette, Fill.TooHigh, step + 1);
    ctx.fillRect(left, plot.top, ScaleWidth, Math.max(0, yOf(truth + distance) - plot.top));
    ctx.fillStyle = colorOfStep(palette, Fill.TooLow, step + 1);
    ctx.fillRect(left, yOf(truth - distance), ScaleWidth, Math.max(0, plot.top + plot.height - yOf(truth - distance)));
  });
}

/** @param {Sheet} sheet @param {Area} plot @param {import('./figure.mjs').Chart} chart */
function drawAxes(sheet, plot, { rangeTexts, timeTexts }) {
  const bottom = plot.top + plot.height;
  const small = { color: 'text2', scale: 0.88 };
  write(sheet, String(rangeTexts[1]), { ...small, x: plot.left - 4, y: plot.top + 4, align: 'right' });
  write(sheet, String(rangeTexts[0]), { ...small, x: plot.left - 4, y: bottom - 4, align: 'right' });
  const y = bottom + 0.7 * sheet.font;
  write(sheet, String(timeTexts[0]), { ...small, x: plot.left, y });
  write(sheet, String(timeTexts[1]), { ...small, x: plot.left + plot.width, y, align: 'right' });
}

/** Names the dashed line, and a bundle that has closed beside it. The two texts keep their order and a distance. */
function drawEndLabels(sheet, plot, chart, now, yOf) {
  const { font } = sheet;
  const style = { x: plot.left + plot.width + ScaleWidth + 5, maxWidth: 6 * font - 3 };
  const inside = y => Math.max(plot.top + 0.5 * font, Math.min(plot.top + plot.height - 0.5 * font, y));
  const truth = inside(yOf(now[Place.Truth]));
  write(sheet, String(chart.truth), { ...style, y: truth, weight: 700 });
  const side = now[Place.Lowest] < now[Place.Truth] ? 1 : -1;
  const distance = Math.max(1.15 * font, Math.abs(inside(yOf(now[Place.Lowest])) - truth));
  write(sheet, String(chart.agreed), { ...style, y: truth + side * distance });
}

/**
 * Each part begins where the one before it ends, and a negative one goes back in the lower half of the bar. A line
 * marks where they must end. The distance to it is what the rule has created or destroyed.
 * @param {Sheet} sheet @param {Area} area @param {import('./figure.mjs').Balance} balance
 */
function drawBalance(sheet, area, { title, due, parts, change }) {
  const { ctx, palette, font } = sheet;
  drawTitle(sheet, area, title, change, { color: 'text', weight: 700 });
  const ends = parts.reduce((sums, [, amount]) => [...sums, sums.at(-1) + amount], [0]);
  const least = Math.min(due, ...ends);
  const span = Math.max(due, ...ends) - least || 1;
  const xOf = amount => area.left + ((amount - least) / span) * (area.width - 2);
  const height = area.height * 0.22;
  const top = area.top + (area.height - height) / 2;
  const column = area.width / Math.min(parts.length, PartColors.length);
  let x = area.left;
  parts.slice(0, PartColors.length).forEach(([text, amount], place) => {
    const half = amount < 0 ? height / 2 : 0;
    const left = xOf(ends[place]);
    const bar = { left, top: top + half, width: xOf(ends[place + 1]) - left, height: height - half };
    if (amount !== 0) drawPart(sheet, bar, PartColors[place]);
    const y = area.top + area.height - 0.55 * font;
    drawPart(sheet, { left: x, top: y - 0.35 * font, width: 0.7 * font, height: 0.7 * font }, PartColors[place]);
    write(sheet, String(text), { x: x + font, y, color: 'text2', maxWidth: column - font - 4 });
    x += column;
  });
  if (change !== '') drawHatch(sheet, { left: xOf(due), top, width: xOf(ends.at(-1)) - xOf(due), height });
  ctx.fillStyle = palette.css('text');
  ctx.fillRect(xOf(due) - 1, top - 3, 2, height + 6);
}

function drawPart({ ctx, palette }, { left, top, width, height }, color) {
  ctx.fillStyle = palette.css(color);
  ctx.fillRect(left, top, width, height);
  ctx.lineWidth = 1;
  ctx.strokeStyle = palette.css(color === 'canvas' ? 'text2' : color);
  ctx.strokeRect(left, top, width, height);
}

function drawHatch({ ctx, palette }, { left, top, width, height }) {
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, top, width, height);
  ctx.clip();
  ctx.beginPath();
  for (let x = Math.min(left, left + width) - height; x < Math.max(left, left + width); x += 5) {
    ctx.moveTo(x, top + height);
    ctx.lineTo(x + height, top);
  }
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = palette.css('text');
  ctx.stroke();
  ctx.restore();
}

/** @param {Sheet} sheet @param {Area} area @param {import('./figure.mjs').Histogram} histogram */
function drawHistogram(sheet, area, { title, note, width, counts }) {
  const { ctx, palette, font } = sheet;
  drawTitle(sheet, area, title, note, { color: 'text', weight: 700 });
  const pitch = area.width / counts.length;
  const bottom = area.top + area.height - 1.1 * font;
  const room = Math.max(1, area.height - 3.4 * font);
  const most = Math.max(1, ...counts);
  const hasAllCounts = pitch >= 0.7 * font * most.toLocaleString('en').length + 2;
  const every = [1, 2, 5, 10, 20].find(step => step * pitch >= 2.2 * font) ?? 40;
  ctx.fillStyle = palette.css('border');
  ctx.fillRect(area.left, bottom, area.width, 1);
  counts.forEach((count, place) => {
    const x = area.left + (place + 0.5) * pitch;
    const height = count > 0 ? Math.max(1.5, (count / most) * room) : 0;
    ctx.fillStyle = palette.css('none');
    ctx.fillRect(x - pitch * 0.4, bottom - height, pitch * 0.8, height);
    const hasCount = count > 0 && (hasAllCounts || place === counts.indexOf(most));
    const style = { x, scale: 0.9, align: /** @type {CanvasTextAlign} */ ('center') };
    if (hasCount) write(sheet, count.toLocaleString('en'), { ...style, y: bottom - height - 0.5 * font });
    if (place % every === 0) write(sheet, String(place * width), { ...style, y: bottom + 0.7 * font, color: 'text2' });
  });
}
