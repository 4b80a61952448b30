// Internal
export {
  /** @internal */ type Case,
  /** @internal */ type CaseName,
  /** @internal */ cases,
  /** @internal */ type Check,
  /** @internal */ type Design,
  /** @internal */ type Finding,
  /** @internal */ type Findings,
  /** @internal */ type Night,
  /** @internal */ type Place,
  /** @internal */ type ShownNight,
  /** @internal */ type Verdict,
} from "../../course/trial/index.ts";
export { /** @internal */ phasesForEach, /** @internal */ quizVerdicts } from "../deprecated/trial.ts";
