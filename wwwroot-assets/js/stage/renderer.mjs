/** Selects the painter for the size of the cluster, manages the layout, and redraws only the layers that changed. */
import { drawBroadcastGround, drawPulses, drawWaits, hasWaits } from './broadcast-painter.mjs';
import { CloudPainter } from './cloud-painter.mjs';
import { drawEndings } from './ending-painter.mjs';
import { drawExchange } from './exchange-panel.mjs';
import { divideForFigure, FigureKind, withRoomForEstimates } from './figure.mjs';
import { drawFigurePanel } from './figure-panel.mjs';
import { drawFlights, drawHovered } from './flight-painter.mjs';
import { GridPainter } from './grid-painter.mjs';
import { paintGround } from './ground.mjs';
import { layOutGroups } from './group-layout.mjs';
import { layOutHops } from './hop-layout.mjs';
import { hasTiles } from './items.mjs';
import { easeInOut, Lasts, progress } from './motion.mjs';
import { layOutDrawn } from './drawn-layout.mjs';
import { layOut } from './layouts.mjs';
import { drawMagnifier } from './magnifier.mjs';
import { drawNote } from './node-labels.mjs';
import { drawCloudLabels, drawFullName, drawOverlay } from './overlay.mjs';
import { RingPainter } from './ring-painter.mjs';
import { drawRulers } from './rulers.mjs';
import { drawStreaks } from './streak-painter.mjs';
import { divideStage, layOutTiles, withTiles } from './tile-layout.mjs';
import { drawTree } from './tree-painter.mjs';
import { arePartitionsMoving, buildPartitions, drawGroupLetters, seenFrom, withPartitions } from './partitions.mjs';
import { drawGridOutlines } from './grid-overlay.mjs';
import { drawViewLinks } from './view-links.mjs';

/** Whether most neighbors in the overlay have near numbers. A single ring shows them next to each other. */
function isRing({ n, edges }) {
  const reach = Math.max(2, n / 16);
  const near = edges.filter(([from, to]) => Math.min(to - from, n - to + from) <= reach);
  return 2 * near.length > edges.length;
}

export class Renderer {
  /** The last drawn positions of messages, in layout coordinates. @type {{ id: number, x: number, y: number }[]} */
  marks = [];
  /** The current painter: ring | cloud | grid. */
  mode = 'ring';
  #surface;
  #picture;
  #legend;
  #layoutName = 'auto';
  #layoutFor = '';
  #rowsVersion = 0;
  #groups = '';
  #target = null;
  #move = null;
  #painters = { ring: new RingPainter(), cloud: new CloudPainter(), grid: new GridPainter() };
  #dirty = { ground: true, nodes: true, front: true };
  #isNodesChanging = false;
  #isFrontMoving = false;
  #isOverlayMoving = false;
  #wasPlaying = false;

  /**
   * @param {import('./surface.mjs').Surface} surface
   * @param {import('./picture.mjs').Picture} picture
   * @param {import('./legend-marks.mjs').LegendMarks} legend
   */
  constructor(surface, picture, legend) {
    this.#legend = legend;
    this.#surface = surface;
    this.#picture = picture;
    picture.layout = layOut('ring', 0, { width: 1, height: 1 });
  }

  /** @returns {import('./heat-grid.mjs').HeatGrid | null} the visible heat grid, device px */
  get gridView() {
    return this.mode === 'grid' && this.#painters.grid.plan ? this.#painters.grid.viewOf(this.#picture) : null;
  }

  /** Whether the next picture will differ even without a new frame. */
  get isAnimating() {
    return this.#isNodesChanging || this.#isFrontMoving || this.#move !== null
      || arePartitionsMoving(this.#picture.partitions, this.#picture.wallMs);
  }

  get #hasViewLinks() {
    return this.mode !== 'grid' && this.#picture.cluster.scene.figure >= FigureKind.Links;
  }

