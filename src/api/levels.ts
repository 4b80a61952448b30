// Used by the course
export { level } from "../course/board/index.ts";
