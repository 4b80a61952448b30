// Supported
export type { CourseCase, CourseExercise, FunctionVerdict, OwnFunctions } from "../judge/core/index.ts";
export {
  assertPasses,
  check,
  type Checked,
  type CheckOptions,
  ownModule,
  type OwnModule,
} from "../judge/study/index.ts";

// Used by the course
export { ownLedger } from "../judge/study/index.ts";
