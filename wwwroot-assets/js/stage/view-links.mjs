/**
 * Draws the links of partial views: faint lines, dark ones for the selected node, dashed ones to a node that has
 * stopped, and thick ones between groups that have just united. A link has an arrowhead if it is directed, or if only
 * one of its ends keeps it.
 */
import { radiusOf } from './figure.mjs';
import { Badge } from './frame-format.mjs';
import { bendOfNeighbors, drawLink, isPartitioned, linkBetween } from './links.mjs';

/** By their names in the legend, in the order in which they are drawn. */
const Looks = {
  'view-link': { color: 'none', share: 0.55, width: 1, dash: [] },
  'incoming-link': { color: 'none', share: 1, width: 1.6, dash: [] },
  'own-link': { color: 'text', share: 1, width: 1.8, dash: [] },
  'stale-link': { color: 'text', share: 0.8, width: 1.6, dash: [4, 4] },
  'bridge-link': { color: 'accent', share: 1, width: 2.6, dash: [] },
};
/** The share of its color that a faint link keeps beside those of a selected node. */
const BesideSelected = 0.5;
/** The opacity of a link that crosses a partition, and so carries nothing. */
const AcrossPartition = 0.3;
/** A thin gray line needs more of its color on a dark ground. */
const MinShareInDark = 0.9;

/**
 * @param {import('./cluster-state.mjs').ClusterState} cluster
 * @returns {{ from: number, to: number, mark: string, hasHead: boolean }[]}
 */
function linesOf({ figure, badges, count }) {
  const { links, places, style: { isDirected, selected } } = figure;
  const lines = [];
  for (const [from, peers] of links) {
    for (const to of peers.filter(peer => Number.isInteger(peer) && peer >= 0 && peer < count && from < count)) {
      const isMutual = !isDirected && (links.get(to)?.includes(from) ?? false);
      if (isMutual && to < from) continue;
      let mark = 'view-link';
      if (badges[to] & (Badge.Down | Badge.Left)) mark = 'stale-link';
      else if (places[from] !== places[to]) mark = 'bridge-link';
      else if (from === selected || (isMutual && to === selected)) mark = 'own-link';
      else if (to === selected) mark = 'incoming-link';
      lines.push({ from, to, mark, hasHead: !isMutual });
    }
  }
  return lines;
}

/** Returns the names in the legend of what is drawn. @param {import('./cluster-state.mjs').ClusterState} cluster */
export function marksOfLinks(cluster) {
  const { figure, count } = cluster;
  const sizes = new Set(Array.from({ length: Math.min(64, count) }, (_, index) => figure.radiusShareOf(index)));
  const lines = linesOf(cluster);
  const hasOneWay = !figure.style.isDirected && lines.some(line => line.hasHead && line.mark !== 'stale-link');
  return [
    ...lines.map(line => line.mark), hasOneWay ? 'one-way-link' : '', figure.isolated.length > 0 ? 'isolated' : '',
    sizes.size > 1 ? 'in-degree' : '',
  ];
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 */
export function drawViewLinks(ctx, picture) {
  const { cluster, layout, palette } = picture;
  if (layout.isRow || layout.x.length < cluster.count) return;
  const lines = linesOf(cluster);
  const hasSelected = Number.isInteger(cluster.figure.style.selected);
  const between = (from, to, end) =>
    linkBetween(layout, from, to, radiusOf(picture, end) - layout.r, bendOfNeighbors(layout, from, to));
  for (const [mark, { color, share, width, dash }] of Object.entries(Looks)) {
    const full = palette.isDark ? Math.max(MinShareInDark, share) : share;
    // An opaque blend, because a translucent line would show through its arrowhead.
    const blend = `rgb(${palette.over(color, hasSelected && mark === 'view-link' ? full * BesideSelected : full)})`;
    ctx.strokeStyle = blend;
    ctx.fillStyle = blend;
    for (const { from, to, hasHead } of lines.filter(line => line.mark === mark)) {
      const { x, y } = between(from, to, from);
      ctx.globalAlpha = isPartitioned(layout, from, to) ? AcrossPartition : 1;
      drawLink(ctx, { ...between(from, to, to), x, y }, { width, dash, head: hasHead ? 3 + 3 * width : 0 });
    }
  }
  ctx.globalAlpha = 1;
  drawIsolated(ctx, picture);
}

function drawIsolated(ctx, picture) {
  const { cluster, layout, palette } = picture;
  ctx.lineWidth = 1.2;
  ctx.strokeStyle = palette.css('text');
  ctx.setLineDash([2, 2.5]);
  for (const index of cluster.figure.isolated.filter(node => node < cluster.count)) {
    ctx.beginPath();
    ctx.arc(layout.x[index], layout.y[index], radiusOf(picture, index) + Math.min(3.5, layout.r * 0.4), 0, 2 * Math.PI);
    ctx.stroke();
  }
  ctx.setLineDash([]);
}
