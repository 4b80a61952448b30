export { answerTo, type Question } from "./questions.ts";
export { levelRepairs } from "./raft/repairs.ts";
export {
  openingLevel,
  openingTitle,
  unlessNegated,
  type Attack,
  type Repair,
  type RuleQuestion,
  type Verdict,
} from "./repair.ts";
export {
  isTableOf,
  tableOf,
  tabulate,
  type Line,
  type Signature,
  type Table,
  type Tabulated,
} from "./rule.ts";
export { attackRule, beatTheChecker } from "./cells.ts";
export { rounds } from "./vote/rounds.ts";
