/**
 * Draws up to 64 nodes as labeled discs. All are redrawn when one changes, because that is fast and rings may overlap.
 */
import { drawBadges } from './badges.mjs';
import { drawBeliefs } from './belief-badges.mjs';
import { drawCopies } from './broadcast-painter.mjs';
import { drawDisc, drawNotStarted, haltOf } from './disc.mjs';
import { FigureKind, radiusOf } from './figure.mjs';
import { Fill, FillMask, Ring } from './frame-format.mjs';
import { gaugeOf } from './gauges.mjs';
import { drawHealthRing } from './health-rings.mjs';
import { itemPartsOf } from './items.mjs';
import { drawTile } from './key-tiles.mjs';
import { clamp01, easeOut, Lasts, swell } from './motion.mjs';
import { drawNames, drawStates, planLabels } from './node-labels.mjs';
import { nameOf } from './scene-names.mjs';

/**
 * Returns the appearance of a node's disc. Also used by the magnifier.
 * @param {import('./picture.mjs').Picture} picture
 * @param {number} index
 * @param {{ x: number, y: number, r: number }} place
 */
export function discOf(picture, index, place) {
  const { cluster } = picture;
  const label = cluster.labels[index];
  const value = cluster.scene.siblings[index] || (label?.text ?? '');
  const hasValue = (cluster.scene.hasInitialValue && !picture.layout.isRow) || label?.generation > 0;
  return {
    ...place,
    fill: cluster.fill[index],
    fillBefore: cluster.fillBefore[index],
    blend: easeOut(picture.fillShown(index)),
    ring: cluster.ring[index],
    ringShown: picture.ringShown(index),
    badges: cluster.badges[index],
    share: cluster.shareOfBelievers(index),
    isWitness: cluster.isWitness(index),
    text: hasValue ? value : '',

    // Discs of partial views differ in size. If only the large ones said "up", the others would look down.
    holdsNothing: !hasValue && cluster.scene.figure < FigureKind.Links,
    generation: cluster.scene.hasGenerations ? label?.generation ?? 0 : null,
    hasArc: false,
    gauge: gaugeOf(cluster, index),
    isSquare: picture.layout.isSquare,
    ...cluster.scene.items && { ...itemPartsOf(cluster, index, place.r), holdsNothing: false, generation: null },
    ...cluster.scene.isBroadcast && { text: nameInDisc(picture, index), holdsNothing: false, generation: null },
    ...cluster.scene.figure === FigureKind.Estimates
      && { text: cluster.figure.textOf(index), holdsNothing: false, generation: null },
  };
}

/** The nodes of a broadcast have no value to show. A disc that says "killed" or "paused" has its name beside it. */
function nameInDisc({ cluster, layout }, index) {
  return layout.name === 'hops' && !haltOf(cluster.badges[index]) ? nameOf(cluster.scene, index) : '';
}

export class RingPainter {
  /**
   * @param {CanvasRenderingContext2D} ctx
   * @param {import('./picture.mjs').Picture} picture
   * @returns {boolean} whether a transition is still running
   */
  paintNodes(ctx, picture) {
    const { layout, cluster, camera, dpr, size } = picture;
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.clearRect(0, 0, size.width * dpr, size.height * dpr);
    camera.apply(ctx, dpr);
    picture.labels = planLabels(ctx, picture);
    const timed = new Set(cluster.arcs.map(arc => arc.subject));
    let isChanging = false;
    for (let index = 0; index < Math.min(cluster.count, layout.x.length); index++) {
      isChanging = picture.isChanging(index) || isChanging;
      this.#paintNode(ctx, picture, index, timed.has(index));
    }
    ctx.globalAlpha = 1;
    for (let index = cluster.count; index < layout.x.length; index++) {
      drawNotStarted(ctx, picture.palette, { x: layout.x[index], y: layout.y[index], r: layout.r });
    }
    drawCopies(ctx, picture);
    ctx.globalAlpha = 1;
    drawNames(ctx, picture);
    drawStates(ctx, picture);
    drawBeliefs(ctx, picture);
    ctx.globalAlpha = 1;
    return isChanging;
  }

  #paintNode(ctx, picture, index, hasArc) {
    const { layout, palette, cluster } = picture;
    const age = picture.wallMs - cluster.fillAt[index];
    const isAnimated = !picture.isReduced && (cluster.fill[index] & FillMask) !== Fill.None;
    const disc = discOf(picture, index, { x: layout.x[index], y: layout.y[index], r: radiusOf(picture, index) });
    disc.hasArc = hasArc;
    disc.fullRadius = layout.r;
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    if (layout.isSquare) {
      drawTile(ctx, picture, index);
      drawHealthRing(ctx, palette, disc);
      drawBadges(ctx, palette, disc);
      return;
    }
    if (isAnimated && age < Lasts.ripple) drawRipple(ctx, palette, disc, palette.fills[disc.fill & FillMask], age);
    const belief = cluster.belief[index];
    const beliefAge = picture.wallMs - cluster.beliefAt[index];
    if (!picture.isReduced && beliefAge < Lasts.ripple) {
      drawRipple(ctx, palette, disc, palette.rings[belief || Ring.Alive], beliefAge);
    }
    const grown = isAnimated ? swell(age / Lasts.pulse) : 1;
    const small = disc.r;
    disc.r = small * grown;
    drawDisc(ctx, palette, disc);
    drawHealthRing(ctx, palette, disc);
    disc.r = small;
    drawBadges(ctx, palette, disc);
  }
}

/** Draws a ripple around a disc when its node learns something or raises its incarnation. */
function drawRipple(ctx, palette, { x, y, r }, color, age) {
  const p = clamp01(age / Lasts.ripple);
  const base = ctx.globalAlpha;
  ctx.globalAlpha = base * 0.5 * (1 - p) ** 1.5;
  ctx.beginPath();
  ctx.arc(x, y, r + r * 0.75 * easeOut(p), 0, 2 * Math.PI);
  ctx.lineWidth = 1 + 2.5 * (1 - p);
  ctx.strokeStyle = palette.css(color);
  ctx.stroke();
  ctx.globalAlpha = base;
}
