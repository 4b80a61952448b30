// Used by the course
export { deadInstance, deadInstanceBars } from "../../course/systems/consul/index.ts";
