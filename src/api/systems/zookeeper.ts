// Used by the course
export { watchedConfiguration } from "../../course/systems/zookeeper/index.ts";
