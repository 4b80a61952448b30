// Used by the course
export { attackRule } from "../course/repair/index.ts";
export { checkInductive } from "../course/induction/index.ts";
