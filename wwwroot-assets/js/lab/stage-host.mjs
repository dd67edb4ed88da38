// Connects the stage to its lab and to the page: frames come from the hub, clicks are reported to the component, and
// the focused entry of the node list is marked on the stage.
import { create as createStage } from "../stage/stage.mjs";
import { connect, connectEarly } from "../stage/connection.mjs";
import { followNodes, keepLegendHeight } from "./stage-frame.mjs";

const hubOfPage = document.querySelector("script[data-hub]")?.getAttribute("data-hub");
if (hubOfPage) connectEarly(hubOfPage);

/**
 * The element of a stage. Tests read its texts and the places of its nodes, and "Save the stage" its drawing.
 * @typedef {HTMLElement & Partial<Pick<ReturnType<typeof createStage>, "textBoxes" | "placeOf" | "report"
 *   | "toDrawing" | "cellsOf">>} StageElement
 */

/**
 * @param {StageElement} root    the element in which the stage draws
 * @param {HTMLElement} frame    the element around it that also contains the list of nodes
 * @param {{watchId: string, hub: string, isStill: boolean, isRow?: boolean}} options
 * @param {object} component implements NodePressed, FlightPressed, KeyPressed, GroundPressed, MenuWanted,
 * FlightMenuWanted, MarksDrawn and StageShown
 */
export function create(root, frame, options, component) {
  const tell = (method, ...values) => component.invokeMethodAsync(method, ...values).catch(() => {});
  const motion = options.isStill ? { reducedMotion: true } : {};
  const stage = createStage(root, { ...motion, layout: options.isRow ? "row" : "auto" }, {
    onSelect: (index) => (index === null ? tell("GroundPressed") : tell("NodePressed", index)),
    onFlight: (id) => tell("FlightPressed", id),
    onKey: (key, index) => tell("KeyPressed", key, index),
    onMarks: (marks) => tell("MarksDrawn", marks),
    onShown: () => {
      frame.dataset.shown = ""; // Hides the placeholder without waiting for the server.
      tell("StageShown");
    },
    onContext: (index, x, y, flight = null) => (flight === null
      ? tell("MenuWanted", index, x, y) : tell("FlightMenuWanted", flight, x, y)),
  });
  const tellState = (state) => { frame.dataset.connection = state; };
  const connection = connect(options.hub, options.watchId, (bytes) => stage.push(bytes), tellState);
  const themes = new MutationObserver(() => stage.setTheme());
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const onTheme = () => stage.setTheme();
  const list = followNodes(frame, stage, (index) => {
    const box = root.getBoundingClientRect();
    const place = stage.placeOf(index) ?? { x: box.width / 2, y: box.height / 2 };
    tell("MenuWanted", index, box.left + place.x, box.top + place.y);
  });

  themes.observe(document.documentElement, { attributes: true, attributeFilter: ["data-theme"] });
  dark.addEventListener("change", onTheme);
  const onFont = () => stage.redraw();
  document.fonts.addEventListener("loadingdone", onFont);
  root.textBoxes = () => stage.textBoxes();
  root.placeOf = (index) => stage.placeOf(index);
  root.cellsOf = (index) => stage.cellsOf(index);
  root.report = () => stage.report();
  root.toDrawing = () => stage.toDrawing();
  const showActions = followActions(root, frame, stage);
  const legendSizes = keepLegendHeight(frame);
  return {
    select(indexes) {
      stage.select(indexes);
      showActions(indexes[0]);
    },
    setPlaces: (count) => stage.setPlaces(count),
    setTags: (tags) => stage.setTags(tags),
    setMotion: (isStill) => stage.setMotion(isStill),
    setFilter: (filter) => stage.setFilter(filter),
    fit: () => stage.fit(),
    zoom: (factor) => stage.zoom(factor),
    dispose() {
      themes.disconnect();
      legendSizes.disconnect();
      dark.removeEventListener("change", onTheme);
      document.fonts.removeEventListener("loadingdone", onFont);
      list.dispose();
      connection.dispose();
      stage.dispose();
    },
  };
}

/**
 * Returns a function that moves the actions of the selected node, if the page has any, beside its disc and gives them
 * the focus. When they are closed, the focus returns to the node.
 */
function followActions(root, frame, stage) {
  const gap = 14;
  let shownFor;
  return (index) => {
    const actions = frame.querySelector("[data-node-actions]");
    const place = index === undefined ? null : stage.placeOf(index);
    if (actions && place) {
      const top = root.getBoundingClientRect().top - frame.getBoundingClientRect().top;
      // Toward the center of the stage, where no other node is.
      const angle = Math.atan2(root.clientHeight / 2 - place.y, root.clientWidth / 2 - place.x);
      const away = (part, size) => part * (place.r + gap) + (Math.max(-1, Math.min(1, 2 * part)) * size) / 2;
      frame.style.setProperty("--node-x", `${place.x + away(Math.cos(angle), actions.offsetWidth)}px`);
      frame.style.setProperty("--node-y", `${top + place.y + away(Math.sin(angle), actions.offsetHeight)}px`);
      actions.dataset.placed = "";
      actions.querySelector("button")?.focus({ preventScroll: true });
    } else if (document.activeElement === document.body) {
      frame.querySelector(`[data-node="${shownFor}"]`)?.focus({ preventScroll: true });
    }
    shownFor = actions ? index : undefined;
  };
}
