/**
 * Draws 65 to 1,000 nodes as small discs without labels. Each appearance is drawn once and copied; only nodes that
 * changed are redrawn.
 */
import { drawBeliefDot } from './belief-badges.mjs';
import { Badge, FillBit, Ring } from './frame-format.mjs';
import { drawDisc, haltOf } from './disc.mjs';
import { drawHealthRing } from './health-rings.mjs';
import { itemPartsOf } from './items.mjs';
import { easeOut } from './motion.mjs';

/** Maximum number of cached appearances. The cache is cleared above it. */
const MaxSprites = 400;
const MinRadiusWithRing = 4.5;

/** The badges that a small disc can show. */
const ShownBadges = Badge.Down | Badge.Paused | Badge.Left | Badge.Slow;

export class CloudPainter {
  /** @type {Map<string, HTMLCanvasElement>} */
  #sprites = new Map();
  #spritesFor = '';
  #changing = new Set();
  /** The drawn ring, belief and badges of each node. If they change, more than the disc must be cleared. */
  #frames = new Uint16Array(0);

  /**
   * @param {CanvasRenderingContext2D} ctx
   * @param {import('./picture.mjs').Picture} picture
   * @param {number[]} changed indices of the changed nodes; -1 redraws all nodes
   * @returns {boolean} whether a transition is still running
   */
  paintNodes(ctx, picture, changed) {
    this.#prepare(picture);
    const { cluster, layout } = picture;
    const count = Math.min(cluster.count, layout.x.length);
    for (const index of changed) if (index >= 0 && index < count) this.#changing.add(index);
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    if (this.#hasNewFrames(cluster, count) || changed.includes(-1)) this.#paintAll(ctx, picture, count);
    else this.#paintSome(ctx, picture);
    for (const index of this.#changing) if (picture.fillShown(index) >= 1) this.#changing.delete(index);
    return this.#changing.size > 0;
  }

  #hasNewFrames(cluster, count) {
    if (this.#frames.length !== count) this.#frames = new Uint16Array(count);
    let isNew = false;
    for (let index = 0; index < count; index++) {
      const frame = cluster.ring[index] | (cluster.belief[index] << 4) | ((cluster.badges[index] & ShownBadges) << 8);
      isNew ||= frame !== this.#frames[index];
      this.#frames[index] = frame;
    }
    return isNew;
  }

  #prepare({ layout, camera, dpr, palette }) {
    const key = `${layout.r.toFixed(2)} ${camera.scale.toFixed(3)} ${dpr} ${palette.isDark} ${palette.css('canvas')}`;
    if (key === this.#spritesFor && this.#sprites.size < MaxSprites) return;
    this.#spritesFor = key;
    this.#sprites.clear();
  }

  #paintAll(ctx, picture, count) {
    ctx.clearRect(0, 0, picture.size.width * picture.dpr, picture.size.height * picture.dpr);
    this.#changing.clear();
    for (let index = 0; index < count; index++) {
      this.#paintNode(ctx, picture, index);
      if (picture.fillShown(index) < 1) this.#changing.add(index);
    }
  }

  /**
   * Redraws nodes whose fills changed. Each disc is cut out as a circle first, so that its edge does not grow with
   * every step of a fade.
   */
  #paintSome(ctx, picture) {
    const scale = picture.camera.scale * picture.dpr;
    const reach = this.#halfOf(picture);
    ctx.globalCompositeOperation = 'destination-out';
    ctx.beginPath();
    for (const index of this.#changing) {
      const { x, y } = this.#placeOf(picture, index);
      ctx.moveTo(x + reach, y);
      ctx.arc(x, y, (picture.layout.r + 0.75) * scale, 0, 2 * Math.PI);
    }
    ctx.fill();
    ctx.globalCompositeOperation = 'source-over';
    for (const index of this.#changing) this.#paintNode(ctx, picture, index);
  }

  #halfOf({ layout, camera, dpr }) {
    return Math.ceil((layout.r * 1.42 + 2.5) * camera.scale * dpr);
  }

  #placeOf({ layout, camera, dpr }, index) {
    const scale = camera.scale * dpr;
    return {
      x: Math.round(layout.x[index] * scale + camera.x * dpr),
      y: Math.round(layout.y[index] * scale + camera.y * dpr),
    };
  }

  #paintNode(ctx, picture, index) {
    const { cluster } = picture;
    const half = this.#halfOf(picture);
    const { x, y } = this.#placeOf(picture, index);
    const blend = easeOut(picture.fillShown(index));
    const base = picture.isBright(index) ? 1 : 0.16;
    if (blend < 1) {
      ctx.globalAlpha = base;
      ctx.drawImage(this.#sprite(picture, cluster.fillBefore[index], index, half), x - half, y - half);
    }
    ctx.globalAlpha = base * blend;
    ctx.drawImage(this.#sprite(picture, cluster.fill[index], index, half), x - half, y - half);
    ctx.globalAlpha = 1;
  }

  #sprite(picture, fill, index, half) {
    const ring = picture.cluster.ring[index];
    const badges = picture.cluster.badges[index] & ShownBadges;
    const belief = picture.cluster.belief[index];
    const { level, isMissing } = picture.cluster.scene.items ? itemPartsOf(picture.cluster, index, 0) : {};
    const key = `${fill & ~FillBit.Hot} ${ring} ${badges} ${belief} ${level} ${isMissing}`;
    let sprite = this.#sprites.get(key);
    if (!sprite) {
      sprite = drawSprite(picture, { fill: fill & ~FillBit.Hot, ring, badges, belief, level, isMissing }, half);
      this.#sprites.set(key, sprite);
    }
    return sprite;
  }
}

function drawSprite({ layout, camera, dpr, palette }, look, half) {
  const canvas = document.createElement('canvas');
  canvas.width = 2 * half;
  canvas.height = 2 * half;
  const ctx = canvas.getContext('2d');
  const scale = camera.scale * dpr;
  ctx.setTransform(scale, 0, 0, scale, half, half);
  const disc = {
    ...look, x: 0, y: 0, r: layout.r, fillBefore: look.fill, blend: 1, text: '', generation: 0, ringShown: 1,
    hasArc: false,
  };
  drawDisc(ctx, palette, disc);
  // With many nodes the health ring is drawn only for problems; "alive" is the normal state.
  if (look.ring !== Ring.Alive && look.ring !== Ring.None) drawProblem(ctx, palette, disc);
  if (look.badges & Badge.Slow && !haltOf(look.badges)) drawSlowDot(ctx, palette, disc);
  drawBeliefDot(ctx, palette, disc, look.belief);
  return canvas;
}

/** A disc that is too small for a ring gets its color as an outline. */
function drawProblem(ctx, palette, disc) {
  if (disc.r >= MinRadiusWithRing) {
    drawHealthRing(ctx, palette, disc);
    return;
  }
  ctx.beginPath();
  ctx.arc(0, 0, disc.r + 0.3, 0, 2 * Math.PI);
  ctx.lineWidth = 1;
  ctx.strokeStyle = palette.css(palette.rings[disc.ring]);
  ctx.stroke();
}

function drawSlowDot(ctx, palette, { r }) {
  ctx.beginPath();
  ctx.arc(-0.68 * r, -0.68 * r, Math.max(1.3, r * 0.46), 0, 2 * Math.PI);
  ctx.fillStyle = palette.css('paused');
  ctx.fill();
}
