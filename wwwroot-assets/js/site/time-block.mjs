// The play button and the slider with the named moments. They have the style sheet of the dashboard's bar.
import { el, setAttributes, update } from "../standalone/dom.mjs";

const Steps = 100;
const Icons = { play: "M8 5v14l11-7z", pause: "M6 19h4V5H6zm8-14v14h4V5z" };

const percent = (share) => `${(100 * share).toFixed(2)}%`;

/** Returns a function that sends one request at a time. The last one always follows. */
export function latestOnly(act) {
  let wanted = null;
  let isSending = false;
  return async (request) => {
    wanted = request;
    if (isSending) return;
    isSending = true;
    while (wanted !== null) {
      const next = wanted;
      wanted = null;
      await act(next);
    }
    isSending = false;
  };
}

const pointOf = ({ style, share, width }) =>
  el("span", { class: style, style: `left: ${percent(share)}${width ? `; width: ${percent(width)}` : ""}` });

/** @param {object} _ @param {import("./screen.mjs").BlockHost} host */
export function timeBlock(_, host) {
  const jump = latestOnly(host.act);
  const icon = el("svg:path");
  const play = el("button.play.main",
    { type: "button", "data-testid": "play", click: () => host.act({ action: "toggle" }) },
    el("svg:svg", { viewBox: "0 0 24 24", "aria-hidden": "true" }, icon));
  const slider = el("input", {
    type: "range", min: 0, max: Steps, "aria-label": "Time", "data-testid": "slider",
    input: () => jump({ action: "slide", number: slider.valueAsNumber }),
  });
  const points = el("span");
  const names = el("span", { "aria-hidden": "true" });
  const clock = el("span.clock.small");
  const track = el("div.track", {}, el("div.rail", { "aria-hidden": "true" }, points, el("span.head")), names, slider);
  const nameOf = ({ label, ms, share, fits }) => [
    el("span.tick", { "data-fits": fits, style: `left: ${percent(share)}` }),
    el("span.name.muted", {
      "data-fits": fits, style: `--at: ${100 * share}cqw`, pointerdown: () => jump({ action: "jump", number: ms }),
    }, label),
  ];
  return {
    element: el("div", {}, el("div.moments", {}, play, track, clock)),
    style: "moment-bar",
    show({ isPlaying, isManual, share, clock: time, spoken, moments }) {
      setAttributes(play, { "aria-label": isPlaying ? "Pause" : "Play", disabled: isManual });
      setAttributes(icon, { d: isPlaying ? Icons.pause : Icons.play });
      setAttributes(slider, { "aria-valuetext": spoken });
      if (!slider.matches(":active")) slider.valueAsNumber = Math.round(Steps * share);
      track.style.setProperty("--now", percent(share));
      clock.textContent = time;
      update(points, moments, () => moments.map(pointOf));
      update(names, moments, () => moments.filter((moment) => moment.fits !== undefined).map(nameOf));
    },
  };
}
