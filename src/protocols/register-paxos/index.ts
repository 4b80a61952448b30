export { registerPaxos } from "./model.ts";
