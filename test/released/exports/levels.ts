export { checkInductive, level } from "paxoslab/levels";