  get #hasRows() {
    return this.mode !== 'grid' && this.#picture.layout.bands !== undefined;
  }

  /** In a row, the line between two nodes would run through those between them. */
  get #hasLines() {
    return !this.#picture.layout.isRow;
  }

  /** @param {...('ground'|'nodes'|'front')} layers none: all */
  invalidate(...layers) {
    for (const layer of layers.length > 0 ? layers : ['ground', 'nodes', 'front']) this.#dirty[layer] = true;
  }

  /** @param {string} name */
  setLayout(name) {
    this.#layoutName = name;
    this.#layoutFor = '';
  }

  /** Called when the scene changed, because its partitions or zones may differ. */
  rebuild() {
    this.#layoutFor = '';
    this.invalidate();
  }

  /**
   * Draws the layers that changed.
   * @param {{ isMoving: boolean }} time whether the simulated time changed since the last picture
   */
  draw({ isMoving }) {
    const picture = this.#picture;
    const changed = picture.cluster.takeChanged();
    this.#settleMode();
    this.#settleLayout();
    this.#advanceMove();
    if (arePartitionsMoving(picture.partitions, picture.wallMs)) this.#advancePartitions();
    const isLensOpen = this.mode !== 'grid' || picture.pointer !== null;
    if (picture.isPlaying !== this.#wasPlaying || (changed.length > 0 && isLensOpen)) this.#dirty.front = true;
    this.#wasPlaying = picture.isPlaying;
    const hasNewFigure = picture.cluster.figure.takeChange();
    if (hasNewFigure) this.invalidate(this.mode === 'ring' ? 'nodes' : 'ground');
    const hasChanges = this.#dirty.nodes || changed.length > 0;
    if (hasChanges || this.#isNodesChanging) this.#drawNodes(changed);

    // Arrows and messages place their labels in the room that the nodes leave.
    if (hasChanges && this.mode === 'ring') this.invalidate('ground', 'front');
    else if (hasChanges && (picture.panel || this.#hasRows)) this.invalidate('ground');
    if (this.#dirty.ground) this.#drawGround();
    if (hasChanges || hasNewFigure) this.#legend.takeState(picture, this.mode);
    if (this.#dirty.front || this.#isFrontMoving || (isMoving && this.#hasMovers())) this.#drawFront();
    this.#dirty = { ground: false, nodes: false, front: false };
  }

  #hasMovers() {
    const { flights, cluster } = this.#picture;
    return flights.count > 0 || flights.endings.length > 0 || cluster.arcs.length > 0 || this.marks.length > 0
      || hasWaits(cluster);
  }

  #settleMode() {
    const { cluster, camera } = this.#picture;
    const wanted = { heat: 'grid', cloud: 'cloud' }[this.#layoutName] ?? cluster.scene.mode;
    const mode = cluster.count > 1000 && wanted !== 'grid' ? 'grid' : wanted;
    if (mode === this.mode) return;
    this.mode = mode;
    for (const layer of Object.keys(this.#surface.layers)) this.#cleared(layer);
    if (mode !== 'grid') camera.snapTo(0);
    camera.fit(0, true);
    this.#layoutFor = '';
    this.invalidate();
    this.#picture.cluster.changed.push(-1);
  }

  #settleLayout() {
    const picture = this.#picture;
    const { cluster, size } = picture;
    const count = this.mode === 'ring' ? Math.max(cluster.count, picture.places) : cluster.count;
    const key = `${this.#layoutName} ${this.mode} ${count} ${size.width}x${size.height} ${cluster.scene.epoch}`;
    const { rowsVersion } = cluster.broadcast;
    const groups = cluster.figure.places.join('');
    if (key === this.#layoutFor && rowsVersion === this.#rowsVersion && groups === this.#groups) return;
    const hasNewRows = (this.#rowsVersion > 0 && rowsVersion > this.#rowsVersion) || groups !== this.#groups;
    this.#groups = groups;
    this.#layoutFor = key;
    this.#rowsVersion = rowsVersion;
    this.invalidate();
    if (this.mode === 'grid') {
      this.#painters.grid.prepare(picture);
      picture.partitions = [];
      picture.panel = divideForFigure(size, cluster.scene.figure, count)?.panel ?? null;
      return;
    }
    const old = picture.layout;
    const whole = { ...size, surround: picture.palette.surround };
    const { room, panel } = divideForFigure(whole, cluster.scene.figure, count)
      ?? divideStage(whole, cluster.scene.items);
    picture.panel = panel;
    const places = this.#placeNodes(count, room);
    const isGrown = old.x.length !== count && this.mode === 'ring';
    const keepsRoom = old.width === room.width && old.height === room.height;
    const mayMove = keepsRoom && !picture.isReduced && old.x.length > 0;
    if (mayMove && (isGrown || hasNewRows)) {
      this.#move = { old, since: picture.wallMs, lasts: hasNewRows ? Lasts.rows : Lasts.move };
    } else if (!mayMove || !(places.bands || this.#hasViewLinks)) {
      this.#move = null;
    }
    const sender = cluster.scene.isBroadcast ? cluster.broadcast.nodes.findIndex(node => node?.row === 0) : -1;
    picture.partitions = buildPartitions(picture.partitions, seenFrom(cluster.scene, sender), places, picture.wallMs);
    this.#target = withPartitions(places, picture.partitions);
    picture.layout = this.#target;
  }

  #placeNodes(count, room) {
    const { cluster: { scene, broadcast, figure }, layout: old } = this.#picture;
    const zones = scene.zones?.length === count ? scene.zones : null;
    const isTiled = this.mode === 'ring' && hasTiles(scene);
    if (scene.isBroadcast && this.#layoutName === 'auto') {
      return layOutHops(broadcast.nodes, count, room, this.mode === 'cloud', scene.partitions[0]?.side);
    }
    if (scene.drawing && this.#layoutName === 'auto') {
      const drawn = layOutDrawn(count, room, scene.drawing, zones);
      return isTiled ? withTiles(drawn) : drawn;
    }
    if (isTiled) return layOutTiles(count, room, zones);
    let name = this.#layoutName;
    if (this.mode === 'cloud') name = 'cloud';
    else if (name === 'auto' && (isRing(scene) || this.#hasViewLinks)) name = 'ring';
    if (figure.places.length === count && ['ring', 'cloud'].includes(name)) {
      return layOutGroups(name, room, figure.places);
    }
    const usual = layOut(name, count, room, zones, old);
    if (name !== 'auto' || scene.figure !== FigureKind.Estimates) return usual;
    return withRoomForEstimates(usual, () => layOut('squares', count, room, zones, old));
  }

  /** Animates the nodes from the old layout to the new one. */
  #advanceMove() {
    if (!this.#move) return;
    const { old, since, lasts } = this.#move;
    const p = progress(this.#picture.wallMs - since, lasts);
    const share = easeInOut(p);
    const target = this.#target;
    const between = (from, to, i) => (i < from.length ? from[i] + (to[i] - from[i]) * share : to[i]);
    this.#picture.layout = p >= 1 ? target : {
      ...target,
      r: old.r + (target.r - old.r) * share,
      x: target.x.map((_, i) => between(old.x, target.x, i)),
      y: target.y.map((_, i) => between(old.y, target.y, i)),
    };
    if (p >= 1) this.#move = null;
    this.invalidate();
  }

  #advancePartitions() {
    const picture = this.#picture;
    picture.partitions = picture.partitions.filter(
      partition => partition.endedAt === null || picture.wallMs - partition.endedAt < Lasts.partitionOut);
    this.#dirty.ground = true;
  }

  #drawGround() {
    const ctx = this.#surface.layers.ground;
    const picture = this.#picture;
    picture.board = this.mode === 'ring' ? picture.labels?.board.copy() ?? null : null;
    if (this.mode === 'grid') drawRulers(ctx, picture, this.gridView);
    else paintGround(ctx, picture);
    if (this.#hasRows) drawBroadcastGround(ctx, picture);
    if (this.#hasViewLinks) drawViewLinks(ctx, picture);
    if (picture.board && this.#hasLines) drawTree(ctx, picture, picture.board);
    drawGroupLetters(ctx, picture);
    if (picture.panel && picture.cluster.scene.items) drawExchange(ctx, picture);
    else if (picture.panel) drawFigurePanel(ctx, picture);
  }

  #drawNodes(changed) {
    const list = this.#dirty.nodes ? [-1] : changed;
    this.#isNodesChanging = this.#painters[this.mode].paintNodes(this.#surface.layers.nodes, this.#picture, list);
  }

  #drawFront() {
    const isMoving = this.mode === 'grid' ? this.#drawGridFront() : this.#drawMessages();
    this.#isFrontMoving = isMoving || this.#picture.flights.endings.length > 0;
  }

  #drawGridFront() {
    const picture = this.#picture;
    const ctx = this.#cleared('overlay');
    ctx.setTransform(picture.dpr, 0, 0, picture.dpr, 0, 0);
    const isMoving = drawGridOutlines(ctx, picture, this.gridView);
    drawMagnifier(ctx, picture, this.gridView);
    return isMoving;
  }

  #drawMessages() {
    const picture = this.#picture;
    const { camera, dpr, flights, cluster } = picture;
    const isCloud = this.mode === 'cloud';
    // In a cloud, messages are drawn above the discs, which are small and numerous.
    const ctx = this.#cleared(isCloud ? 'overlay' : 'messages');
    camera.apply(ctx, dpr);
    const legend = new Set();
    const isFading = this.#hasRows && drawPulses(ctx, picture, legend);
    if (this.#hasLines) drawEndings(ctx, picture, legend);
    const symbols = isCloud || !this.#hasLines ? [] : drawFlights(ctx, picture, legend);
    const { marks, share } = isCloud ? drawStreaks(ctx, picture, legend) : { marks: symbols, share: 1 };
    this.marks = marks;
    const oneIn = Math.max(1, cluster.flightsTotal / Math.max(1, cluster.flightsSent)) / share;
    if (flights.count > 0 && oneIn >= 1.5) legend.add('sampled');
    this.#legend.takeMessages(legend, picture.isPlaying);
    if (!isCloud && !this.#isOverlayDue()) return isFading;
    const top = isCloud ? ctx : this.#cleared('overlay');
    camera.apply(top, dpr);
    drawWaits(top, picture);
    const isMoving = drawOverlay(top, picture);
    if (!isCloud && this.#hasLines) drawNote(top, picture);
    if (!isCloud && !picture.isPlaying) drawHovered(top, picture, symbols);
    top.setTransform(dpr, 0, 0, dpr, 0, 0);
    if (isCloud) drawCloudLabels(top, picture);
    else drawFullName(top, picture);
    this.#isOverlayMoving = isMoving || cluster.arcs.length > 0 || hasWaits(cluster);
    return isMoving || isFading;
  }

  /** While only messages move, the marks around nodes are not redrawn. */
  #isOverlayDue() {
    return this.#dirty.front || this.#isOverlayMoving || this.#picture.cluster.arcs.length > 0;
  }

  #cleared(layer) {
    const ctx = this.#surface.layers[layer];
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.clearRect(0, 0, ctx.canvas.width, ctx.canvas.height);
    return ctx;
  }
}
