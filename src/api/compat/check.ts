// Deprecated
export { /** @deprecated Use `isQuiescent`. */ isQuiescent as isAtRest } from "../../engine/check/index.ts";
export type {
  /** @deprecated No supported replacement. */ HelperMessage as Contract,
} from "../../engine/check/index.ts";

// Internal
export {
  /** @internal */ apply,
  /** @internal */ ChangedModelError,
  /** @internal */ enabledActions,
  /** @internal */ explore,
  /** @internal */ explorer,
  /** @internal */ type Explorer,
  /** @internal */ type FaultKind,
  /** @internal */ guardedModel,
  /** @internal */ type GuardedModel,
  /** @internal */ type GuardedProperty,
  /** @internal */ type WorkerPool as Help,
  /** @internal */ initialOutcome,
  /** @internal */ type Limits,
  /** @internal */ messageSetExplorer,
  /** @internal */ type MessageSetExplorer,
  /** @internal */ type MessageSetReport,
  /** @internal */ type MessageSetStep,
  /** @internal */ ModelFault,
  /** @internal */ type HelperMessage as Order,
  /** @internal */ type Outcome,
  /** @internal */ type Post,
  /** @internal */ StepFault,
  /** @internal */ SymmetryError,
  /** @internal */ typicalRuns,
  /** @internal */ type TypicalRuns,
  /** @internal */ unmetIn,
  /** @internal */ vacuous,
  /** @internal */ waitingProblem,
  /** @internal */ type WalkReport,
  /** @internal */ Walks,
} from "../../engine/check/index.ts";
export { /** @internal */ exploreMessageSet } from "../deprecated/check.ts";
export {
  /** @internal */ constraintOf,
  /** @internal */ faultsOf,
  /** @internal */ invariantsOf,
  /** @internal */ mayCrash,
  /** @internal */ type MessageSetSpec,
  /** @internal */ namesOf,
  /** @internal */ PlainDataError,
  /** @internal */ type Reaction,
} from "../../protocols/core/index.ts";
