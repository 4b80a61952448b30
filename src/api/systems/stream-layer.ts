// Used by the course
export { managersFail, twoOfThreeScene } from "../../course/systems/stream-layer/index.ts";
