// Used by the course
export { level } from "../tools/board/index.ts";
export { attackRule, beatTheChecker } from "../course/repair/index.ts";
export { checkInductive } from "../course/induction/index.ts";
