// Used by the course
export { type Command, leaderlessLog } from "../../protocols/leaderless-log/index.ts";
