// Used by the course
export { allRuns, phasesForEach, playNight, trial, whoGoesOn, wrongStep } from "../course/trial/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Case,
  /** @deprecated Internal. */ type CaseName,
  /** @deprecated Internal. */ cases,
  /** @deprecated Internal. */ type Check,
  /** @deprecated Internal. */ type Design,
  /** @deprecated Internal. */ type Finding,
  /** @deprecated Internal. */ type Findings,
  /** @deprecated Internal. */ type Night,
  /** @deprecated Internal. */ type Place,
  /** @deprecated Internal. */ quizVerdicts,
  /** @deprecated Internal. */ type ShownNight,
  /** @deprecated Internal. */ type Verdict,
} from "../course/trial/index.ts";
