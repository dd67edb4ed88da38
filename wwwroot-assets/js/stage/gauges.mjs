/**
 * Draws a gauge inside a disc: an arc that closes when the value reaches the limit, the two numbers, and a word. The
 * protocol of the run declares its gauges in the scene. The arc has no color, because a gauge is no belief.
 * @typedef {object} Gauge
 * @property {number} type   its place in the list of the scene
 * @property {number} value  rounded down to what is shown, so that it never reaches the limit early
 * @property {number} limit
 *
 * @typedef {Gauge & { kind: number, name: string }} ShownGauge
 */

export const GaugeKind = Object.freeze({ Timer: 0, Count: 1, Level: 2 });

const Turn = 2 * Math.PI;
const Top = -Math.PI / 2;
const MinRadius = 8;
const MinRadiusWithText = 17;
/** From this radius on, "of" has room. */
const MinRadiusWithWords = 32;
/** A count with a higher limit is drawn as one arc. */
const MaxSegments = 12;
/** A level can rise without bound. */
const MaxLevel = 99;

/** @param {import('./frame-decoder.mjs').GaugeRecord} record @returns {Gauge} */
export function toGauge({ type, value, limit }) {
  return { type, limit, value: Math.floor(Math.max(0, value) * 10 + 1e-6) / 10 };
}

/**
 * @param {import('./cluster-state.mjs').ClusterState} cluster
 * @param {number} index
 * @returns {ShownGauge | undefined}
 */
export function gaugeOf(cluster, index) {
  const gauge = cluster.gauges.get(index);
  return gauge && { ...gauge, ...cluster.scene.gauges[gauge.type] };
}

/** @param {number} r the radius of a disc */
export const hasRoomForGauge = r => r >= MinRadius;

/** @param {number} r the radius of a disc */
export const hasRoomForGaugeText = r => r >= MinRadiusWithText;

/**
 * Returns value and limit, for example "2.8/5 s".
 * @param {Pick<ShownGauge, 'value' | 'limit' | 'kind'>} gauge
 * @param {string} between
 */
export function gaugeText({ value, limit, kind }, between) {
  const isWhole = kind === GaugeKind.Count || (value >= 10 && Number.isInteger(limit));
  const number = isWhole ? String(Math.floor(value)) : value.toFixed(1);
  const shown = kind === GaugeKind.Level && value >= MaxLevel + 1 ? `>${MaxLevel}` : number;
  return `${shown}${between}${Number(limit.toFixed(1))}${kind === GaugeKind.Timer ? ' s' : ''}`;
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {string} ink a CSS color that can be seen on the disc
 * @param {{ x: number, y: number, r: number }} disc
 * @param {ShownGauge} gauge
 */
export function drawGaugeArc(ctx, ink, { x, y, r }, { value, limit, kind }) {
  const width = Math.max(2, r * 0.11);
  const parts = kind === GaugeKind.Count && limit <= MaxSegments ? limit : 1;
  const gap = parts > 1 ? 0.06 : 0; // A share of one part, at each of its ends.
  const reached = Math.min(1, value / limit);
  const base = ctx.globalAlpha;
  ctx.lineWidth = width;
  ctx.strokeStyle = ink;
  for (let part = 0; part < parts; part++) {
    const from = (part + gap) / parts;
    const to = (part + 1 - gap) / parts;
    for (const [end, alpha] of [[to, 0.2], [Math.min(to, reached), 1]]) {
      if (end <= from) continue;
      ctx.beginPath();
      ctx.arc(x, y, r - 1.5 - width / 2, Top + Turn * from, Top + Turn * end);
      ctx.globalAlpha = base * alpha;
      ctx.stroke();
    }
  }
  ctx.globalAlpha = base;
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {{ x: number, y: number, r: number }} disc
 * @param {ShownGauge} gauge
 */
export function drawGaugeText(ctx, palette, { x, y, r }, gauge) {
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = palette.css('text');
  ctx.font = `700 ${Math.max(10.5, r * 0.34).toFixed(1)}px ${palette.font}`;
  ctx.fillText(gaugeText(gauge, r >= MinRadiusWithWords ? ' of ' : '/'), x, y - r * 0.1, r * 1.5);
  ctx.fillStyle = palette.css('text2');
  ctx.font = `500 ${Math.max(9, r * 0.3).toFixed(1)}px ${palette.font}`;
  ctx.fillText(gauge.name, x, y + r * 0.37, r * 1.25);
}
