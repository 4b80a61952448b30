export type { Playback, Move } from "../figures/playback/data.ts";
export { player, type PlayerOptions, type PlayerView, playbackOf } from "./player.ts";
