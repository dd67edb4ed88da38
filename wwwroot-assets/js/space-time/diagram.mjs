/** The space-time diagram on a canvas. It draws only when something has changed. */
import { save } from '../lab/files.mjs';
import { readPalette } from '../stage/palette.mjs';
import { Camera } from './camera.mjs';
import { spansOf } from './state-spans.mjs';
import { CanvasPainter, SvgPainter } from './painters.mjs';
import { draw } from './picture.mjs';
import { eventAt, lastOn } from './pick.mjs';
import { listenTo } from './input.mjs';
import { readEvents, Trace } from './trace.mjs';

const MorphMs = 400;
const MaxLifelines = 64;

export class Diagram {
  trace = new Trace();
  camera = new Camera();
  /** @type {'none' | 'past' | 'future' | 'both'} */
  cone = 'none';
  chosen = null;
  hidden = new Set();
  subject = -1;
  now = 0;
  isFollowing = true;
  #isDirty = false;
  #frame = 0;

  /** @param {HTMLCanvasElement} canvas @param {(id: number) => void} choose called when an event is selected */
  constructor(canvas, choose) {
    this.canvas = canvas;
    this.choose = choose;
    this.context = canvas.getContext('2d');
    this.palette = readPalette(canvas);
  }

  /** Takes data from the server: the state before the first event, and new events. */
  take(bytes, standing, { isReset, now, subject }) {
    const events = readEvents(bytes);
    if (isReset) {
      this.trace.reset(events.slice(0, standing), events.slice(standing));
      this.chosen = null;
    } else {
      this.trace.append(events);
    }
    this.now = now;
    this.subject = subject;
    this.#arrange();
    if (isReset) this.fit();
    else if (this.isFollowing) this.camera.followEnd(now);
    this.redraw();
  }

