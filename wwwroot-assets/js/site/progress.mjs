// The steps that the reader has answered. They stay in this browser, in the format of the dashboard.
import { forget, note, read } from "../lab/progress.mjs";
import { root } from "./addresses.mjs";

/** Several sites can share a host, and with it the storage. */
const Key = `gossiplab-lessons ${root.pathname}`;

/** @returns {number[]} the indexes of the answered steps */
export const stepsOf = (slug) => read(Key)[slug] ?? [];

export function finish({ slug, index }) {
  if (!stepsOf(slug).includes(index)) note(Key, slug, index);
}

export const forgetAll = () => forget(Key);
