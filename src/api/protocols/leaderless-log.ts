// Used by the course
export { type Command } from "../../protocols/leaderless-log/index.ts";
