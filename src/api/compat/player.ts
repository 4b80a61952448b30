// Internal
export type {
  /** @internal */ Ending,
  /** @internal */ Fact,
  /** @internal */ Letter,
  /** @internal */ Move,
  /** @internal */ Playback,
  /** @internal */ PlayerCard,
  /** @internal */ Sent,
  /** @internal */ Situation,
} from "../../figures/index.ts";
