/** Exercises, their cases, and verdicts as text. Pure: callers decide how a solution runs. */
export {
  type CatalogueEntry,
  type PackedExercise,
  type Scale,
  catalogue,
  addToCatalogue,
  catalogued,
  loadExercise,
  loadedExercise,
  setScale,
} from "./catalogue.ts";
export type { CourseCase } from "./course-check.ts";
export { addCourseExercise, misjudged, type CourseExercise } from "./course-exercise.ts";
export {
  type Exercise,
  exerciseOfFunctions,
  exerciseWithPort,
  type LessonFunction,
  exportedAs,
  functionsOfRole,
  type AnyExercise,
  type AnswersOf,
  type NamedSolution,
  referenceOf,
  variationsOf,
  inPlaceOf,
  type Case,
  type Run,
  type Problem,
  asFinding,
  type Finding,
  type FailingRun,
  type CapturePrinted,
  type SavedFailures,
  type StageProgress,
  longerSearch,
} from "./exercise.ts";
export type { FunctionVerdict, OwnFunctions } from "./lesson-functions.ts";
export { allowedImports, importRule } from "./imports.ts";
export { NotPlainData, plainData, type Json } from "./plain-data.ts";
export { type JudgeOptions, judge, unjudged, seedFor, keptText } from "./judge.ts";
export { earnedBy, lastQuarterOf, maximumOf, onScale, roundPoints, worthOf } from "./points.ts";
export { anyPort, type AnyPort, type Port } from "./port.ts";
export {
  inProcess,
  Misbehaviour,
  thrown,
  type MisbehaviourKind,
  type Question,
  type Subject,
} from "./subject.ts";
export {
  type Verdict,
  type CaseResult,
  type Outcome,
  type Fault,
  isPass,
  hasManyFailures,
  earnedPoints,
  type TextOptions,
  pointsNotes,
  verdictText,
  headline,
  mendFirst,
  inDisplayOrder,
  sameMistakeText,
  behavesLikeText,
  complaint,
  signs,
  runOf,
  runTitle,
  summaryTitle,
  callsOf,
  callsTitle,
  indentedCall,
  needsText,
  harmfulCase,
} from "./verdict.ts";
export { brokenRuleLines, numberedSteps } from "./broken-rule-report.ts";
export { verdictHtml } from "./verdict-html.ts";
export { oneLine } from "./sentences.ts";
