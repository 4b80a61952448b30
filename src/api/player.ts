// Supported
export { player } from "../course/player/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Ending,
  /** @deprecated Internal. */ type Fact,
  /** @deprecated Internal. */ type Letter,
  /** @deprecated Internal. */ type Move,
  /** @deprecated Internal. */ type Playback,
  /** @deprecated Internal. */ type PlayerCard,
  /** @deprecated Internal. */ type Sent,
  /** @deprecated Internal. */ type Situation,
} from "../course/figures/index.ts";
export {
  /** @deprecated Internal. */ type PlayerOptions,
  /** @deprecated Internal. */ type PlayerView,
} from "../course/player/index.ts";
export {
  /** @deprecated Internal. */ type Moment,
  /** @deprecated Internal. */ type OtherStep,
  /** @deprecated Internal. */ type Turn,
} from "../course/scenarios/index.ts";
