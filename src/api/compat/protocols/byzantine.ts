// Deprecated
export type {
  /** @deprecated Use `FaultyStep`. */ FaultyStep as Misdeed,
} from "../../../protocols/byzantine/index.ts";

// Internal
export {
  /** @internal */ colluding,
  /** @internal */ equivocating,
  /** @internal */ forging,
  /** @internal */ inWrongRound,
  /** @internal */ isFaultyState,
  /** @internal */ type Known,
  /** @internal */ type Letter,
  /** @internal */ type Lies,
  /** @internal */ lying,
  /** @internal */ onlyAbout,
  /** @internal */ onlyInView,
  /** @internal */ paxosLies,
  /** @internal */ type Plan,
  /** @internal */ replaying,
  /** @internal */ sayingAll,
  /** @internal */ signatures,
  /** @internal */ silent,
  /** @internal */ slow,
  /** @internal */ someCorrect,
  /** @internal */ unauthenticated,
  /** @internal */ voteLies,
  /** @internal */ explainInvalidGroup as whatIsWrong,
} from "../../../protocols/byzantine/index.ts";
