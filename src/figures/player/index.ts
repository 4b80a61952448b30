export type { Playback, Move } from "../playback/data.ts";
export type { PlayerOptions } from "./options.ts";
export { Anomalies, duplicateMark } from "./anomalies.ts";
export { type DebugRun, debugPlaybackOf } from "./debug.ts";
export { counterexamplePlaybackOf, player, type PlayerView, playbackOf } from "./player.ts";
