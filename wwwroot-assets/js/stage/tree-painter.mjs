/**
 * Draws the past of the subject as arrows: the message that first told each node the value or its belief, and the probe
 * that got no answer.
 */
import { Badge, Fill, Ring } from './frame-format.mjs';
import { drawPill, measurePill } from './labels.mjs';
import { drawLink, isPartitioned, linkBetween, pointOn } from './links.mjs';

/** With more arrows than this, only those of the latest round have labels, and with more of these none has. */
const MaxLabeled = 8;
const MaxWithHelpers = 3;
/** Positions of a label on its arrow, in order of preference. */
export const LabelShares = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74];

/**
 * @typedef {{ from: number, to: number, color: string, alpha: number, text: string, isThin?: boolean,
 *   isDashed?: boolean }} Arrow
 * @param {import('./cluster-state.mjs').ClusterState} cluster
 * @returns {Arrow[]} the infection tree of the subject
 */
export function treeOf(cluster) {
  const { member, generation, hasGenerations } = cluster.scene;
  const arrows = [];
  cluster.labels.forEach((label, to) => {
    if (!label || cluster.badges[to] & (Badge.Down | Badge.Left)) return;
    const slot = cluster.slotOf(to);
    if (member !== null && to !== member) {
      const color = { [Ring.Alive]: 'alive', [Ring.Suspect]: 'suspect', [Ring.Dead]: 'dead' }[cluster.belief[to]];
      if (label.toldBy >= 0) arrows.push({ from: label.toldBy, to, color: color ?? 'left', round: 0, isThin: true });
    } else if (label.informedBy >= 0 && slot >= Fill.A && slot <= Fill.C) {
      const round = member === null ? label.round : 0;
      const value = hasGenerations ? `${label.text} · gen ${generation}` : label.text;
      const text = round > 0 ? `round ${round}` : value;
      arrows.push({ from: label.informedBy, to, color: 'abc'[slot - Fill.A], round, text });
    }
  });
  const latest = Math.max(0, ...arrows.map(arrow => arrow.round));
  const newest = arrows.filter(arrow => arrow.round === latest).length;
  const alphaOf = round => (round === latest ? 0.85 : 0.45);
  return arrows.filter(arrow => arrow.from < cluster.count).map(arrow => ({
    ...arrow,
    alpha: arrow.isThin ? 0.55 : alphaOf(arrow.round),
    text: arrows.length <= MaxLabeled || member !== null || (arrow.round === latest && newest <= MaxLabeled / 2)
      ? arrow.text ?? '' : '',
  }));
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {import('./labels.mjs').LabelBoard} board
 */
export function drawTree(ctx, picture, board) {
  const { cluster, layout, palette } = picture;
  const tree = treeOf(cluster);

  // When the suspicion has spread, the helpers of the first probe would only add to the lines.
  const shown = cluster.scene.pastMessages.filter(message => message.isDirect || tree.length <= MaxWithHelpers);
  /** @type {Arrow[]} */
  const past = shown.map(({ from, to, text, isDirect }) =>
    ({ from, to, text, color: 'text2', alpha: isDirect ? 1 : 0.6, isDashed: !isDirect }));
  const arrows = [...past, ...tree].filter(({ from, to }) => Math.max(from, to) < layout.x.length)
    .map(arrow => ({ ...arrow, link: linkBetween(layout, arrow.from, arrow.to, Math.min(13, layout.r * 0.28)) }));
  const width = Math.max(1.2, Math.min(2.8, layout.r * 0.068));
  const head = Math.max(6, Math.min(14, layout.r * 0.36));

  // An arrow across a partition is from before it.
  const brightnessOf = (from, to) => (picture.isBright(to) && !isPartitioned(layout, from, to) ? 1 : 0.16);
  for (const { link, color, alpha, isDashed, isThin, from, to } of arrows.toReversed()) {
    // An opaque blend, because a translucent line would show through its arrowhead.
    ctx.globalAlpha = brightnessOf(from, to);
    const blend = `rgb(${palette.over(color, alpha)})`;
    ctx.strokeStyle = blend;
    ctx.fillStyle = blend;
    const light = { width: Math.max(1, width * 0.65), head: head * 0.8, dash: isDashed ? [7, 6] : [] };
    drawLink(ctx, link, isDashed || isThin ? light : { width, head });
  }
  const isTight = layout.r < 19 || layout.height < 400; // A label is then not repeated.
  const said = new Set();
  for (const { link, color, text, from, to } of arrows) {
    if (text === '' || (isTight && said.has(text))) continue;
    const size = measurePill(ctx, picture, text);
    const box = link.length > size.width * 0.6 + 2 * head
      && board.place(LabelShares.map(share => ({ ...pointOn(link, share), ...size })));
    if (!box) continue;
    said.add(text);
    ctx.globalAlpha = brightnessOf(from, to);
    drawPill(ctx, palette, box, { text, color });
  }
  ctx.globalAlpha = 1;
}
