// Used by the course
export { doubleSpend } from "../../course/systems/chain/index.ts";

export * from "../compat/systems/chain.ts";
