export { explore, explorer } from "./explorer.ts";
export * from "./message-set.ts";
export * from "../../protocols/core/model.ts";
export * from "./report.ts";
export { typicalRuns, type StepCount, type TypicalRuns } from "./walk/typical-runs.ts";
export { Walks, type WalkReport } from "./walk/walks.ts";
export { apply, initialOutcome, type Outcome } from "./reference/semantics.ts";
export { unmetIn } from "./reference/endless-run.ts";
export type { SavedSearch } from "./engine/saved-format.ts";
export { ChangedModelError } from "./engine/saved-search.ts";
export type { Contract, Help, Order, Post } from "./engine/core.ts";
export { waitingProblem } from "./observe.ts";
export { enabledActions, isAtRest } from "./reference/actions.ts";
export { guardedModel, type GuardedModel, type GuardedProperty } from "./guards.ts";
export { ModelFault, SymmetryError, StepFault, type FaultKind } from "./step-fault.ts";
export { PlainDataError } from "./canonical.ts";
export {
  withClients,
  type ClientCall,
  type ClientReply,
  type ClientState,
  type ClientsOptions,
  type WithClients,
} from "./clients.ts";
