export type { Playback, Move } from "../figures/playback/data.ts";
export { player, type PlayerOptions, type PlayerView } from "./player.ts";
