// Draws single frames with the stage, in the light colors, as pictures that can be printed.
import { FrameKind } from "../stage/frame-format.mjs";
import { create } from "../stage/stage.mjs";

const Width = 340;
const Height = 270;

/** One stage at a time. It waits while the page is in the background, where a stage draws nothing. */
let drawn = Promise.resolve();

/**
 * @param {HTMLImageElement} image gets the picture when it is its turn
 * @param {string} scene the scene as JSON
 * @param {Uint8Array} snapshot the frame
 */
export function draw(image, scene, snapshot) {
  drawn = drawn.then(async () => {
    image.src = await toPicture(scene, snapshot);
  });
}

/** Opens the browser's print dialog when all pictures are there. */
export function printWhenDrawn() {
  drawn.then(() => setTimeout(() => window.print()));
}

/** @param {string} scene @param {Uint8Array} snapshot @returns {Promise<string>} a data address */
async function toPicture(scene, snapshot) {
  const root = document.createElement("div");
  root.style.cssText = `position: fixed; inset: 0; width: ${Width}px; height: ${Height}px; opacity: 0`;
  root.inert = true;
  document.body.append(root);
  await document.fonts.ready;
  const stage = await new Promise((done) => {
    const shown = create(root, { reducedMotion: true, isOnPaper: true }, { onShown: () => done(shown) });
    shown.push(Uint8Array.of(FrameKind.Scene, ...new TextEncoder().encode(scene)));
    shown.push(snapshot);
  });
  const layers = [...root.querySelectorAll("canvas")];
  const canvas = Object.assign(document.createElement("canvas"), { width: layers[0].width, height: layers[0].height });
  for (const layer of layers) canvas.getContext("2d").drawImage(layer, 0, 0);
  stage.dispose();
  root.remove();
  return canvas.toDataURL();
}
