// Used by the course
export { withoutTimers } from "../../course/systems/client-server/index.ts";