  #arrange() {
    const { trace } = this;
    const chosen = this.chosen === null ? null : trace.byId.get(this.chosen) ?? null;
    this.coneIds = chosen === null || this.cone === 'none' ? null : trace.cone(chosen, this.cone);
    this.spans = spansOf(trace, this.now, this.subject);
    const seen = trace.events.filter(event => this.coneIds === null || this.coneIds.has(event.id));
    const busy = new Map();
    for (const event of seen) if (event.node >= 0) busy.set(event.node, (busy.get(event.node) ?? 0) + 1);
    const all = this.coneIds === null ? [...this.spans.keys()] : [...busy.keys()];
    const most = all.length <= MaxLifelines ? all
      : all.sort((a, b) => (busy.get(b) ?? 0) - (busy.get(a) ?? 0)).slice(0, MaxLifelines);
    const lifelines = most.filter(node => !this.hidden.has(node)).sort((a, b) => a - b);
    this.left = all.length - lifelines.length;
    const shown = new Set(lifelines);
    this.camera.show(lifelines, seen.filter(event => shown.has(event.node)));
    this.through = trace.throughHidden(node => shown.has(node)).filter(edge => shown.has(edge.from.node));
    this.canvas.dataset.events = String(seen.length);
    this.canvas.dataset.lanes = String(lifelines.length);
  }

  get scene() {
    const { trace, spans, now, chosen, subject, through, coneIds: cone } = this;
    return { trace, spans, now, chosen, subject, through, cone };
  }

  resize() {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    if (width === 0 || height === 0) return;
    const ratio = window.devicePixelRatio || 1;
    this.canvas.width = Math.round(width * ratio);
    this.canvas.height = Math.round(height * ratio);
    this.camera.resize(width, height);
    if (this.spans !== undefined) this.fit();
    this.redraw();
  }

  fit() {
    this.isFollowing = true;
    this.camera.fit(this.trace.events.length, this.now);
    this.redraw();
  }

  redraw() {
    if (this.#isDirty) return;
    this.#isDirty = true;
    this.#frame = requestAnimationFrame(() => {
      this.#isDirty = false;
      this.paint();
    });
  }

  paint() {
    if (this.spans === undefined || !(this.camera.width > 0)) return;
    const ratio = this.canvas.width / this.camera.width;
    this.context.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.context.clearRect(0, 0, this.camera.width, this.camera.height);
    const painter = new CanvasPainter(this.context, this.palette);
    draw(painter, this.camera, this.scene);
    painter.finish();
  }

  /** Switches between simulated time and the order of events. The selected event keeps its position. */
  setOrder(isOrder) {
    const from = this.camera.order;
    const to = isOrder ? 1 : 0;
    const chosen = this.trace.byId.get(this.chosen);
    if (chosen !== undefined) this.camera.hold(chosen);
    const start = performance.now();
    const whole = matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : MorphMs;
    const step = time => {
      const share = whole === 0 ? 1 : Math.min(1, Math.max(0, (time - start) / whole));
      this.camera.order = from + (to - from) * share * share * (3 - 2 * share);
      this.paint();
      if (share < 1) this.#frame = requestAnimationFrame(step);
      else this.canvas.dataset.order = isOrder ? 'events' : 'time';
    };
    this.#frame = requestAnimationFrame(step);
  }

  setCone(way) {
    this.cone = way;
    this.#rearranged();
  }

  setHidden(nodes) {
    this.hidden = new Set(nodes);
    this.#rearranged();
  }

  #rearranged() {
    this.#arrange();
    const chosen = this.trace.byId.get(this.chosen);
    this.camera.fit(Number(this.canvas.dataset.events), this.now);
    if (chosen !== undefined) this.camera.reveal(chosen);
    this.redraw();
  }

  /** @param {number | null} id */
  select(id) {
    this.chosen = id !== null && this.trace.byId.has(id) ? id : null;
    this.canvas.dataset.chosen = this.chosen ?? '';
    if (this.cone !== 'none') this.#arrange();
    const event = this.trace.byId.get(this.chosen);
    if (event !== undefined) {
      this.isFollowing = false;
      this.camera.reveal(event);
      this.choose(event.id);
    }
    this.redraw();
  }

  /** Selects the event or message at a position; without one, the last event of the lifeline before that time. */
  press(x, y) {
    const event = eventAt(this.trace, this.camera, this.coneIds, x, y) ?? lastOn(this.trace, this.camera, x, y);
    this.select(event?.id ?? null);
  }

  /** Selects the next event along a lifeline or a message. @param {"back"|"on"|"from"|"to"} way */
  step(way) {
    const { trace } = this;
    const event = trace.byId.get(this.chosen);
    if (event === undefined) {
      this.select(trace.events.at(-1)?.id ?? null);
      return;
    }
    let next;
    if (way === 'back') next = trace.neighbor(event, -1);
    else if (way === 'on') next = trace.neighbor(event, 1);
    else next = trace.acrossFrom(event, way === 'from');
    if (next !== null) this.select(next.id);
  }

  zoom(factor) {
    this.isFollowing = false;
    this.camera.zoomBy(factor, this.camera.length * 0.6);
    this.redraw();
  }

  saveSvg(name, title) {
    save(name, this.svg(title), 'image/svg+xml');
  }

  /** Returns the diagram as an SVG file: the visible time span with all lifelines. */
  svg(title) {
    const { camera } = this;
    return camera.withAllLifelines(() => {
      const painter = new SvgPainter(this.palette);
      draw(painter, camera, this.scene);
      return painter.finish(camera.width, camera.height, title);
    });
  }

  refreshColors() {
    this.palette = readPalette(this.canvas);
    this.redraw();
  }

  stop() {
    cancelAnimationFrame(this.#frame);
  }
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {object} component  implements Chosen(id) and Asked()
 */
export function create(canvas, component) {
  const diagram = new Diagram(canvas, id => component.invokeMethodAsync('Chosen', id).catch(() => {}));
  const stop = listenTo(canvas, diagram, () => component.invokeMethodAsync('Asked').catch(() => {}));
  diagram.resize();
  return {
    take: (bytes, standing, facts) => diagram.take(bytes, standing, facts),
    setOrder: isOrder => diagram.setOrder(isOrder),
    setCone: way => diagram.setCone(way),
    setHidden: nodes => diagram.setHidden(nodes),
    select: id => diagram.select(id),
    zoom: factor => diagram.zoom(factor),
    fit: () => diagram.fit(),
    saveSvg: (name, title) => diagram.saveSvg(name, title),
    dispose() {
      stop();
      diagram.stop();
    },
  };
}
