// Used by the course
export { pbftSheet } from "../course/games/index.ts";
export { level } from "../course/levels/index.ts";
export { attackRule, beatTheChecker } from "../course/repair/index.ts";
export { checkInductive } from "../course/induction/index.ts";
