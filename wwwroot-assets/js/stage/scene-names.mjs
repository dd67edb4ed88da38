/**
 * The names of zones and nodes in a scene.
 * @typedef {import('./scene.mjs').Scene} Scene
 */

/** @param {Scene} scene @param {number} zone @returns {string} */
export const zoneNameOf = (scene, zone) => scene.zoneNames[zone] ?? `zone ${zone}`;

/** @param {Scene} scene @param {number} index @returns {string} */
export const nameOf = (scene, index) => scene.names?.[index] ?? `n${index}`;

/** @param {Scene} scene @param {number} index @returns {string} */
export const fullNameOf = (scene, index) => scene.fullNames?.[index] ?? nameOf(scene, index);
