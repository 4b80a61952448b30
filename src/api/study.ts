// Supported
export type { CourseExercise } from "../course/judge/index.ts";
export { assertPasses, check, type Checked, ownModule } from "../programs/study/index.ts";

// Used by the course
export type { CourseCase } from "../course/judge/index.ts";
export { ownLedger } from "../programs/study/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type FunctionVerdict,
  /** @deprecated Internal. */ type OwnFunctions,
} from "../course/judge/index.ts";
export {
  /** @deprecated Internal. */ advance,
  /** @deprecated Internal. */ afterAttempt,
  /** @deprecated Internal. */ checkedText,
  /** @deprecated Internal. */ checkFile,
  /** @deprecated Internal. */ type CheckOptions,
  /** @deprecated Internal. */ emptySession,
  /** @deprecated Internal. */ exercisesFolder,
  /** @deprecated Internal. */ exercisesHere,
  /** @deprecated Internal. */ handedOut,
  /** @deprecated Internal. */ type Happening,
  /** @deprecated Internal. */ hintsOf,
  /** @deprecated Internal. */ isUntouched,
  /** @deprecated Internal. */ keepAttempt,
  /** @deprecated Internal. */ type Key,
  /** @deprecated Internal. */ layOut,
  /** @deprecated Internal. */ learnersPath,
  /** @deprecated Internal. */ lineOfMessage,
  /** @deprecated Internal. */ type MessageLines,
  /** @deprecated Internal. */ migrateSolutions,
  /** @deprecated Internal. */ nextToDo,
  /** @deprecated Internal. */ noteProgress,
  /** @deprecated Internal. */ type OwnLedger,
  /** @deprecated Internal. */ type OwnModule,
  /** @deprecated Internal. */ prepareChecker,
  /** @deprecated Internal. */ type PreparedChecker,
  /** @deprecated Internal. */ type Progress,
  /** @deprecated Internal. */ ProgressError,
  /** @deprecated Internal. */ progressFile,
  /** @deprecated Internal. */ readProgress,
  /** @deprecated Internal. */ reset,
  /** @deprecated Internal. */ screen,
  /** @deprecated Internal. */ scrolledIn,
  /** @deprecated Internal. */ type Session,
  /** @deprecated Internal. */ solutionFile,
  /** @deprecated Internal. */ solutionText,
  /** @deprecated Internal. */ stubText,
  /** @deprecated Internal. */ type Terminal,
  /** @deprecated Internal. */ updateExercise,
  /** @deprecated Internal. */ type Wish,
} from "../programs/study/index.ts";
