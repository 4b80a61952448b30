/**
 * The stream layer of Azure Storage. Read vocabulary.ts first, then data-path.ts (the writer and the extent
 * nodes), and then manager.ts (what happens when an append fails).
 */
export { type StreamDay, streamDay, acknowledgedStays, managersFail, twoOfThreeScene } from "./scenarios.ts";
export { streamLayer } from "./manager.ts";
export { type StreamLayer, type StreamRules, type ManagerState } from "./vocabulary.ts";
