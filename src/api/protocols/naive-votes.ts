// Used by the course
export { plainMajority } from "../../protocols/naive-votes/index.ts";
