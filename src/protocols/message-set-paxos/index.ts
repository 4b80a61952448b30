export { messageSetPaxos } from "./model.ts";
