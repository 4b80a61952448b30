// Deprecated
export type {
  /** @deprecated Use `FaultyStep`. */ FaultyStep as Misdeed,
} from "../../../protocols/byzantine/index.ts";

// Internal
export {
  /** @internal */ isFaultyState,
  /** @internal */ type Known,
  /** @internal */ type Letter,
  /** @internal */ type Lies,
  /** @internal */ lying,
  /** @internal */ onlyInView,
  /** @internal */ sayingAll,
  /** @internal */ signatures,
  /** @internal */ someCorrect,
  /** @internal */ unauthenticated,
  /** @internal */ explainInvalidGroup as whatIsWrong,
} from "../../../protocols/byzantine/index.ts";
export {
  /** @internal */ colluding,
  /** @internal */ equivocating,
  /** @internal */ forging,
  /** @internal */ inWrongRound,
  /** @internal */ onlyAbout,
  /** @internal */ paxosLies,
  /** @internal */ type Plan,
  /** @internal */ replaying,
  /** @internal */ silent,
  /** @internal */ slow,
  /** @internal */ voteLies,
} from "../../deprecated/protocols/byzantine.ts";
