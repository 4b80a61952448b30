// Used by the course
export { deadInstance, deadInstanceBars } from "../../course/systems/consul/index.ts";

export * from "../compat/systems/consul.ts";
