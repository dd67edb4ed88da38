/**
 * Draws the past of the subject as arrows: the message that first told each node the value or its belief, and the probe
 * that got no answer.
 */
import { drawCross } from './ending-painter.mjs';
import { Badge, Fate, Fill, Ring } from './frame-format.mjs';
import { drawPill, measurePill } from './labels.mjs';
import { drawLink, isPartitioned, linkBetween, pointOn, shareBeforePartition } from './links.mjs';

/** With more arrows than this, only those of the latest round have labels, and with more of these none has. */
const MaxLabeled = 8;
const MaxWithHelpers = 3;
/** Half the width of the cross at the end of a lost message, CSS px. */
const CrossSize = 6;
/** Positions of a label on its arrow, in order of preference. */
export const LabelShares = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74];

/**
 * @typedef {{ from: number, to: number, color: string, alpha: number, text: string, isThin?: boolean,
 *   isDashed?: boolean, isLost?: boolean }} Arrow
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
      const said = round > 0 ? `round ${round}` : value;
      const text = cluster.scene.items ? '' : said;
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
 * Returns the share of its link at which an arrow ends: a lost one at the partition, or else halfway.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {{ from: number, to: number, isLost?: boolean }} arrow
 * @param {import('./links.mjs').Link} link
 */
export function endOf(layout, { from, to, isLost }, link) {
  return isLost ? shareBeforePartition(layout, { from, to, fate: Fate.Stopped, fateAt: 0.5 }, link, 0.5) : 1;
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
  const past = shown.map(({ from, to, text, isDirect, isLost }) =>
    ({ from, to, text, isLost, color: 'text2', alpha: isDirect ? 1 : 0.6, isDashed: !isDirect }));
  const margin = layout.isSquare ? 4 : Math.min(13, layout.r * 0.28);
  const arrows = [...past, ...tree].filter(({ from, to }) => Math.max(from, to) < layout.x.length)
    .map(arrow => ({ ...arrow, link: linkBetween(layout, arrow.from, arrow.to, margin) }))
    .map(arrow => ({ ...arrow, until: endOf(layout, arrow, arrow.link) }));
  const width = Math.max(1.2, Math.min(2.8, layout.r * 0.068));
  const head = Math.max(6, Math.min(14, layout.r * 0.36));

  // An arrow that crosses a partition is from before it.
  const brightnessOf = ({ from, to, isLost = false }) =>
    (picture.isBright(to) && (isLost || !isPartitioned(layout, from, to)) ? 1 : 0.16);
  for (const arrow of arrows.toReversed()) {
    const { link, color, alpha, isDashed, isThin, isLost, until } = arrow;

    // An opaque blend, because a translucent line would show through its arrowhead.
    ctx.globalAlpha = brightnessOf(arrow);
    const blend = `rgb(${palette.over(color, alpha)})`;
    ctx.strokeStyle = blend;
    ctx.fillStyle = blend;
    const light = { width: Math.max(1, width * 0.65), head: head * 0.8, dash: isDashed ? [7, 6] : [] };
    const style = isDashed || isThin ? light : { width, head };
    drawLink(ctx, link, { ...style, until, head: isLost ? 0 : style.head });
    if (isLost) {
      drawCross(ctx, palette, pointOn(link, until), CrossSize);
      board.reserve([{ ...pointOn(link, until), width: 2 * CrossSize, height: 2 * CrossSize }]);
    }
  }
  const isTight = layout.r < 19 || layout.height < 400; // A label is then not repeated.
  const said = new Set();
  for (const arrow of arrows) {
    const { link, color, text, until } = arrow;
    if (text === '' || (isTight && said.has(text))) continue;
    const size = measurePill(ctx, picture, text);
    const box = link.length > size.width * 0.6 + 2 * head
      && board.place(LabelShares.map(share => ({ ...pointOn(link, share * until), ...size })));
    if (!box) continue;
    said.add(text);
    ctx.globalAlpha = brightnessOf(arrow);
    drawPill(ctx, palette, box, { text, color });
  }
  ctx.globalAlpha = 1;
}
