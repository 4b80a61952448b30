// Supported
export { byzantineGroup, withFaulty } from "../../protocols/byzantine/index.ts";

// Used by the course
export { digestOf, equivocating, type Group, silent } from "../../protocols/byzantine/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Authentication,
  /** @deprecated Internal. */ type Behaviour,
  /** @deprecated Internal. */ colluding,
  /** @deprecated Internal. */ type Faulty,
  /** @deprecated Internal. */ forging,
  /** @deprecated Internal. */ type HonestStep,
  /** @deprecated Internal. */ inWrongRound,
  /** @deprecated Internal. */ isFaultyState,
  /** @deprecated Internal. */ type Known,
  /** @deprecated Internal. */ type Letter,
  /** @deprecated Internal. */ type Lies,
  /** @deprecated Internal. */ lying,
  /** @deprecated Internal. */ type FaultyStep as Misdeed,
  /** @deprecated Internal. */ onlyAbout,
  /** @deprecated Internal. */ onlyInView,
  /** @deprecated Internal. */ paxosLies,
  /** @deprecated Internal. */ type Plan,
  /** @deprecated Internal. */ replaying,
  /** @deprecated Internal. */ sayingAll,
  /** @deprecated Internal. */ type Seal,
  /** @deprecated Internal. */ signatures,
  /** @deprecated Internal. */ slow,
  /** @deprecated Internal. */ someCorrect,
  /** @deprecated Internal. */ unauthenticated,
  /** @deprecated Internal. */ voteLies,
  /** @deprecated Internal. */ explainInvalidGroup as whatIsWrong,
} from "../../protocols/byzantine/index.ts";
