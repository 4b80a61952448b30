// Supported
export type { CourseCase, CourseExercise, FunctionVerdict, OwnFunctions } from "../course/judge/index.ts";
export {
  assertPasses,
  check,
  type Checked,
  type CheckOptions,
  ownModule,
  type OwnModule,
} from "../programs/study/index.ts";

// Used by the course
export { ownLedger } from "../programs/study/index.ts";

export * from "./compat/study.ts";
