// Used by the course
export { level } from "../course/levels/index.ts";
export { attackRule, beatTheChecker } from "../course/repair/index.ts";
export { checkInductive } from "../course/induction/index.ts";
