// Used by the course
export { watchedConfiguration } from "../../course/systems/zookeeper/index.ts";

export * from "../compat/systems/zookeeper.ts";
