// Supported
export { player, type PlayerOptions, type PlayerView } from "../figures/player/index.ts";
export type { KeyMoment, Moment, OtherStep, Turn } from "../course/scenarios/index.ts";

export * from "./compat/player.ts";
