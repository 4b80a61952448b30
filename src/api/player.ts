// Supported
export {
  player,
  type PlayerOptions,
  type PlayerView,
  type KeyMoment,
  type Moment,
  type OtherStep,
  type Turn,
} from "../figures/player/index.ts";
