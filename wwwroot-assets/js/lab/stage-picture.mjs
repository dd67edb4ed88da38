// Saves the present moment of a stage, with the sentence of the narrator below it, as SVG or PNG.
import { escapeXml } from "../stage/svg-recorder.mjs";
import { save } from "./files.mjs";

const PngWidth = 1920;
const FontSize = 17;

/** Saves the stage of a page of the dashboard. @param {string} name @param {"svg" | "png"} format */
export async function saveStageOfPage(name, format) {
  /** @type {import("./stage-host.mjs").StageElement | null} */
  const stage = document.querySelector("[data-testid=stage]");
  const drawing = stage?.toDrawing?.();
  const sentence = document.querySelector("[data-testid=caption] p")?.textContent ?? "";
  if (drawing) await savePicture(drawing, sentence, name, format);
}

/** @param {import("../stage/svg-recorder.mjs").SvgDrawing} drawing */
export async function savePicture(drawing, sentence, name, format) {
  const svg = toSvg(drawing, wrap(sentence, drawing.width / (0.56 * FontSize)), await readFont());
  if (format === "svg") save(`${name}.svg`, svg, "image/svg+xml");
  else save(`${name}.png`, await toPng(svg), "image/png");
}

function toSvg({ width, height, elements, background, color, font }, lines, typeface) {
  const total = Math.ceil(height + (lines.length + 0.5) * 1.4 * FontSize);
  const texts = lines.map((line, index) => `<text x="${width / 2}" y="${height + (index + 0.8) * 1.4 * FontSize}" `
    + `font-size="${FontSize}" text-anchor="middle" fill="${color}">${escapeXml(line)}</text>`);
  const style = typeface && `<style>@font-face{font-family:Inter;font-weight:400 700;src:url(${typeface})}</style>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${total}" viewBox="0 0 ${width} ${total}" `
    + `font-family="${escapeXml(font)}" role="img"><title>${escapeXml(lines.join(" "))}</title>${style}`
    + `<rect width="${width}" height="${total}" fill="${background}"/>${elements}${texts.join("")}</svg>`;
}

function wrap(sentence, maxLength) {
  const lines = [];
  for (const word of sentence.split(/\s+/).filter(Boolean)) {
    if (lines.at(-1)?.length + word.length < maxLength) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Returns the page's typeface as a data address, or "": the picture then uses a font of the system. */
async function readFont() {
  const rule = [...document.querySelectorAll("style")].flatMap((style) => [...style.sheet?.cssRules ?? []])
    .find((one) => one instanceof CSSFontFaceRule);
  const address = /url\("(.*?)"\)/.exec(rule?.cssText ?? "")?.[1] ?? "";
  if (address === "" || address.startsWith("data:")) return address;
  try {
    const bytes = new Uint8Array(await (await fetch(address)).arrayBuffer());
    return `data:font/woff2;base64,${btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""))}`;
  } catch {
    return "";
  }
}

async function toPng(svg) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = PngWidth;
  canvas.height = Math.round((PngWidth * image.naturalHeight) / image.naturalWidth);
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((done) => canvas.toBlob(done, "image/png"));
}
