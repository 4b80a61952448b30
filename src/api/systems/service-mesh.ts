// Used by the course
export { controlPlaneOutage } from "../../course/systems/service-mesh/index.ts";
