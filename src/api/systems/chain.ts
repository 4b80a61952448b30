// Used by the course
export { doubleSpend } from "../../course/systems/chain/index.ts";
